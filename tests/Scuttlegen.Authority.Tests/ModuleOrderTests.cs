using Scuttlegen.Hosting;

namespace Scuttlegen.Authority.Tests;

/// <summary>The modules of each kind of store. A turn calls them in this order.</summary>
public sealed class ModuleOrderTests : IDisposable
{
    private const string Common = "GossipProtocol PeerRulesWatch SnapshotTransfer StateHashes DivergenceTracer CutChoice";
    private const string OfAuthority = $"ConfirmationsOnly {Common} Confirmer Authority Conditions Farewell";
    private const string Status = "RefusedFeeds Contact SyncTracker SideWriter PresenceModule";
    private const string PlainEnd = "DownloadSaver HeldMarks RefusalSearch UnheldUpdates CutReview SameKeyNotice "
        + "RefusedFeeds HeldMarks MuteWatch ClockRepair Contact SyncTracker SideWriter PresenceModule";
    private const string AuthorityEnd = $"StateConsent DownloadSaver AwaitedVerdicts ReasonClient AuthorityProof ReasonServer";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly Func<StoreOptions, StoreOptions> _join = new Room().Join(Room.Server);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string File => Path.Combine(_folder.FullName, "log.db");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task In_memory()
    {
        await using var store = await EarlierStore.OpenAsync(o => _join(o) with { IsAuthority = false }, Cancel);
        Assert.Equal($"{Common} Conditions Farewell MemoryWatch LayoutWatch {PlainEnd}", List(store));
    }

    [Fact]
    public async Task Without_a_storage()
    {
        await using var store = await EarlierStore.OpenAsync(
            o => _join(o) with { IsAuthority = false, StorageFactory = o.StorageFactory }, Cancel);
        Assert.EndsWith($"{PlainEnd} OnlyCopyWatch", List(store), StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_SQLite()
    {
        await using var store = await EarlierStore.OpenAsync(o => _join(o).UseSqlite(File) with { IsAuthority = false }, Cancel);
        Assert.Equal($"{Common} Conditions Farewell StampOrderUnloader StateSaver MemoryWatch LayoutWatch {PlainEnd}", List(store));
    }

    [Fact]
    public async Task An_authority()
    {
        await using var store = await TheatreStore.OpenAsync(o => _join(o).UseSqlite(File), Cancel);
        Assert.Equal(
            $"{OfAuthority} ConfirmedOrderUnloader StateSaver MemoryWatch Probation LayoutWatch WaitSaver {AuthorityEnd} "
                + $"SameKeyNotice {Status}",
            List(store));
    }

    [Fact]
    public async Task A_hosted_room_with_checkpoints()
    {
        var hosting = new StoreHosting<Theatre>(static _ => { }) { SendsOnlyConfirmations = true, Checkpoints = new() };
        await using var store = await TheatreStore.OpenAsync(o => _join(o).UseSqlite(File) with { Hosting = hosting }, Cancel);
        Assert.Equal(
            $"{OfAuthority} CheckpointMaker PageServer StateSaver Probation LayoutWatch WaitSaver PatchSaver {AuthorityEnd} {Status}",
            List(store));
    }

    private static string List(Store<Theatre> store) => store.Driver.Access.Read(static replica =>
        string.Join(' ', replica.Context.Modules.Select(static module => module.GetType().Name.Split('`')[0])));
}
