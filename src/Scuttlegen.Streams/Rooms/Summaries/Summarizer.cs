using Microsoft.Extensions.Logging;
using Scuttlegen.Runtime;
using Scuttlegen.Storage;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>The summary of a room.</summary>
/// <param name="Version">Names the function that has made it.</param>
/// <param name="Json">The summary; empty if the room's first sync has not ended.</param>
internal sealed record StoredSummary(string Version, string Json);

/// <summary>Runs the application's summary function, and says when summaries may have changed, also in other tabs.</summary>
internal sealed class Summarizer(Func<IGossipStore, string> toJson, string version, TimeProvider time, ILogger logger)
{
    // All summaries of a device are in memory.
    private const int MaxLength = 64 * 1024;

    // While a user types, other tabs get a summary only so often.
    private static readonly TimeSpan SharingDelay = TimeSpan.FromMilliseconds(250);

    /// <summary>May be raised under a store's lock.</summary>
    public event Action? Changed;

    public string Version => version;

    public TimeProvider Time => time;

    // Tabs with two versions would otherwise replace each other's summaries without end.
    private string Announcement { get; } = "summary/" + Uri.EscapeDataString(version);

    public void NoteChanged() => Changed?.Invoke();

    public void Announce(ISharedStorage tabs) => tabs.Broadcast(Announcement);

    public void Listen(ISharedStorage? tabs) => tabs?.Heard += (_, message) =>
    {
        if (message == Announcement) NoteChanged();
    };

    /// <exception cref="InvalidOperationException">The function fails, or its result is too long.</exception>
    public StoredSummary Compute(string room, IGossipStore store)
    {
        string json;
        try
        {
            json = store.Sync.Status is { HasSynced: false, PendingCount: 0, Rejected: [] } ? "" : toJson(store);
        }
        catch (Exception failure)
        {
            throw new InvalidOperationException($"The summary of the room '{room}' has failed: {failure.Message}", failure);
        }

        return json.Length <= MaxLength ? new StoredSummary(version, json) : throw new InvalidOperationException(
            $"The summary of the room '{room}' has {json.Length} characters of JSON, and may have {MaxLength}. Select less.");
    }

    /// <summary>A failure must not keep a room from closing. The next list tries again, and throws it.</summary>
    public StoredSummary? TryCompute(string room, IGossipStore store)
    {
        try
        {
            return Compute(room, store);
        }
        catch (InvalidOperationException failure)
        {
            logger.SummaryNotStored(failure, room);
            return null;
        }
    }

    /// <summary>Follows an open store until it has ended, and calls <paramref name="share"/> soon after changes. Never fails.</summary>
    public async Task FollowAsync(string room, IGossipStore store, Task ended, Func<Task>? share)
    {
        var isWaiting = false;
        using var ofState = ((IInspectableStore)store).Inspect().Subscribe(Note);
        using var ofStatus = store.Sync.Subscribe(_ => Note());
        await ended.ConfigureAwait(false);

        void Note()
        {
            NoteChanged();
            if (share is null || Interlocked.Exchange(ref isWaiting, true)) return;
            using (CleanContext.ForNewWork()) _ = ShareAsync();
        }

        async Task ShareAsync()
        {
            await Task.Delay(SharingDelay, time).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            Volatile.Write(ref isWaiting, false);
            var sharing = share();
            await sharing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (sharing.Exception is { } failure) logger.SummaryNotStored(failure, room);
        }
    }
}
