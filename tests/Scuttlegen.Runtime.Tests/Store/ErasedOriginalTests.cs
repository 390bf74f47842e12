using System.Text;
using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests;

/// <summary>An erasure also deletes the originals of re-issued updates, but never the last copy of an update.</summary>
[Slow]
public sealed class ErasedOriginalTests : IAsyncDisposable
{
    private const string Secret = "card 4111";

    private readonly MemoryArchive _archive = new();
    private readonly InMemoryNetwork _network = new();
    private readonly RunningClock _clock = new();
    private readonly InMemoryFeedStorage _boxDisk = new(), _otherDisk = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _archive.DisposeAsync();

    [Theory]
    [InlineData(0, 1)]
    [InlineData(2, 1)]
    [InlineData(1, 2)]
    public async Task After_restamps_neither_the_log_nor_the_archive_keeps_the_originals(int earlierNotes, int restamps)
    {
        await using var box = await OpenAsync(_boxDisk, new MemoryArchiveTransport(_archive));
        for (var i = 0; i < earlierNotes; i++) await WriteAsync(box, "hello");
        for (var i = 0; i < restamps; i++) await RestampSecretAsync(box);
        await box.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, Cancel);
        Assert.Equal(2 * restamps, await CountAsync(_boxDisk, Secret));

        await EraseAsync(box);

        Assert.Equal(0, await CountAsync(_boxDisk, Secret));
        Assert.DoesNotContain(_archive.Entries, static entry => Has(entry.Frame, Secret));
        Assert.Equal(restamps, (await _boxDisk.ReadProofsAsync(Cancel)).Count);
        Assert.Equal(restamps, _archive.Entries.Count);
    }

    [Fact]
    public async Task After_a_restored_disk_the_archive_keeps_only_the_proof()
    {
        await using var box = await ForkAsync(() => new MemoryArchiveTransport(_archive));
        await Eventually.Holds(() => box.State.Notes.Count == 3);

        await EraseAsync(box);

        Assert.Equal(0, await CountAsync(_boxDisk, Secret));
        Assert.False(Has(Assert.Single(_archive.Entries).Frame, Secret));
        await using var reader = await OpenAsync(new InMemoryFeedStorage(), new MemoryArchiveTransport(_archive));
        await Eventually.Holds(() => DigestOf(reader) == DigestOf(box));
    }

    [Fact]
    public async Task After_a_second_and_earlier_fork_the_archive_keeps_only_its_proof()
    {
        var early = new PlainStorage();
        await using (var offline = await OpenAsync(_boxDisk, transport: null))
        {
            await WriteAsync(offline, "first");
            await CopyAsync(offline, early);
        }

        await using var box = await ForkAsync(() => new MemoryArchiveTransport(_archive));
        await Eventually.Holds(() => box.State.Notes.Count == 4 && _archive.Entries.Any(ArchivedSection.IsProof));
        await using (var offline = await OpenAsync(early, transport: null)) await WriteAsync(offline, "early");
        await using (await OpenAsync(early, new MemoryArchiveTransport(_archive)))
            await Eventually.Holds(() => box.State.Notes.Count == 5 && _archive.Entries.Count(ArchivedSection.IsProof) > 1);

        await EraseAsync(box);

        Assert.DoesNotContain(_archive.Entries, static entry => Has(entry.Frame, Secret));
        Assert.False(ReportsErasure(box));
        await using var reader = await OpenAsync(new InMemoryFeedStorage(), new MemoryArchiveTransport(_archive));
        await Eventually.Holds(() => DigestOf(reader) == DigestOf(box));
    }

    [Fact]
    public async Task A_damaged_entry_among_the_originals_is_reported_with_a_way_out()
    {
        await using var box = await OpenAsync(_boxDisk, new MemoryArchiveTransport(_archive));
        await RestampSecretAsync(box);
        var damaged = _archive.Entries.First(static entry => Has(entry.Frame, Secret)).Info;
        _archive.Damage(damaged.Position, at: 1);

        await EraseAsync(box);

        Assert.Contains(_archive.Entries, static entry => Has(entry.Frame, Secret));
        await Eventually.Holds(() => ReportsErasure(box));
        var problem = Assert.Single(box.Health.Problems, static problem => problem.Name == "erasure");
        Assert.Contains($"entry {damaged.Position} ", problem.Message, StringComparison.Ordinal);

        var feed = _archive.Entries.Select(static entry => entry.Info).Where(entry => entry.Source == damaged.Source);
        await _archive.RemoveAsync([.. feed.Select(static entry => entry.Position).Where(at => at >= damaged.Position)], Cancel);
        await WriteAsync(box, "any");
        await EraseAsync(box);

        Assert.DoesNotContain(_archive.Entries, static entry => Has(entry.Frame, Secret));
        Assert.False(ReportsErasure(box));
    }

    [Fact]
    public async Task Originals_do_not_come_back_from_a_peer_that_keeps_the_history()
    {
        await using var keeper = await OpenAsync(_otherDisk, _network.Connect(), keepsHistory: true);
        await using (var before = await ForkAsync(_network.Connect, keeper))
        {
            await Eventually.Holds(() => before.State.Notes.Count == 3 && DigestOf(before) == DigestOf(keeper));
            await EraseAsync(before);
        }

        await using var box = await OpenAsync(_boxDisk, _network.Connect());
        await Eventually.Holds(() => box.Driver.Access.Read(static replica => replica.EvidenceHash) != 0);
        await box.Sync.WhenUpToDateAsync(Cancel);

        Assert.Equal(0, await CountAsync(_boxDisk, Secret));
        Assert.Equal(2, await CountAsync(_otherDisk, Secret));
        Assert.Equal(3, box.State.Notes.Count);
    }

    [Fact]
    public async Task The_last_copy_of_an_update_stays_and_is_reported_until_its_author_has_written_it_again()
    {
        await using var office = await EraseWithoutAuthorAsync();
        Assert.True(ReportsErasure(office));

        await using var box = await OpenAsync(_boxDisk, _network.Connect());
        await Eventually.Holds(() => office.State.Notes.Count == 3);
        await EraseAsync(office);
        Assert.Empty(office.Health.Problems);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_backup_from_before_the_restamp_brings_nothing_back_without_a_report(bool restampsOffline)
    {
        var backup = new PlainStorage();
        await using var office = await OpenAsync(_otherDisk, _network.Connect());
        await using (var offline = await OpenAsync(_boxDisk, transport: null))
            await RestampSecretAsync(offline, meanwhile: () => CopyAsync(offline, backup));
        await using (await OpenAsync(_boxDisk, _network.Connect())) await Eventually.Holds(() => office.State.Notes.Count == 1);
        await EraseAsync(office);

        await using (var offline = await OpenAsync(backup, transport: null))
        {
            if (restampsOffline) await offline.Sync.RestampAsync(Cancel);
        }

        await using var restored = await OpenAsync(backup, _network.Connect());
        await Eventually.Holds(() => DigestOf(restored) == DigestOf(office));
        await office.Driver.WhenStoredAsync(Cancel);

        Assert.Equal(restampsOffline ? 1 : 0, await CountAsync(_otherDisk, Secret));
        Assert.Equal(restampsOffline, ReportsErasure(office));
    }

    [Fact]
    public async Task Kept_evidence_is_reported_after_each_restart_until_it_is_erased()
    {
        await (await EraseWithoutAuthorAsync()).DisposeAsync();
        await using (var restarted = await OpenAsync(_otherDisk, _network.Connect()))
        {
            Assert.True(ReportsErasure(restarted));
            await using var box = await OpenAsync(_boxDisk, _network.Connect());
            await Eventually.Holds(() => restarted.State.Notes.Count == 3);
        }

        await using (var reissued = await OpenAsync(_otherDisk, transport: null))
        {
            Assert.True(ReportsErasure(reissued));
            await EraseAsync(reissued);
        }

        await using var erased = await OpenAsync(_otherDisk, transport: null);
        Assert.False(ReportsErasure(erased));
        Assert.Equal(0, await CountAsync(_otherDisk, Secret));
    }

    [Fact]
    public async Task A_restamp_after_the_erasure_is_not_reported_at_a_restart()
    {
        await using (var before = await OpenAsync(_boxDisk, transport: null))
        {
            await WriteAsync(before, "hello");
            await EraseAsync(before);
            await RestampSecretAsync(before);
        }

        await using var box = await OpenAsync(_boxDisk, transport: null);
        Assert.False(ReportsErasure(box));
    }

    [Fact]
    public async Task A_branch_whose_beginning_is_pruned_is_reported_with_a_way_out()
    {
        var copy = new PlainStorage();
        await using (var box = await OpenAsync(_boxDisk, transport: null))
        {
            await WriteAsync(box, "hello");
            await CopyAsync(box, copy);
            await WriteAsync(box, "other");
            await EraseAsync(box);
        }

        await using var twin = await OpenAsync(copy, transport: null);
        await WriteAsync(twin, "pruned");
        await WriteAsync(twin, Secret);
        await _boxDisk.AppendAsync([await copy.ReadAsync(Cancel).LastAsync(Cancel)], Cancel);

        await using var office = await OpenAsync(_otherDisk, _network.Connect());
        await using (var restarted = await OpenAsync(_boxDisk, _network.Connect()))
        {
            Assert.Contains("an empty storage", Assert.Single(restarted.Health.Problems).Message, StringComparison.Ordinal);
            await WriteAsync(restarted, "later");
            await Eventually.Holds(() => DigestOf(office) == DigestOf(restarted));
        }

        var empty = new InMemoryFeedStorage();
        await using var replaced = await OpenAsync(empty, _network.Connect());
        await Eventually.Holds(() => replaced.State.Notes.Count == 3);
        await replaced.Driver.WhenStoredAsync(Cancel);
        Assert.False(ReportsErasure(replaced));
        Assert.Equal(0, await CountAsync(empty, Secret) + await CountAsync(_otherDisk, Secret));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_late_batch_brings_back_only_the_originals_that_prove_it(bool followsSecret)
    {
        await using var keeper = await OpenAsync(_otherDisk, _network.Connect(), keepsHistory: true);
        await using var box = await ForkAsync(_network.Connect, keeper);
        await Eventually.Holds(() => box.State.Notes.Count == 3 && DigestOf(box) == DigestOf(keeper));
        var stored = await _boxDisk.ReadAsync(Cancel).ToListAsync(Cancel);
        var originals = stored.FindAll(batch => batch.Source == stored[0].Source);
        await EraseAsync(box);

        var copy = new PlainStorage();
        await copy.RecordAsync(stored[0].Source, [], Cancel);
        await copy.AppendAsync(originals.FindAll(batch => !Has(batch.Body, followsSecret ? "other" : Secret)), Cancel);
        await using (var twin = await OpenAsync(copy, transport: null)) await WriteAsync(twin, "late");
        var witnessDisk = new InMemoryFeedStorage();
        await witnessDisk.RecordAsync(keeper.Source, await _boxDisk.ReadProofsAsync(Cancel), Cancel);
        await witnessDisk.AppendAsync([.. originals, await copy.ReadAsync(Cancel).LastAsync(Cancel)], Cancel);
        await keeper.DisposeAsync();

        await using var witness = await OpenAsync(witnessDisk, _network.Connect(), keepsHistory: true);
        await Eventually.Holds(() => box.State.Notes.Count == 4);
        await Eventually.Holds(() => ReportsErasure(box));
        Assert.Equal(followsSecret, OffersSecret(box, stored[0].Source));
        await box.DisposeAsync();
        Assert.Equal(followsSecret ? 1 : 0, await CountAsync(_boxDisk, Secret));

        await using var restarted = await OpenAsync(_boxDisk, transport: null);
        Assert.True(ReportsErasure(restarted));
        await EraseAsync(restarted);
        Assert.Empty(await _boxDisk.ReadAsync(Cancel).ToListAsync(Cancel));
        Assert.Equal(4, restarted.State.Notes.Count);
    }

    [Fact]
    public async Task Pruned_updates_that_come_back_to_prove_a_longer_branch_are_reported()
    {
        var copy = new PlainStorage();
        await using var box = await OpenAsync(_boxDisk, _network.Connect());
        await WriteAsync(box, "hello");
        await CopyAsync(box, copy);
        await WriteAsync(box, "other");
        var shortBranch = await _boxDisk.ReadAsync(Cancel).ToListAsync(Cancel);
        await EraseAsync(box);

        await using (var twin = await OpenAsync(copy, transport: null))
        {
            await WriteAsync(twin, Secret);
            await WriteAsync(twin, "beyond the pruned part");
        }

        var elsewhere = new InMemoryNetwork();
        var witnessDisk = await CreateDiskAsync(await copy.ReadAsync(Cancel).ToListAsync(Cancel));
        await using (var first = await OpenAsync(witnessDisk, elsewhere.Connect(), keepsHistory: true))
        {
            await using var second = await OpenAsync(await CreateDiskAsync(shortBranch), elsewhere.Connect());
            await Eventually.Holds(() => first.State.Notes.Count == 1);
        }

        await using var witness = await OpenAsync(witnessDisk, _network.Connect(), keepsHistory: true);
        await Eventually.Holds(() => box.State.Notes.Count == 3);
        await box.FlushAsync(Cancel);
        Assert.Equal(1, await CountAsync(_boxDisk, Secret));
        await Eventually.Holds(() => ReportsErasure(box));

        await EraseAsync(box);
        Assert.Equal(0, await CountAsync(_boxDisk, Secret));
        Assert.False(ReportsErasure(box));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_last_copy_keeps_the_originals_before_it_but_no_other_branch(bool followsOriginal)
    {
        var disk = await CreateDiskWithLastCopyAsync(followsOriginal);

        await using (var office = await OpenAsync(disk, transport: null))
        {
            await EraseAsync(office);
            Assert.True(ReportsErasure(office));
        }

        Assert.Equal(followsOriginal ? 1 : 0, await CountAsync(disk, "other"));
        await AssertOnlyLastCopyStaysAsync(disk);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(null)]
    public async Task A_failure_between_the_steps_of_deleting_a_branch_loses_nothing(int? valuesWritten)
    {
        var disk = await CreateDiskWithLastCopyAsync(followsOriginal: false);

        await using (var office = await OpenAsync(disk, transport: null))
        {
            await office.FlushAsync(Cancel);
            if (valuesWritten is null) disk.Appending = static () => throw new IOException("The disk is full.");
            else disk.FailsAfter = disk.Writes + valuesWritten.Value;
            await Assert.ThrowsAsync<StoreFaultedException>(() => EraseAsync(office));
        }

        disk.Appending = null;
        disk.FailsAfter = int.MaxValue;
        await using (var restarted = await OpenAsync(disk, transport: null)) await EraseAsync(restarted);

        await AssertOnlyLastCopyStaysAsync(disk);
    }

    private static bool ReportsErasure(LedgerStore store) => store.Health.Problems.Any(static problem => problem.Name == "erasure");

    private static bool OffersSecret(LedgerStore store, Source forked)
    {
        const int budget = 1 << 16;
        var pull = new PullMessage(1, budget, First: null, End: null, Digest: []) { Evidence = [new(forked, [])] };
        var answer = store.Driver.Access.Read(replica => Pulls.Respond(replica.Parts.Feeds, pull, budget));
        return answer.Branches.SelectMany(static branch => branch.Batches).Any(static batch => Has(batch.BodyBytes.ToArray(), Secret));
    }

    private static ulong DigestOf(LedgerStore store) => store.Driver.Access.Read(static replica => replica.DigestHash);

    private static bool Has(ReadOnlyMemory<byte> bytes, string text) => bytes.Span.IndexOf(Encoding.UTF8.GetBytes(text)) >= 0;

    private static ValueTask<int> CountAsync(IFeedStorage disk, string text) =>
        disk.ReadAsync(Cancel).CountAsync(batch => Has(batch.Body, text), Cancel);

    private static async Task WriteAsync(LedgerStore store, string text)
    {
        store.Dispatch(new Noted(text));
        await store.FlushAsync(Cancel);
    }

    private static async Task EraseAsync(LedgerStore store)
    {
        await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
        await store.FlushAsync(Cancel);
    }

    private static async Task<InMemoryFeedStorage> CreateDiskAsync(List<StoredBatch> batches)
    {
        var disk = new InMemoryFeedStorage();
        await disk.OpenAsync(StoreId.Create("Ledger", ""), Cancel);
        await disk.AppendAsync(batches, Cancel);
        await disk.DisposeAsync();
        return disk;
    }

    /// <summary>Lets the peer with the other disk erase while it has the last copy of the secret.</summary>
    private async Task<LedgerStore> EraseWithoutAuthorAsync()
    {
        var elsewhere = new InMemoryNetwork();
        var witnessDisk = new InMemoryFeedStorage();
        var office = await OpenAsync(_otherDisk, _network.Connect());
        await using (var witness = await OpenAsync(witnessDisk, elsewhere.Connect()))
        {
            var networks = new Queue<InMemoryNetwork>([_network, elsewhere]);
            await using var restored = await ForkAsync(() => networks.Dequeue().Connect(), office);
            await Eventually.Holds(() => witness.State.Notes.Count == 2);
        }

        await using var back = await OpenAsync(witnessDisk, _network.Connect());
        await Eventually.Holds(() => office.State.Notes.Count == 1);
        await EraseAsync(office);
        return office;
    }

    /// <summary>Creates a disk with three branches of the box's feed. The box has re-issued two, and has never seen the third.</summary>
    private async Task<SideStorage> CreateDiskWithLastCopyAsync(bool followsOriginal)
    {
        await using (var listener = await OpenAsync(_otherDisk, _network.Connect()))
        {
            await using var box = await ForkAsync(_network.Connect, listener);
            await Eventually.Holds(() => box.State.Notes.Count == 3 && DigestOf(box) == DigestOf(listener));
        }

        var stored = await _boxDisk.ReadAsync(Cancel).ToListAsync(Cancel);
        var copy = new PlainStorage();
        await copy.RecordAsync(stored[0].Source, [], Cancel);
        var shared = stored.GetRange(0, followsOriginal ? 2 : 1);
        await copy.AppendAsync(shared, Cancel);
        await using (var twin = await OpenAsync(copy, transport: null))
        {
            await WriteAsync(twin, "last copy 1");
            await WriteAsync(twin, "last copy 2");
        }

        var disk = new SideStorage();
        var office = await disk.OpenAsync(StoreId.Create("Ledger", ""), Cancel);
        await disk.RecordAsync(office, await _boxDisk.ReadProofsAsync(Cancel), Cancel);
        await disk.AppendAsync([.. stored, .. await copy.ReadAsync(Cancel).Skip(shared.Count).ToListAsync(Cancel)], Cancel);
        await disk.DisposeAsync();
        Assert.Equal(2, await CountAsync(disk, Secret));
        return disk;
    }

    /// <summary>Checks that the secret is gone, and that the box can still get the last copies and write them again.</summary>
    private async Task AssertOnlyLastCopyStaysAsync(SideStorage disk)
    {
        Assert.Equal(0, await CountAsync(disk, Secret));

        await using var office = await OpenAsync(disk, _network.Connect());
        Assert.True(ReportsErasure(office));
        Assert.Empty(await disk.ListKeysAsync("compaction/branches", Cancel));

        await using var box = await OpenAsync(_boxDisk, _network.Connect());
        await Eventually.Holds(() => office.State.Notes.Count == 5);

        await EraseAsync(office);
        Assert.Empty(await disk.ReadAsync(Cancel).ToListAsync(Cancel));
        Assert.False(ReportsErasure(office));
    }

    private async Task CopyAsync(LedgerStore box, PlainStorage copy)
    {
        await copy.RecordAsync(box.Source, [], Cancel);
        await copy.AppendAsync(await _boxDisk.ReadAsync(Cancel).ToListAsync(Cancel), Cancel);
    }

    private async Task RestampSecretAsync(LedgerStore box, Func<Task>? meanwhile = null)
    {
        _clock.DaysAhead = 365;
        await WriteAsync(box, Secret);
        _clock.DaysAhead = 0;
        if (meanwhile is not null) await meanwhile();
        await box.Sync.RestampAsync(Cancel);
        await box.FlushAsync(Cancel);
    }

    /// <summary>Sends the secret from a copy of the box's disk. The box then writes something else in its place, and connects.</summary>
    private async Task<LedgerStore> ForkAsync(Func<ITransport> connect, LedgerStore? listener = null)
    {
        var copy = new PlainStorage();
        await using (var offline = await OpenAsync(_boxDisk, transport: null))
        {
            await WriteAsync(offline, "hello");
            await CopyAsync(offline, copy);
            await WriteAsync(offline, "other");
        }

        await using (var twin = await OpenAsync(copy, connect()))
        {
            await WriteAsync(twin, Secret);
            await Eventually.Holds(() => listener is null or { State.Notes.Count: 2 });
        }

        return await OpenAsync(_boxDisk, connect());
    }

    private async Task<LedgerStore> OpenAsync(IFeedStorage disk, ITransport? transport, bool keepsHistory = false)
    {
        return await LedgerStore.OpenAsync(Configure, new LedgerTable { IsOrderedByClock = true, HashesStates = true });

        StoreOptions Configure(StoreOptions options)
        {
            options = options.AllowUnsigned() with { TimeProvider = _clock, StorageFactory = _ => disk, KeepsHistory = keepsHistory };
            return transport is null ? options : options.UseTransport(transport);
        }
    }
}
