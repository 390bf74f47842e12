using Scuttlegen.Sync;

namespace Scuttlegen.Tests;

/// <summary>A feed has lost entries in the archive, and only a peer that lags behind is there to add them again.</summary>
public sealed class ArchivedGapTests
{
    private const int Entries = 5;

    /// <summary>Each run of deleted entries before the last one, and each peer that holds at least the first of them.</summary>
    public static TheoryData<int, int, int> Cases =>
    [
        .. from first in Enumerable.Range(1, Entries - 1)
           from last in Enumerable.Range(first, Entries - first)
           from held in Enumerable.Range(first, Entries - first)
           select (first, last, held),
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task A_new_peer_is_up_to_date_only_with_all_updates(int firstDeleted, int lastDeleted, int held)
    {
        await using var archive = new MemoryArchive();
        await using var disk = new InMemoryFeedStorage();
        await using (var author = await OpenAsync(archive, static o => o))
        {
            for (var written = 1; written <= Entries; written++)
            {
                author.Dispatch(new Noted("an entry of its own"));
                await author.FlushAsync(Cancel);
                if (written != held) continue;
                await using var early = await OpenAsync(archive, o => o with { StorageFactory = _ => disk });
                await Eventually.Holds(() => early.State.Notes.Count == held);
            }
        }

        await archive.RemoveAsync([.. Enumerable.Range(firstDeleted, lastDeleted - firstDeleted + 1).Select(at => (ulong)at)], Cancel);
        archive.MayHaveGaps = true;
        var clock = new RunningClock { Speed = 0, TimerSpeed = 200 };
        await using (await OpenAsync(archive, o => o with { StorageFactory = _ => disk, TimeProvider = clock }))
        {
            await Eventually.Holds(() =>
            {
                if (archive.Entries[^1].Info.Position > Entries) return true;
                clock.Jump(TimeSpan.FromSeconds(10));
                return false;
            });
        }

        await using var reader = await OpenAsync(archive, static o => o);
        await Eventually.Holds(() => reader.Sync.Status.Phase is SyncPhase.UpToDate or SyncPhase.Stalled);
        var phase = reader.Sync.Status.Phase;
        Assert.True(phase == SyncPhase.Stalled || reader.State.Notes.Count == Entries, $"{phase} with {reader.State.Notes.Count} updates");

        // This wait has returned in earlier releases.
        if (lastDeleted == Entries - 1 && held < lastDeleted)
            await reader.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
    }

    private static async Task<LedgerStore> OpenAsync(MemoryArchive archive, Func<StoreOptions, StoreOptions> configure) =>
        await LedgerStore.OpenAsync(
            o => configure(o).AllowUnsigned().UseTransport(new MemoryArchiveTransport(archive)));
}
