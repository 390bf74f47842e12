using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class AsyncSubscriberTests
{
    private const string Store = """
        [GossipAction] public sealed partial record Set(int Value);
        public sealed record Tally(int Value = 0);
        [GossipStore(typeof(Tally))]
        public sealed partial class Tallies { [Reducer] public static Tally On(Tally s, Set a) => new(a.Value); }

        """;

    [Theory]
    [InlineData("async tally => await Show(tally)", "")]
    [InlineData("tally => Show(tally)", "")]
    [InlineData("Start", "async void Start(Tally tally) => await Show(tally);")]
    public Task After_the_fix_the_subscriber_ends_with_the_newest_state(string subscriber, string more) =>
        CrdtProgram.Of(Store, WithSlowFirstCall(subscriber, more)).AssertFixGivesAsync(RuleIds.AsyncSubscriber, "13");

    [Fact]
    public async Task The_loop_that_the_message_names_keeps_the_order()
    {
        var program = CrdtProgram.Of(Store, WithSlowFirstCall("tally => channel.Writer.TryWrite(tally)", """
            var channel = System.Threading.Channels.Channel.CreateUnbounded<Tally>();
            _ = Task.Run(async () => { await foreach (var tally in channel.Reader.ReadAllAsync()) await Show(tally); });
            """));
        await program.AssertCleanAsync();
        Assert.Equal("123", await program.RunAsync());
    }

    [Fact]
    public async Task The_fix_skips_no_events_and_works_in_top_level_statements()
    {
        var program = CrdtProgram.Of("var s = await Tallies.OpenAsync();\ns.SubscribeToEvents(async e => await Task.Yield());\n" + Store);
        await program.FixAllAsync(RuleIds.AsyncSubscriber);
        Assert.Contains("onlyNewest: false", await program.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
    }

    [Fact]
    public Task Only_subscribers_whose_work_can_overlap_are_reported() => CrdtProgram.ReportsAtMarksAsync(
        Store + """
        abstract class Page(Tallies store, Scuttlegen.Undo.UndoStack<Tally> undo, System.Threading.SemaphoreSlim gate)
        {
            protected abstract Task InvokeAsync(Action work);
            protected abstract Task InvokeAsync(Func<Task> work);
            protected abstract void StateHasChanged();
            protected abstract Task Save();
            async void Start() => await Save();
            void Open()
            {
                store.Subscribe(async _ => await InvokeAsync(StateHasChanged));
                store.Subscribe(s => _ = InvokeAsync(StateHasChanged));
                store.Subscribe(async _ => { await gate.WaitAsync(); await Save(); gate.Release(); });
                store.Subscribe(async _ => { await Save(); await InvokeAsync(StateHasChanged); }); // SCUT0045
                store.Subscribe(async _ => await InvokeAsync(Save)); // SCUT0045
                store.Subscribe(s => s.Value, value => _ = Save()); // SCUT0045
                store.Subscribe(_ => Start()); // SCUT0045
                undo?.Subscribe(Start); // SCUT0045
            }
        }
        """,
        RuleIds.AsyncSubscriber);

    private static string WithSlowFirstCall(string subscriber, string more) => $$"""
        await using var store = await Tallies.OpenAsync();
        var shown = "";
        TaskCompletionSource slow = new(), done = new();
        async Task Show(Tally tally)
        {
            if (tally.Value == 1) await slow.Task;
            shown += tally.Value;
            if (shown.Contains('1') && shown.Contains('3')) done.SetResult();
        }
        {{more}}
        using var view = store.Subscribe({{subscriber}}, Delivery.Immediate);
        for (var value = 1; value <= 3; value++) store.Dispatch(new Set(value));
        slow.SetResult();
        await done.Task;
        return shown;
        """;
}
