using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.People;
using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector.Tests;

/// <summary>Names for ids, edits by their meaning, folded key strokes and searches, without a page.</summary>
public sealed class WordTests
{
    // The updates with which each store begins, besides its cards.
    private const int Setup = 4;

    [Fact]
    public async Task Rows_name_things_and_say_what_edits_do_also_for_a_removed_card()
    {
        await using var store = await WallStore.OpenWithAsync(["Paint", "Sweep"]);
        var paint = store.State["Paint"];
        store.Dispatch(wall => new CardMoved(paint, wall["Done"], wall.CardOrder.PrepareMove(0, 1)));
        store.Dispatch(wall => new Described(paint, wall.Cards[paint].Description.PrepareInsert(0, "in blue")));
        store.Dispatch(wall => new DescribedShort(paint, wall.Cards[paint].Description.PrepareReplace(3, 4, "red").ShortFor(default)));
        store.Dispatch(wall => new Described(paint, wall.Cards[paint].Description.PrepareDelete(0, 1)));
        store.Dispatch(new Voted(paint, Season.Winter));
        store.Dispatch(wall => new VoteWithdrawn(paint, wall.Cards[paint].Votes.Observe(wall.People.Keys.Single())));
        store.Dispatch(wall => new CardRemoved(paint, wall.CardOrder.PrepareRemove(1)));
        using var inspector = Inspect(store);

        var rows = (await inspector.AskAsync(new { ask = "updates", first = Setup + 1, count = 20 })).GetProperty("rows");
        string[] expected =
        [
            "Card: Sweep, Column: To do, Title: Sweep, Place: inserts Sweep",
            "Card: Paint, Column: Done, Place: moves an item",
            "Card: Paint, Edit: inserts “in blue”",
            "Card: Paint, Edit: replaces 4 characters with “red”",
            "Card: Paint, Edit: deletes 1 character",
            "Card: Paint, Due: Winter",
            "Card: Paint, Vote: removes Ann",
            "Card: Paint, Place: removes 1 item",
        ];
        Assert.Equal(expected, Texts(rows, "words"));
        Assert.Equal($"Card: {paint}, Column: {store.State["Done"]}, Place: []", rows[1].GetProperty("text").GetString());
        Assert.Equal(["CardOrder: Paint at 0 > Paint at 1", "Cards › Paint › Column: To do > Done"], await ChangesAsync(Setup + 2));
        Assert.Equal(["Cards › Paint › Votes › 0:  > Ann", "Cards › Paint › Due: null > Winter"], await ChangesAsync(Setup + 6));

        async Task<IEnumerable<string>> ChangesAsync(int place) =>
            from change in (await inspector.AskAsync(new { ask = "changes", place })).GetProperty("changes").EnumerateArray()
            let words = change.GetProperty("words")
            select $"{words.FindString("way")}: {words.FindString("before")} > {words.FindString("after")}";
    }

    [Fact]
    public async Task Marks_are_named_in_actions_and_states()
    {
        await using var store = await LetterStore.OpenAsync(cancellationToken: TestContext.Current.CancellationToken);
        store.Edit([new(0, 0, "a b c")], new(0, 1, "bold", "true"), new(2, 1, "bold", "true"), new(5, 1, "block", "h1"));
        store.Edit([], [new(4, 1, "italic", null)]);
        store.Dispatch(new LetterCleaned());
        using var inspector = Inspect(store);

        var rows = (await inspector.AskAsync(new { ask = "updates", first = 0, count = 2 })).GetProperty("rows");
        Assert.Equal(["Edit: inserts “a b c”, Marks: block “h1”, bold ×2", "Edit: no change, Marks: not italic"], Texts(rows, "words"));
        var change = (await inspector.AskAsync(new { ask = "changes", place = 2 })).GetProperty("changes")[0].GetProperty("words");
        Assert.EndsWith("“h1”, bold ×2, erased", change.FindString("after"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_author_has_the_newest_name_in_the_state()
    {
        await using var store = await WallStore.OpenWithAsync([]);
        await store.FlushAsync(TestContext.Current.CancellationToken);
        using var inspector = Inspect(store);
        Assert.Equal(["Ann"], Texts((await inspector.AskAsync(new { ask = "peers" })).GetProperty("feeds"), "person"));
        store.Dispatch(new Introduced("Anna"));
        Assert.Equal(["Anna"], Texts((await inspector.AskAsync(new { ask = "peers" })).GetProperty("feeds"), "person"));
    }

    [Fact]
    public async Task A_wait_of_the_store_is_named()
    {
        await using var store = await WallStore.OpenWithAsync([], o => o.AllowUnsigned().UseTransport(new InMemoryNetwork().Connect()));
        _ = store.Sync.WhenFirstSyncedAsync(TestContext.Current.CancellationToken);
        using var inspector = Inspect(store);
        Assert.True((await inspector.AskAsync(new { ask = "peers" })).GetProperty("waits").TryGetProperty("its first sync", out _));
    }

    [Fact]
    public async Task A_key_has_the_name_of_its_person()
    {
        var owner = PeerId.NewRandom();
        await using var store = await OfficeStore.OpenAsync(
            options => options.UseSigner(_ => new TestSigner(owner)) with
            {
                Genesis = Genesis.Create(owner, "office"),
                StorageFactory = _ => new InMemoryFeedStorage(owner),
            },
            TestContext.Current.CancellationToken);
        store.Dispatch(new PersonSet(new Person(owner, "Cleo", [])));
        await store.FlushAsync(TestContext.Current.CancellationToken);
        using var inspector = Inspect(store);
        Assert.Equal(["Cleo"], Texts((await inspector.AskAsync(new { ask = "peers" })).GetProperty("feeds"), "person"));
    }

    [Fact]
    public async Task Key_strokes_fold_until_another_card_a_pause_or_a_paste_and_the_last_run_grows()
    {
        var clock = new FakeTimeProvider();
        await using var store = await WallStore.OpenWithAsync(["Paint", "Sweep"], options => options with { TimeProvider = clock });
        using var inspector = Inspect(store);
        store.Type("Paint", "blie\b\bue");
        store.Type("Sweep", "all");
        clock.Advance(TimeSpan.FromSeconds(6));
        store.Type("Sweep", "\b\b#");
        store.Dispatch(wall => new Described(wall["Sweep"], wall.Cards[wall["Sweep"]].Description.PrepareInsert(0, new string('x', 17))));
        store.Type("Sweep", "on");
        await RowsAsync();
        store.Type("Sweep", "ce");

        var rows = await RowsAsync();
        string[] expected =
        [
            "Card: Paint, Edit: inserts “blue”",
            "Card: Sweep, Edit: inserts “all”",
            "Card: Sweep, Edit: replaces 2 characters with “#”",
            $"Card: Sweep, Edit: inserts “{new string('x', 17)}”",
            "Card: Sweep, Edit: inserts “once”",
        ];
        Assert.Equal(expected, Texts(rows, "words"));
        Assert.Equal((Setup + 2, Setup + 9), (rows[0].GetProperty("from").GetInt32(), rows[0].GetProperty("place").GetInt32()));

        // The refused key stroke is in the middle of its run.
        store.Type("Sweep", "#s");
        Assert.Equal([null, null, "Guard", null, "Guard"], Texts(await RowsAsync(), "reason"));

        async Task<JsonElement> RowsAsync() =>
            (await inspector.AskAsync(new { ask = "updates", fold = "on", first = Setup + 2, count = 20 })).GetProperty("rows");
    }

    [Fact]
    public async Task A_search_of_a_long_log_takes_several_answers_and_finds_a_typed_word()
    {
        await using var store = await WallStore.OpenWithAsync(["Paint", "Sweep"], o => o with { TimeProvider = new FakeTimeProvider() });
        for (var count = 0; count < 1100; count++) store.Dispatch(new Voted(store.State["Sweep"], Season.Spring));
        store.Type("Paint", "Ochre");
        var slow = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromSeconds(1) };
        using var inspector = new StoreInspector((IInspectableStore)store, slow);
        foreach (var search in new[] { "ann OCHRE paint", $"{store.State["Paint"]} Described" })
        {
            var question = new { ask = "updates", fold = "on", search };
            Assert.Equal(500, (await inspector.AskAsync(question)).GetProperty("searched").GetInt32());
            Assert.Equal(1000, (await inspector.AskAsync(question)).GetProperty("searched").GetInt32());
            var answer = await inspector.AskAsync(question);
            Assert.Equal((1, false), (answer.GetProperty("matches").GetInt32(), answer.TryGetProperty("searched", out _)));
        }
    }

    [Fact]
    public async Task A_search_of_the_state_finds_texts_and_named_ids_and_stops_after_50()
    {
        await using var store = await WallStore.OpenWithAsync([.. Enumerable.Range(0, 60).Select(static number => $"Card {number}")]);
        var card = store.State["Card 7"];
        store.Dispatch(wall => new Described(card, wall.Cards[card].Description.PrepareInsert(0, $"{new string('x', 500)} Ochre")));
        store.Dispatch(wall => new CardMoved(card, wall["Done"], wall.CardOrder.PrepareMove(0, 0)));
        using var inspector = Inspect(store);

        var hits = (await FindAsync("ochre")).GetProperty("hits");
        Assert.Equal(["Cards › Card 7 › Description"], Texts(hits, "way"));
        Assert.Equal([$"…{new string('x', 19)} Ochre"], Texts(hits, "text"));
        Assert.Equal(["Cards › Card 7 › Column"], Texts((await FindAsync("cards done")).GetProperty("hits"), "way"));
        var many = await FindAsync("to do");
        Assert.Equal((50, false), (many.GetProperty("hits").GetArrayLength(), many.GetProperty("complete").GetBoolean()));

        Task<JsonElement> FindAsync(string search) => inspector.AskAsync(new { ask = "find", place = int.MaxValue, search });
    }

    [Fact]
    public async Task Only_a_later_update_without_effect_on_the_same_thing_has_lost()
    {
        await using var store = await TripStore.OpenAsync(cancellationToken: TestContext.Current.CancellationToken);
        IGossipAction[] actions = [new ItemAdded(1, "Tent"), new ItemTaken(1, "Ann"), new ItemTaken(2, "Ben"), new ItemTaken(1, "Ben")];
        foreach (var action in actions) store.DispatchUnchecked([action]);
        using var inspector = Inspect(store);
        var outcome = await inspector.AskAsync(new { ask = "outcome", place = 1, until = 3, path = (string[])["Items", "01", "Taker"] });
        Assert.Equal([3], outcome.GetProperty("lost").Deserialize<int[]>()!);
        var rows = (await inspector.AskAsync(new { ask = "updates", first = 2, count = 2 })).GetProperty("rows");
        Assert.Equal(["Number: 2, By: Ben", "Number: Tent (1), By: Ben"], Texts(rows, "words"));
    }

    /// <summary>Prints the time of the answers for 5,000 cards and 100,000 key strokes.</summary>
    [Fact, Trait("Run", "ByHand")]
    public async Task Time_a_large_store()
    {
        await using var store = await WallStore.OpenWithAsync(
            [.. Enumerable.Range(0, 5000).Select(static number => $"Card {number}")], o => o with { MaxPendingBytes = 1 << 28 });
        for (var card = 0; card < 5000; card++) store.Type($"Card {card}", "twenty keys in a row");
        await store.FlushAsync(TestContext.Current.CancellationToken);
        using var inspector = Inspect(store);
        await TimeAsync("first names", new { ask = "peers" });
        await TimeAsync("fold all", new { ask = "updates", fold = "on" });
        await TimeAsync("100 folded rows", new { ask = "updates", fold = "on", first = 7000, count = 100 });
        for (var round = 0; round < 3; round++)
        {
            store.Type("Card 1", "!");
            await TimeAsync("names after a key", new { ask = "peers" });
            await TimeAsync("fold after a key", new { ask = "updates", fold = "on" });
            await TimeAsync("state", new { ask = "state", place = int.MaxValue });
            await TimeAsync("changes", new { ask = "changes", place = int.MaxValue });
        }

        await TimeAsync("search updates", new { ask = "updates", fold = "on", search = "4999" });
        await TimeAsync("search state", new { ask = "find", place = int.MaxValue, search = "4999" });

        async Task TimeAsync(string name, object question)
        {
            var started = Environment.CpuUsage.TotalTime;
            await inspector.AskAsync(question);
            var time = Environment.CpuUsage.TotalTime - started;
            TestContext.Current.TestOutputHelper!.WriteLine($"{name}: {time.TotalMilliseconds:F0} ms of processor time");
        }
    }

    private static StoreInspector Inspect(IGossipStore store) => new((IInspectableStore)store, new FakeTimeProvider());

    private static IEnumerable<string?> Texts(JsonElement items, string name) =>
        items.EnumerateArray().Select(item => item.FindString(name));
}

public sealed record Office(AccessControl Access)
{
    public static Office Initial { get; } = new(AccessControl.Initial);
}

[GossipStore(typeof(Office))]
public sealed partial class OfficeStore;
