using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Hosting;
using Scuttlegen.People;
using Scuttlegen.Rooms;
using Scuttlegen.Tables;

namespace Scuttlegen.Simulation.Host.Decisions;

[Row("label")]
public sealed partial record Label(int Id, string Text, bool IsElsewhere);

[GossipAction]
public sealed partial record Labelled(Label Label, bool IsSaved);

public sealed record Shelf(AccessControl Access, [Mirrored, EditedBy(AccessRole.Writer)] Table<int, Label> Labels)
{
    public static Shelf Initial { get; } = new(AccessControl.Initial, []);
}

[GossipStore(typeof(Shelf), Name = "shelf", StateVersion = 1, HasAuthority = true)]
public sealed partial class ShelfStore
{
    [Reducer]
    public static Shelf Write(Shelf shelf, Labelled action) => shelf with { Labels = shelf.Labels.Set(action.Label) };
}

/// <summary>
/// A handler trims texts and saves rows that the mirror leaves out, while the host crashes, cuts its log, and is restored as the guide
/// says. Nothing is lost, so nothing may be reported. An edit that the handler ignores must be reported. No patch of a backlog may
/// reach its handler after an earlier one has moved its row.
/// </summary>
internal sealed class ReportScenario(World world, SimulatedProcess clock, HostDisk disk)
{
    private const int Steps = 16;
    private const string Room = "east";

    private readonly Ledger _ledger = new(world) { KnowsRestores = true };
    private readonly List<Task> _sessions = [];
    private SimulatedDevice<ShelfStore> _device = null!;
    private SimulatedHost? _host;
    private RoomHost<Shelf> _rooms = null!;
    private HostDisk _disk = disk;
    private bool _hasCut, _hasPatchedMovedRow;

    public static async Task RunAsync(World world)
    {
        using var clock = new SimulatedProcess(world, HostDisk.Owner);
        using var disk = await HostDisk.CreateAsync(clock, [Room]);
        await new ReportScenario(world, clock, disk).PlayAsync();
    }

    private async Task PlayAsync()
    {
        _device = new(world, "ann", () => _host, _sessions.Add, ShelfStore.OpenAsync, static _ => []);
        await _device.StartAsync();
        await RestartAsync();
        await EditAsync();
        await SettleAsync();
        using var backup = await _disk.BackUpAsync();
        Func<Task>[] steps = [EditAsync, EditAsync, EditAsync, EditAsync, SendBacklogAsync, MoveAsync, RestartAsync, CutAsync];
        foreach (var step in world.Random.GetItems(steps, Steps))
        {
            await step();
            await clock.WaitAsync(world.UpTo(40) / 10.0);
        }

        await SettleAsync();
        Assert.Empty(await _host!.ListStuckAsync());

        if (_hasCut) world.See("a returned cut");
        _disk = backup;
        await RestartAsync();
        await clock.WaitAsync(30);
        await _rooms.ResumeAsync();
        await EditAsync();
        await SettleAsync();
        Assert.Empty(await _host.ListStuckAsync());

        world.See("an unsaved edit");
        (await _device.OpenAsync(Room)).Dispatch(new Labelled(new Label(1, "lost", IsElsewhere: false), IsSaved: false));
        await SettleAsync();
        Assert.Contains("has not saved it", Assert.Single(await _host.ListStuckAsync()).Problem, StringComparison.Ordinal);
        await Task.WhenAll(_sessions.Where(static session => session.IsFaulted));
    }

    private async Task EditAsync()
    {
        var store = await _device.OpenAsync(Room);
        var label = new Label(world.Random.Next(3), world.Any(["tea", "tea ", " tea", "rum "]), IsElsewhere: world.Chance(0.3));
        var shown = store.State.Labels.Find(label.Id);
        if (shown != label && shown == Normalize(label)) world.See("a normalized edit");
        if (shown is null && label.IsElsewhere) world.See("a row outside of the query");
        store.Dispatch(new Labelled(label, IsSaved: true));
    }

    private async Task SendBacklogAsync()
    {
        var labels = Enumerable.Range(10, 6).Select(static id => new Label(id, "new", IsElsewhere: false)).ToArray();
        await SettleAsync();
        foreach (var label in labels) _ledger.Content = _ledger.Content with { Labels = _ledger.Content.Labels.Set(label) };
        await _rooms.RefreshAsync();
        await SettleAsync();
        var store = await _device.OpenAsync(Room);
        var others = world.Chance(0.5) ? OccupySlotsAsync() : Task.CompletedTask;
        foreach (var label in world.Random.GetItems(labels, 12))
            store.Dispatch(label.PreparePatch(label with { Text = world.Any(["tea ", "rum", "gin", "move"]) }));
        await others;
        await SettleAsync();
        Assert.False(_hasPatchedMovedRow);
        Assert.Equal(ReadLabels(), store.State.Labels.ToArray());
    }

    private async Task OccupySlotsAsync()
    {
        world.See("a refresh behind the queries of other rooms");
        var slots = _rooms.Parts.Mirrors!.Slots;
        var taken = 0;
        while (slots.TryTake()) taken++;
        await clock.WaitAsync(world.UpTo(10));
        for (; taken > 0; taken--) slots.Release();
    }

    /// <summary>One text also moves the next row out of the query.</summary>
    private Task<Outcome> PatchAsync(string room, DecisionCall<Shelf> call) => Ledger.ChangeLabelsAsync(call, labels =>
    {
        var (key, patch) = (RowPatched<int, Label>)call.Update.Action!;
        var label = Normalize(patch.ApplyTo(labels[key]));
        _hasPatchedMovedRow |= label.IsElsewhere;
        if (label.Text != "move") return labels.Set(label);
        return labels.Set(label).Set(new Label(key + 1, "moved", IsElsewhere: true));
    });

    private Label[] ReadLabels() => [.. _ledger.Content.Labels.Where(static label => !label.IsElsewhere)];

    /// <summary>The office moves a row into the query or out of it.</summary>
    private Task MoveAsync()
    {
        var label = new Label(world.Random.Next(3), "tea", IsElsewhere: world.Chance(0.5));
        _ledger.Content = _ledger.Content with { Labels = _ledger.Content.Labels.Set(label) };
        return world.Unawaited(_rooms.RefreshAsync());
    }

    private async Task CutAsync()
    {
        await SettleAsync();
        _hasCut |= await _rooms.CutAsync(Room, new() { OlderThan = TimeSpan.Zero }) is not null;
    }

    private async Task SettleAsync()
    {
        await (await _device.OpenAsync(Room)).Sync.WhenUpToDateAsync();
        await clock.WaitAsync(15);
    }

    private static Label Normalize(Label label) => label with { Text = label.Text.Trim() };

    private static Task<Outcome> SaveAsync(string room, DecisionCall<Shelf> call) => call.Update.Action is Labelled(var label, true)
        ? Ledger.ChangeLabelsAsync(call, labels => labels.Set(Normalize(label)))
        : Task.FromResult(new Outcome(IsAccepted: true, [], Reason: null));

    private async Task RestartAsync()
    {
        _host?.Process.Kill();
        _host = null;
        _device.Disconnect();
        var process = new SimulatedProcess(world, HostDisk.Owner);
        var services = new ServiceCollection().AddSingleton<TimeProvider>(process).AddSingleton<ILoggerFactory>(process);
        var settings = services.AddKeyedSingleton(_ledger, _ledger.OpenIn(process))
            .AddRooms<ShelfStore, Shelf>(ShelfStore.OpenAsync, process.Configure)
            .Authorize(static (_, _, _) => Task.FromResult<RoomAccess?>(new RoomAccess(AccessRole.Writer, "A rep")))
            .Configure(static options => options with { Checkpoints = true })
            .Settings;
        var database = _disk.OpenIn(process);
        settings.OpenDatabase = _ => Task.FromResult(database);
        settings.Duties.Mirrors.Add(new Mirror<Shelf, int, Label>(static shelf => shelf.Labels, (_, _, _) => Task.FromResult(ReadLabels()))
        {
            Check = new EditCheck<Shelf, int, Label>(static shelf => shelf.Labels, (_, _, _, _) =>
            {
                world.See("a shared refresh");
                return Task.FromResult(ReadLabels());
            }),
        });
        settings.Duties.DecisionDatabase = _ledger;
        settings.Duties.Decisions.Add((typeof(Labelled), SaveAsync));
        settings.Duties.Decisions.Add((typeof(RowPatched<int, Label>), PatchAsync));
        var provider = services.BuildServiceProvider();
        _host = await SimulatedHost.StartAsync<Shelf>(process, provider);
        _rooms = provider.GetRequiredService<RoomHost<Shelf>>();
    }
}
