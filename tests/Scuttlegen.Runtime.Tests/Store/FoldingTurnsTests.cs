using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Scuttlegen.Tests;

public sealed class FoldingTurnsTests : IDisposable
{
    private readonly FoldingTurns _turns = new(cores: 1);
    private readonly LogRecorder _log = new();
    private readonly ConcurrentQueue<(char Fold, bool IsOnPool)> _steps = [];

    // The fold 'a' stops in its second turn, while it has the core, until the test lets it go on.
    private readonly TaskCompletionSource _hasCore = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ManualResetEventSlim _mayGoOn = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Order => string.Concat(_steps.Select(static step => step.Fold));

    public void Dispose()
    {
        _mayGoOn.Dispose();
        _log.Dispose();
    }

    [Fact]
    public async Task The_fold_with_the_least_time_left_goes_first_outside_of_the_pool_and_a_short_one_does_not_wait()
    {
        var first = FoldAsync('a', turns: 7, Cancel);
        await _hasCore.Task;
        Task[] others = [FoldAsync('b', turns: 8, Cancel), FoldAsync('c', turns: 3, Cancel)];
        await FoldAsync('d', turns: 1, Cancel);
        _mayGoOn.Set();
        await Task.WhenAll([first, .. others]);
        Assert.Equal("aabcd" + "cc" + "aaaaa" + "bbbbbbb", Order);
        Assert.DoesNotContain(_steps.Skip(5), static step => step.IsOnPool);
        Assert.Equal((3, 3), (_log.Count(LogLevel.Information, "are being applied"), _log.Count(LogLevel.Information, "were applied")));
    }

    [Fact]
    public async Task Folds_of_the_same_length_end_one_after_the_other()
    {
        var first = FoldAsync('a', turns: 5, Cancel);
        await _hasCore.Task;
        var second = FoldAsync('b', turns: 5, Cancel);
        _mayGoOn.Set();
        await Task.WhenAll(first, second);
        Assert.Equal("aabaaabbbb", Order);
    }

    [Fact]
    public async Task A_fold_that_gives_up_waiting_neither_frees_a_core_nor_keeps_one()
    {
        var first = FoldAsync('a', turns: 2, Cancel);
        await _hasCore.Task;
        using var patience = new CancellationTokenSource();
        var impatient = FoldAsync('b', turns: 2, patience.Token);
        await patience.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => impatient);
        var last = FoldAsync('c', turns: 3, Cancel);
        Assert.Equal("aabc", Order);
        _mayGoOn.Set();
        await Task.WhenAll(first, last).WaitAsync(TimeSpan.FromMinutes(1), Cancel);
        Assert.Equal("aabccc", Order);
    }

    [Fact]
    public async Task A_fold_that_is_cancelled_ends_after_its_turn()
    {
        using var patience = new CancellationTokenSource();
        var fold = FoldAsync('a', turns: 100, patience.Token);
        await _hasCore.Task;
        await patience.CancelAsync();
        _mayGoOn.Set();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => fold);
        await FoldAsync('b', turns: 2, Cancel).WaitAsync(TimeSpan.FromMinutes(1), Cancel);
        Assert.Equal("aabb", Order);
    }

    /// <summary>Runs a fold of which each step takes a whole turn.</summary>
    private Task FoldAsync(char name, int turns, CancellationToken cancellationToken)
    {
        var (done, cancel) = (0, Cancel);
        return _turns.RunAsync(Step, new FakeTimeProvider { AutoAdvanceAmount = FoldingTurns.Length }, _log, cancellationToken);

        double? Step()
        {
            _steps.Enqueue((name, Thread.CurrentThread.IsThreadPoolThread));
            if ((name, ++done) == ('a', 2))
            {
                _hasCore.SetResult();
                _mayGoOn.Wait(cancel);
            }

            return done < turns ? (double)done / turns : null;
        }
    }
}
