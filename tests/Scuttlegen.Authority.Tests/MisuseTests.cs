using Microsoft.Extensions.Logging;
using Scuttlegen.Tests;
using Scuttlegen.Undo;

namespace Scuttlegen.Authority.Tests.Misuse;

[GossipAction]
public sealed partial record OdometerMoved(int By);

public sealed record Odometer(int Miles = 0);

[GossipStore(typeof(Odometer))]
public sealed partial class OdometerStore
{
    [Reducer]
    public static Odometer Move(Odometer odometer, OdometerMoved action) => new(odometer.Miles + action.By);
}

/// <summary>Calls that succeed, but do not do what their author expects, are logged.</summary>
public sealed class MisuseTests : IDisposable
{
    private const int Many = 3 * SubscriberLoops.LongestChain;

    private readonly LogRecorder _log = new();

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task Subscribing_to_a_disposed_store_is_logged()
    {
        var store = await OpenAsync();
        using var early = store.Subscribe(static _ => { });
        await store.DisposeAsync();
        Assert.Empty(_log.Warnings);

        using var states = store.Subscribe(static odometer => odometer.Miles, static _ => { });
        using var events = store.SubscribeToEvents(static _ => { });
        Assert.Equal(2, _log.Count(LogLevel.Warning, "is never called"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_subscriber_that_triggers_itself_is_logged_once(bool isImmediate)
    {
        await using var store = await OpenAsync();
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var loop = store.Subscribe(
            odometer =>
            {
                if (odometer.Miles < Many) store.Dispatch(new OdometerMoved(1));
                else ended.TrySetResult();
            },
            isImmediate ? Delivery.Immediate : Delivery.Batched);

        store.Dispatch(new OdometerMoved(1));
        await ended.Task.WaitAsync(TestContext.Current.CancellationToken);

        Assert.Equal(1, _log.Count(LogLevel.Warning, "calls it again"));
    }

    [Fact]
    public async Task A_subscriber_may_answer_each_change_and_copy_it_to_another_store()
    {
        await using var store = await OpenAsync();
        await using var copy = await OpenAsync();
        using var answers = store.Subscribe(
            odometer =>
            {
                copy.Dispatch(new OdometerMoved(1));
                if (odometer.Miles > 0) store.Dispatch(new OdometerMoved(-1));
            },
            Delivery.Immediate);

        for (var i = 0; i < Many; i++) store.Dispatch(new OdometerMoved(1));

        Assert.Empty(_log.Warnings);
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public async Task Undo_is_logged_once_if_the_stack_has_never_got_an_action(bool usesStack, int times)
    {
        await using var store = await OpenAsync();
        var stack = new UndoStack<Odometer>(store).For<OdometerMoved>(static (moved, _) => new OdometerMoved(-moved.By));
        stack.Undo();
        if (usesStack) stack.Dispatch(new OdometerMoved(1));
        store.Dispatch(new OdometerMoved(1));

        stack.Undo();
        stack.Undo();

        Assert.Equal(times, _log.Count(LogLevel.Warning, "Call Dispatch of the UndoStack"));
    }

    [Theory]
    [InlineData("Data Source=trips.db", 1)]
    [InlineData("filename=trips.db;Password=secret", 1)]
    [InlineData("year=2027.db", 0)]
    public async Task A_connection_string_as_the_path_is_logged_without_its_values(string path, int times)
    {
        var options = new StoreOptions().UseSqlite(path) with { LoggerFactory = _log };

        await using var unopened = options.StorageFactory(options);

        Assert.Equal(times, _log.Count(LogLevel.Warning, "not a connection string"));
        Assert.Equal(0, _log.Count(LogLevel.Warning, "secret"));
    }

    private ValueTask<OdometerStore> OpenAsync() =>
        OdometerStore.OpenAsync(options => options with { LoggerFactory = _log }, TestContext.Current.CancellationToken);
}
