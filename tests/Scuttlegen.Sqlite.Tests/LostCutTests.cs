using Microsoft.Data.Sqlite;
using Scuttlegen.Sqlite;

namespace Scuttlegen.Tests;

/// <summary>Ann's cut is damaged. Her log holds updates after it, which no other peer has.</summary>
public sealed class LostCutTests : IDisposable
{
    private const int Covered = 5;
    private const int Unsent = 20;

    private static readonly CutOptions Remembering = new() { OlderThan = TimeSpan.Zero };
    private static readonly CutOptions Forgetting = Remembering with { Remember = TimeSpan.Zero };
    private static readonly StoreId LedgerId = StoreId.Create("Ledger", "");

    private static readonly GossipOptions Quick = new()
    {
        HeartbeatInterval = TimeSpan.FromMilliseconds(20),
        ReconcileInterval = TimeSpan.FromMilliseconds(50),
        PullJitter = TimeSpan.FromMilliseconds(1),
    };

    private readonly TemporaryFolder _folder = new();
    private readonly InMemoryNetwork _network = new();
    private bool _isEncrypted;

    public enum Damage
    {
        Snapshot,
        Record,
        CoveredParts,
        Everything,
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(Damage.Snapshot, false)]
    [InlineData(Damage.Snapshot, true)]
    [InlineData(Damage.Record, false)]
    [InlineData(Damage.CoveredParts, true)]
    [InlineData(Damage.Everything, false)]
    public async Task Unsent_updates_reach_the_others_once_the_cut_is_back(Damage damage, bool isEncrypted)
    {
        _isEncrypted = isEncrypted;
        await using var bob = await OpenAsync("bob");
        await ShareAndCutAsync(bob, Forgetting);
        await WriteOfflineAsync(Unsent);
        Spoil(damage);
        var report = await RecoverAsync();
        Assert.Equal((true, 0UL, (ulong)Unsent), (report.IsCutLost, Assert.Single(report.Feeds).Dropped, report.Feeds[0].Waiting));

        // Restarts, new updates and another recovery change nothing. The new update must come after the waiting ones.
        await using (var alone = await OpenAsync("ann", isOnline: false))
        {
            Assert.Equal(new CutMissing(Unsent), alone.Health.MissingCut);
            alone.Dispatch(new Multiplied(2));
            await Assert.ThrowsAsync<CutRefusedException>(async () => await alone.CutAsync(Forgetting, Cancel));
        }

        Assert.True((await RecoverAsync()).IsCutLost);
        await ExpectHealedAsync(bob, 2 * (1 + Covered + Unsent));
    }

    [Fact]
    public async Task A_later_cut_makes_up_for_the_lost_one()
    {
        await using var bob = await OpenAsync("bob");
        await ShareAndCutAsync(bob, Forgetting);
        await WriteOfflineAsync(Unsent);
        await WriteAsync(bob, 3);
        await bob.CutAsync(Forgetting, Cancel);
        Spoil(Damage.Snapshot);
        await RecoverAsync();
        await ExpectHealedAsync(bob, 1 + Covered + 3 + Unsent);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_covered_updates_make_up_for_a_cut_that_no_other_peer_has(bool hasEarlierCut)
    {
        await using var bob = await OpenAsync("bob");
        if (hasEarlierCut) await ShareAndCutAsync(bob, Forgetting);
        await using (var ann = await OpenAsync("ann")) await ShareAsync(ann, bob);
        await using (var ann = await OpenAsync("ann", isOnline: false)) await ann.CutAsync(Forgetting, Cancel);
        await WriteOfflineAsync(Unsent);
        Spoil(Damage.Snapshot);
        await RecoverAsync();
        await ExpectHealedAsync(bob, bob.State.Value + Unsent);
    }

    [Fact]
    public async Task An_earlier_cut_does_not_hide_the_loss()
    {
        await using var bob = await OpenAsync("bob");
        await ShareAndCutAsync(bob, Forgetting);
        await WriteOfflineAsync(3);
        await using (var ann = await OpenAsync("ann", isOnline: false)) await ann.CutAsync(Forgetting, Cancel);
        await WriteOfflineAsync(Unsent);
        Spoil(Damage.Snapshot);
        await RecoverAsync();
        await using (var ann = await OpenAsync("ann"))
        {
            await Eventually.Holds(() => ann.State.Value == 1 + Covered);
            Assert.NotNull(ann.Health.MissingCut);
        }

        await using var again = await OpenAsync("ann", isOnline: false);
        Assert.Equal(new CutMissing(Unsent), again.Health.MissingCut);
    }

    [Theory]
    [InlineData(Damage.Snapshot)]
    [InlineData(Damage.Everything)]
    public async Task The_loss_is_reported_even_if_no_update_followed_the_cut(Damage damage)
    {
        await using var bob = await OpenAsync("bob");
        await ShareAndCutAsync(bob, Forgetting);
        Spoil(damage);
        Assert.False((await RecoverAsync()).FoundNoLoss);
        await using (var alone = await OpenAsync("ann", isOnline: false)) Assert.Equal(new CutMissing(0), alone.Health.MissingCut);
        await ExpectHealedAsync(bob, 1 + Covered);
    }

    /// <summary>Her own feed is whole, and no row is missing. Only the cut says that there were other updates.</summary>
    [Theory]
    [InlineData(Damage.Snapshot)]
    [InlineData(Damage.Record)]
    public async Task The_loss_is_reported_if_the_peer_never_held_the_covered_updates(Damage damage)
    {
        await using var bob = await OpenAsync("bob");
        await WriteAsync(bob, Covered);
        await bob.CutAsync(Forgetting, Cancel);
        await using (var ann = await OpenAsync("ann")) await Eventually.Holds(() => ann.State.Value == 1 + Covered);
        await WriteOfflineAsync(Unsent);
        Spoil(damage);
        Assert.True((await RecoverAsync()).IsCutLost);
        await ExpectHealedAsync(bob, 1 + Covered + Unsent);
    }

    [Theory]
    [InlineData(Damage.Snapshot, false)]
    [InlineData(Damage.Record, false)]
    [InlineData(Damage.CoveredParts, true)]
    public async Task Nothing_is_missing_if_the_log_still_holds_the_covered_updates(Damage damage, bool isEncrypted)
    {
        _isEncrypted = isEncrypted;
        await WriteOfflineAsync(Covered);
        await using (var ann = await OpenAsync("ann", isOnline: false)) await ann.CutAsync(Remembering, Cancel);
        await WriteOfflineAsync(Unsent);
        Spoil(damage);
        Assert.True((await RecoverAsync()).FoundNoLoss);
        await using var recovered = await OpenAsync("ann", isOnline: false);
        Assert.Equal((1L + Covered + Unsent, null), (recovered.State.Value, recovered.Health.MissingCut));
    }

    private static async Task WriteAsync(LedgerStore store, int updates)
    {
        for (var i = 0; i < updates; i++) await store.DispatchAsync(new Added(1), Cancel);
    }

    private static async Task ShareAsync(LedgerStore ann, LedgerStore bob)
    {
        await WriteAsync(ann, Covered);
        await Eventually.Holds(() => bob.State.Value == ann.State.Value);
    }

    private async Task ShareAndCutAsync(LedgerStore bob, CutOptions options)
    {
        await using var ann = await OpenAsync("ann");
        await ShareAsync(ann, bob);
        await ann.CutAsync(options, Cancel);
        await Eventually.Holds(() => bob.History.Count == 0);
    }

    private async Task WriteOfflineAsync(int updates)
    {
        await using var ann = await OpenAsync("ann", isOnline: false);
        await WriteAsync(ann, updates);
    }

    /// <summary>Connects Ann. Each update must count once on both peers, also after her next restart.</summary>
    private async Task ExpectHealedAsync(LedgerStore bob, long value)
    {
        await using (var ann = await OpenAsync("ann"))
        {
            await Eventually.Holds(
                () => ann.State.Value == value && bob.State.Value == value, () => $"{ann.State.Value}, {bob.State.Value}, {ann.Health}");
            Assert.Equal((null, null), (ann.Health.MissingCut, ann.Health.Fault));
        }

        await using (var again = await OpenAsync("ann", isOnline: false))
            Assert.Equal((value, null), (again.State.Value, again.Health.MissingCut));
        using var log = LogReader.Open(_folder.Path("ann"));
        Assert.Empty(log.ReadProofs());
        Assert.Equal(value, bob.State.Value);
    }

    private Task<RecoveryReport> RecoverAsync() => SqliteFeedStorage.RecoverAsync(_folder.Path("ann"), LedgerId, Cancel);

    private ValueTask<LedgerStore> OpenAsync(string name, bool isOnline = true) => LedgerStore.OpenAsync(
        o => (isOnline ? o.UseTransport(_ => _network.Connect()) : o).AllowUnsigned().UseSqlite(_folder.Path(name)) with
        {
            Gossip = Quick,
            RoomCipherFactory = _isEncrypted ? static _ => new TestCipher(1, 1) : null,
        },
        new LedgerTable { HashesStates = true });

    /// <summary>Changes five bytes of a row. The head holds the record, then the covered parts, then the passed rows.</summary>
    private void Spoil(Damage damage)
    {
        var (kinds, at) = damage switch
        {
            Damage.Snapshot => ("1", "length(bytes) / 2"),
            Damage.Record => ("0", "20"),
            Damage.CoveredParts => ("0", "length(bytes) - 30"),
            _ => ("0, 1", "10"),
        };
        using var connection = new SqliteConnection($"Data Source={_folder.Path("ann")};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText =
            $"UPDATE cut SET bytes = CAST(substr(bytes, 1, {at}) || 'wrong' || substr(bytes, {at} + 6) AS BLOB) WHERE kind IN ({kinds})";
        Assert.True(command.ExecuteNonQuery() > 0);
    }
}
