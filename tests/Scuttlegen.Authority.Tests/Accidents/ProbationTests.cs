using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Accidents;

/// <summary>An authority after an unclean exit. A process dies here when its writes fail, and the next opening has another clock.</summary>
public sealed class ProbationTests : IAsyncDisposable
{
    private const int Backlog = 640;

    private readonly Room _room = new();
    private readonly SideStorage _storage = new(Room.Peer(Room.Server));

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _storage.DisposeAsync();

    [Fact]
    public async Task A_backlog_takes_far_fewer_writes_than_it_has_updates()
    {
        await CrashAsync();
        await using var ann = await DriveStore.OpenAsync(_room.Join(2), Cancel);
        var stamps = Enumerable.Range(0, Backlog).Select(_ => ann.Dispatch(new Moved("x", "y"))).ToList();
        await ann.FlushAsync(Cancel);
        var before = _storage.Writes;

        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server, _storage), Cancel);

        Assert.Null(await ann.Sync.WhenConfirmedAsync(stamps[^1], Cancel));
        Assert.NotNull(server.Driver.Access.Read(static replica => replica.Authority!.Confirmer.Probation));
        Assert.InRange(_storage.Writes - before, 1, Backlog / 4);
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(3, true)]
    public async Task An_update_in_a_backlog_is_rejected_only_after_two_crashes_beyond_that_of_its_run(int crashes, bool isRejected)
    {
        await CrashAsync();
        await using var ann = await DriveStore.OpenAsync(_room.Join(2), Cancel);
        var stamps = Enumerable.Range(0, Backlog)
            .Select(index => index == 100 ? ann.Dispatch(new Strained()) : ann.Dispatch(new Moved("x", "y"))).ToList();
        await ann.FlushAsync(Cancel);
        for (var crash = 0; crash < crashes; crash++)
        {
            var died = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            await using (await Machine.OpenAsync(_room.Join(Room.Server, _storage), () => Die(died))) await died.Task.WaitAsync(Cancel);
            Restart();
        }

        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server, _storage), Cancel);

        Assert.Null(await ann.Sync.WhenConfirmedAsync(stamps[^1], Cancel));
        Assert.Equal(isRejected ? [stamps[100]] : [], ann.Sync.Status.Rejected.Select(static rejected => rejected.Update.Stamp));
    }

    [Fact]
    public async Task A_storage_that_fails_while_an_update_is_judged_counts_as_no_crash()
    {
        await CrashAsync();
        await using var ann = await DriveStore.OpenAsync(_room.Join(2), Cancel);
        var stamp = ann.Dispatch(new Strained());
        TaskCompletionSource? outage = null;
        var process = Machine.StartProcess(() =>
        {
            if (outage is not null) Die(outage);
        });
        for (var count = 0; count < 2; count++)
        {
            outage = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            await using (await OpenAsync()) await outage.Task.WaitAsync(Cancel);
            Restart();
        }

        outage = null;
        await using var server = await OpenAsync();

        Assert.Null(await ann.Sync.WhenConfirmedAsync(stamp, Cancel));

        async Task<DriveStore> OpenAsync()
        {
            var join = _room.Join(Room.Server, _storage);
            return await DriveStore.OpenAsync(o => join(o) with { TimeProvider = process }, Cancel);
        }
    }

    private async Task CrashAsync()
    {
        await using (await DriveStore.OpenAsync(_room.Join(Room.Server, _storage), Cancel)) Die(new TaskCompletionSource());
        Restart();
    }

    private void Die(TaskCompletionSource died)
    {
        _storage.FailsAfter = 0;
        _storage.Appending = static () => throw new IOException("The process has died.");
        died.TrySetResult();
    }

    private void Restart() => (_storage.FailsAfter, _storage.Appending) = (int.MaxValue, null);
}
