using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Tests.Gossip;

namespace Scuttlegen.Tests;

/// <summary>What a peer does after its reducers were edited while it runs.</summary>
public sealed class HotReloadTests : ISavedStates
{
    private static readonly CutOptions Everything = new() { OlderThan = TimeSpan.Zero };

    private readonly LedgerTable _table;
    private ReadOnlyMemory<byte> _saved;
    private long _factor = 1;

    public HotReloadTests() => _table = new LedgerTable { HashesStates = true, AmountOf = added => _factor * added.Amount };

    [Fact]
    public async Task A_store_replays_its_log_and_tells_its_subscribers()
    {
        await using var store = await LedgerStore.OpenAsync(table: _table);
        for (var i = 0; i < 1000; i++) store.Dispatch(new Added(5));
        var shown = 0L;
        using var subscription = store.Subscribe(state => Volatile.Write(ref shown, state.Value));

        store.Driver.Access.Change(Edit);
        store.Dispatch(new Added(1));

        await Eventually.Holds(() => Volatile.Read(ref shown) == 1 + 50_010);
        Assert.Equal(1 + 5_000, store.History.WithStates().ElementAt(99).State.Value);
    }

    [Fact]
    public async Task A_saved_state_is_given_up_and_not_replaced()
    {
        var disk = new Lab.Disk(Lab.SourceOf(1));
        var driver = await OpenAsync(disk);
        WriteAndSettle();
        var saved = _saved;
        driver = await OpenAsync(disk);
        Assert.Equal(1, driver.Replica.Parts.Timeline.SavedCount);

        Edit(driver.Replica);
        WriteAndSettle();

        Assert.Equal((1 + 50 + 50, saved), (driver.Replica.State.Value, _saved));

        void WriteAndSettle()
        {
            driver.Replica.Dispatch(LedgerTable.AddedKind, new Added(5), 0);
            disk.Write(driver.EndTurn(TimeSpan.Zero));
            driver.Stored();
        }
    }

    [Fact]
    public void Peers_do_not_take_the_edited_state_for_a_divergence()
    {
        var lab = new Lab(1);
        var (edited, other) = (lab.Add(1, table: _table), lab.Add(2, table: new LedgerTable { HashesStates = true }));
        edited.Write(5);
        lab.Run(4);
        Edit(edited.Replica);
        edited.Write(1);
        lab.Run(6);

        Assert.Equal((61, 7), (edited.Replica.State.Value, other.Replica.State.Value));
        Assert.Equal(0, edited.Count<DivergenceDetected>() + other.Count<DivergenceDetected>());
    }

    [Fact]
    public void A_cut_is_refused_also_if_it_has_begun()
    {
        var peer = new Lab(1).Add(1, table: _table);
        peer.Write(5);
        var attempt = peer.Replica.CutMaker.TryBegin(Everything, now: 0, written: 0)!;

        Edit(peer.Replica);
        peer.Turn();

        Assert.Contains("Hot Reload", Assert.Throws<CutRefusedException>(attempt.ThrowIfFailed).Message, StringComparison.Ordinal);
        Assert.Throws<CutRefusedException>(peer.CutLog);
        Assert.Null(peer.Replica.Cut);
    }

    ValueTask<ReadOnlyMemory<byte>> ISavedStates.ReadStateAsync(CancellationToken cancellationToken) => new(_saved);

    ValueTask ISavedStates.WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken)
    {
        _saved = state;
        return default;
    }

    private void Edit(Replica<Ledger> replica)
    {
        _factor = 10;
        replica.CodeReloaded();
    }

    private async Task<SynchronousDriver<Ledger>> OpenAsync(Lab.Disk disk)
    {
        var replica = new Replica<Ledger>(_table, Lab.Store, disk.Self, new StoreOptions(), new Random(1));
        await replica.With(new StateSaver<Ledger>(replica, this, default, NullLogger.Instance) { FewestUpdates = 1 }).ResumeAsync(default);
        disk.LoadInto(replica);
        return new SynchronousDriver<Ledger>(replica, () => disk.Batches);
    }
}
