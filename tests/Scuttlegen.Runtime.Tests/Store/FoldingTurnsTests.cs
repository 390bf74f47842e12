using System.Collections.Concurrent;
using Microsoft.Extensions.Time.Testing;

namespace Scuttlegen.Tests;

public sealed class FoldingTurnsTests : IDisposable
{
    private readonly SemaphoreSlim _core = new(0);
    private readonly ConcurrentQueue<(char Fold, bool IsOnPool)> _steps = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _core.Dispose();

    [Fact]
    public async Task Long_folds_alternate_outside_of_the_pool_and_a_short_one_does_not_wait()
    {
        Task[] folds = [FoldAsync('a', turns: 3, Cancel), FoldAsync('b', turns: 3, Cancel)];
        await FoldAsync('c', turns: 1, Cancel);
        _core.Release();
        await Task.WhenAll(folds);
        Assert.Matches("^abcab(ab|ba)$", string.Concat(_steps.Select(static step => step.Fold)));
        Assert.DoesNotContain(_steps.Skip(3), static step => step.IsOnPool);
        Assert.Equal(1, _core.CurrentCount);
    }

    [Fact]
    public async Task A_fold_that_gives_up_waiting_frees_no_core()
    {
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => FoldAsync('a', turns: 2, new CancellationToken(canceled: true)));
        Assert.Equal(0, _core.CurrentCount);
    }

    /// <summary>Runs a fold of which each step takes a whole turn.</summary>
    private Task FoldAsync(char name, int turns, CancellationToken cancellationToken) =>
        new FoldingTurns(_core, new FakeTimeProvider { AutoAdvanceAmount = FoldingTurns.Length }).RunAsync(
            () =>
            {
                _steps.Enqueue((name, Thread.CurrentThread.IsThreadPoolThread));
                return --turns > 0;
            },
            cancellationToken);
}
