using Microsoft.Extensions.Time.Testing;

namespace Scuttlegen.Tests;

public sealed class FoldingTurnsTests : IDisposable
{
    private readonly SemaphoreSlim _core = new(1);
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _core.Dispose();

    [Fact]
    public async Task Long_folds_alternate_and_a_short_one_does_not_wait()
    {
        using FoldingTurns first = new(_core, _time), second = new(_core, _time);
        _time.Advance(FoldingTurns.Length);
        await first.WaitIfDueAsync(Cancel);
        var secondWaits = second.WaitIfDueAsync(Cancel).AsTask();
        using (var brief = new FoldingTurns(_core, _time)) Assert.True(brief.WaitIfDueAsync(Cancel).AsTask().IsCompletedSuccessfully);
        Assert.False(secondWaits.IsCompleted);

        _time.Advance(FoldingTurns.Length);
        var firstWaits = first.WaitIfDueAsync(Cancel).AsTask();
        await secondWaits;
        Assert.False(firstWaits.IsCompleted);
        second.Dispose();
        await firstWaits;
    }

    [Fact]
    public async Task A_fold_that_gives_up_waiting_frees_no_core()
    {
        using var folding = new FoldingTurns(_core, _time);
        using (var waiting = new FoldingTurns(_core, _time))
        {
            _time.Advance(FoldingTurns.Length);
            await folding.WaitIfDueAsync(Cancel);
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting.WaitIfDueAsync(new(canceled: true)).AsTask());
        }

        Assert.Equal(0, _core.CurrentCount);
    }
}
