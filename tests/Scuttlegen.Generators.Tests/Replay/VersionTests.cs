using Scuttlegen.Generators.Tests.Access;
using Scuttlegen.Runtime;
using Scuttlegen.Tests;
using Scuttlegen.Wire;
using Tasks1 = Scuttlegen.Generators.Tests.Fixtures.Tasks1;
using Tasks2 = Scuttlegen.Generators.Tests.Fixtures.Tasks2;
using Tasks3 = Scuttlegen.Generators.Tests.Fixtures.Tasks3;

namespace Scuttlegen.Generators.Tests.Replay;

/// <summary>Each update follows the rules of the version that wrote it, until an owner raises the minimum version.</summary>
public sealed class VersionTests
{
    private static readonly Genesis Genesis = Genesis.Create(AccessNet.Id(1), "home", AccessRole.Writer, new byte[Genesis.NonceSize]);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_new_rule_leaves_the_past_as_it_was()
    {
        var storage = new InMemoryFeedStorage(AccessNet.Id(1));
        Guid id;
        await using (var old = await OpenOld(storage))
        {
            old.Dispatch(new Tasks1.Added(" tea"));
            old.Dispatch(new Tasks1.Moved(" tea", "Done"));
            old.Dispatch(new Tasks1.Moved(" tea", "Doing"));
            id = old.State.Cards[0].Id;
        }

        await using var store = await OpenNew(storage);
        Assert.Equal(" tea: Doing", store.State.Columns);
        Assert.Equal(id, store.State.Cards[0].Id);
        Assert.Equal([1, 1], store.State.Versions);

        store.Dispatch(new Tasks2.Moved(" tea", "Done"));
        Assert.False(store.CanDispatch(new Tasks2.Moved(" tea", "Doing"), out var cause));
        Assert.Equal("TaskStore.IsOpen", cause.DecidedBy);
        store.DispatchUnchecked(new Tasks2.Moved(" tea", "Doing"));
        store.Dispatch(new Tasks2.Added(" milk "));
        Assert.Equal(" tea: Done, milk: To do", store.State.Columns);
        Assert.Equal([1, 1, 2], store.State.Versions);
        Assert.Equal(
            ["task.added", "task.moved", "task.moved", "task.moved", "task.moved", "task.added"],
            store.History.Select(update => update.Kind));
    }

    /// <summary>The new version has a rule against moving a card that is done. It does not bind updates of the old one.</summary>
    [Fact]
    public async Task A_recording_keeps_the_rules_of_the_version_that_wrote_each_update()
    {
        var storage = new InMemoryFeedStorage(AccessNet.Id(1));
        await using (var old = await OpenOld(storage))
        {
            old.Dispatch(new Tasks1.Added("tea"), new Tasks1.Moved("tea", "Done"));
            old.Dispatch(new Tasks1.Moved("tea", "Doing"));
            old.Dispatch(new Tasks1.Moved("tea", "Done"), new Tasks1.Moved("tea", "To do"));
        }

        await using var store = await OpenNew(storage);
        var inspection = ((IInspectableStore)store).Inspect();
        var (_, after, isAsRecorded) = inspection.Replay(inspection.GetHistory().Record(0, 3).Span);
        Assert.True(isAsRecorded);
        Assert.Equal("tea: To do", ((Tasks2.Board)after!).Columns);
    }

    [Fact]
    public async Task Peers_of_two_versions_reduce_the_updates_of_the_old_one_alike()
    {
        var network = new InMemoryNetwork();
        await using var old = await OpenOld(new InMemoryFeedStorage(AccessNet.Id(2)), network);
        await using var store = await OpenNew(new InMemoryFeedStorage(AccessNet.Id(1)), network);
        store.Dispatch(new Tasks2.Added("tea"));
        store.Dispatch(new Tasks2.Moved("tea", "Done"));
        await Eventually.Holds(() => old.State.Columns == "tea: Done");
        Assert.Equal(store.State.Cards[0].Id, old.State.Cards[0].Id);
        old.Dispatch(new Tasks1.Moved("tea", "Doing"));
        await Eventually.Holds(() => store.State.Columns == "tea: Doing");

        // The new rule binds only what the new version writes, and the old version does not know it.
        store.Dispatch(new Tasks2.Moved("tea", "Done"));
        store.DispatchUnchecked(new Tasks2.Moved("tea", "To do"));
        Assert.Equal("tea: Done", store.State.Columns);
        await Eventually.Holds(() => old.State.Columns == "tea: To do");
    }

    [Fact]
    public async Task After_a_raise_of_the_minimum_version_late_updates_of_old_versions_follow_the_new_rules()
    {
        var network = new InMemoryNetwork();
        await using var store = await OpenNew(new InMemoryFeedStorage(AccessNet.Id(1)), network);
        store.Dispatch(new Tasks2.Added("tea"));
        store.Dispatch(new Tasks2.Moved("tea", "Done"));
        store.Dispatch(new MinimumVersionRaised(7));
        Assert.Equal(2, store.State.Access.MinimumVersion);
        Assert.EndsWith(", minimum version 2", store.State.Access.ToString(), StringComparison.Ordinal);
        Assert.False(store.CanDispatch(new MinimumVersionRaised(2)));

        await using var old = await OpenOld(new InMemoryFeedStorage(AccessNet.Id(2)), network);
        await Eventually.Holds(() => old.State.Columns == "tea: Done");
        Assert.Equal(1, old.State.Access.MinimumVersion);
        old.Dispatch(new Tasks1.Moved("tea", "Doing"));
        old.Dispatch(new Tasks1.Added(" milk "));
        await Eventually.Holds(() => store.State.Cards.Count == 2);
        Assert.Equal("tea: Done, milk: To do", store.State.Columns);
        Assert.Equal([2], store.State.Versions);
        var refused = Assert.Single(store.History.Unapplied());
        Assert.Equal(("task.moved", "TaskStore.IsOpen"), (refused.Cause.Kind, refused.Cause.DecidedBy));
    }

    [Fact]
    public async Task A_rule_that_has_not_begun_applies_to_updates_of_later_versions()
    {
        var network = new InMemoryNetwork();
        await using var prepared = await OpenPrepared(new InMemoryFeedStorage(AccessNet.Id(1)), network);
        await using var store = await OpenNew(new InMemoryFeedStorage(AccessNet.Id(2)), network);
        store.Dispatch(new Tasks2.Moved("tea", "Done"));
        store.Dispatch(new Tasks2.Moved("tea", "Doing"));
        await Eventually.Holds(() => prepared.History.Count == 2);
        Assert.Equal("tea: Done #1", prepared.State.Columns);
        prepared.Dispatch(new Tasks3.Moved("tea", "Doing"));
        Assert.Equal("tea: Doing #1", prepared.State.Columns);

        // Nobody can require a later version than the own one.
        prepared.Dispatch(new MinimumVersionRaised(2));
        Assert.Equal(1, prepared.State.Access.MinimumVersion);
    }

    [Fact]
    public async Task Reducers_get_the_action_of_today_and_the_history_shows_the_old_one()
    {
        var storage = new InMemoryFeedStorage(AccessNet.Id(1));
        await using (var old = await OpenOld(storage))
        {
            old.Dispatch(new Tasks1.Moved("tea", "Doing"));
            old.Dispatch(new Tasks1.Moved("", "Done"));
        }

        await using var store = await OpenPrepared(storage);
        Assert.Equal("tea: Doing #1", store.State.Columns);
        store.Dispatch(new Tasks3.Sorted("milk", "Done", 2));
        store.Dispatch(new Tasks3.Placed("bread", "Doing", "first"));
        Assert.Equal("bread: Doing first, milk: Done #2, tea: Doing #1", store.State.Columns);
        Assert.Equal(3, store.State.Actions);
        Assert.Equal(
            [new Tasks3.Moved("tea", "Doing"), null, new Tasks3.Sorted("milk", "Done", 2), new Tasks3.Placed("bread", "Doing", "first")],
            store.History.Select(update => update.Action));
        Assert.Equal(["task.moved", null, "task.sorted", "task.placed"], store.History.Select(update => update.Kind));
        Assert.Equal("TaskStore.HasTitle", Assert.Single(store.History.Unapplied()).Cause.DecidedBy);
    }

    [Fact]
    public async Task Only_owners_raise_the_minimum_version()
    {
        await using var store = await OpenNew(new InMemoryFeedStorage(AccessNet.Id(2)));
        store.DispatchUnchecked(new MinimumVersionRaised(2));
        Assert.Equal(1, store.State.Access.MinimumVersion);
    }

    [Fact]
    public async Task A_store_at_version_1_writes_the_same_bytes_as_before()
    {
        var (old, present) = (new InMemoryFeedStorage(AccessNet.Id(1)), new InMemoryFeedStorage(AccessNet.Id(1)));
        await using (var store = await OpenOld(old)) await store.DispatchAsync(new Tasks1.Added("tea"), Cancel);
        await using (var store = await OpenNew(present)) await store.DispatchAsync(new Tasks2.Added("tea"), Cancel);
        Assert.Equal([0xA0], (await HeaderOf(old))[^1..]);
        Assert.Equal([0xA1, 0x02, 0x41, 0x02], (await HeaderOf(present))[^4..]);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("00", 1)]
    [InlineData("0002", 1)]
    [InlineData("01", 1)]
    [InlineData("02", 2)]
    [InlineData("0100", 256)]
    [InlineData("7FFFFFFF", int.MaxValue)]
    [InlineData("80000000", 1)]
    [InlineData("0100000000", 1)]
    public void Any_value_of_the_extension_is_accepted(string value, int version) =>
        Assert.Equal(version, WriterVersion.Read(Convert.FromHexString(value)));

    private static async Task<byte[]> HeaderOf(InMemoryFeedStorage storage)
    {
        await foreach (var batch in storage.ReadAsync(Cancel)) return batch.Header.ToArray();
        throw new InvalidOperationException("The storage is empty.");
    }

    private static ValueTask<Tasks1.TaskStore> OpenOld(InMemoryFeedStorage storage, InMemoryNetwork? network = null) =>
        Tasks1.TaskStore.OpenAsync(o => Configure(o, storage, network), Cancel);

    private static ValueTask<Tasks2.TaskStore> OpenNew(InMemoryFeedStorage storage, InMemoryNetwork? network = null) =>
        Tasks2.TaskStore.OpenAsync(o => Configure(o, storage, network), Cancel);

    private static ValueTask<Tasks3.TaskStore> OpenPrepared(InMemoryFeedStorage storage, InMemoryNetwork? network = null) =>
        Tasks3.TaskStore.OpenAsync(o => Configure(o, storage, network), Cancel);

    private static StoreOptions Configure(StoreOptions options, InMemoryFeedStorage storage, InMemoryNetwork? network) =>
        (network is null ? options : options.UseTransport(network.Connect()).AllowUnsigned()) with
        {
            Genesis = Genesis,
            StorageFactory = _ => storage,
        };
}
