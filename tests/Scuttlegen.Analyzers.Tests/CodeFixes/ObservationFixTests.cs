using System.Globalization;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>Peer 1 writes while it is offline, and peer 0 takes back what it sees. After the fix, the unseen write survives.</summary>
public sealed class ObservationFixTests
{
    private const string Rule = RuleIds.ObservedFromState;
    private const string Shop = """
        public sealed record Cart(ORSet<string> Items) { public static Cart Initial => new(ORSet<string>.Empty); }
        public sealed record Shop(Cart Cart);
        [GossipAction] public sealed partial record Added(string Item);

        /// <summary>A removal.</summary>
        [GossipAction("shop.removed")]
        public sealed partial record Removed(string Item, string By = "nobody");

        [GossipStore(typeof(Shop))]
        public sealed partial class Shops
        {
            [Reducer] public static Cart Add(Cart cart, Added action, ReplayContext c) => new(cart.Items.Add(action.Item, c));

            [Reducer]
            public static Cart Remove(Cart cart, Removed action) => cart with { Items = cart.Items.Remove(action.Item) };

            [Guard]
            public static bool MayRemove(Shop shop, Removed action) => action.By != "guest";
        }
        """;

    [Theory]
    [InlineData("ORSet<string>", "Add(a.Text, c)", "Remove(a.Text)", "Count", "1")]
    [InlineData("ORSet<string>", "Add(a.Text, c)", "Remove(s.M.Observe(a.Text), c)", "Count", "1")]
    [InlineData("RWSet<string>", "Remove(a.Text, c)", "Add(a.Text, Dot.From(c))", "Count", "0")]
    [InlineData("ORMultiMap<int, string>", "Add(1, a.Text, c)", "Remove(1, a.Text, c)", "Count", "1")]
    [InlineData("ORMap<int, EWFlag>", "Update(1, flag => flag.Enable(c))", "Remove(1)", "Count", "1")]
    [InlineData("ORMap<int, ORSet<string>>", "Update(1, v => v.Add(a.Text, c))", "Update(1, v => v.Remove(a.Text))", "Count", "1")]
    [InlineData("PNCounterMap<string>", "Increment(a.Text, c)", "Remove(a.Text)", "Count", "1")]
    [InlineData("EWFlag", "Enable(c)", "Disable()", "IsEnabled", "True")]
    [InlineData("DWFlag", "Disable(c)", "Enable(c)", "IsEnabled", "False")]
    [InlineData("ResettableCounter", "Increment(c)", "Reset(c)", "Value", "1")]
    [InlineData("MVRegister<string>", "Set(a.Text, MVRegister<string>.Empty.Observe(), c)", "Set(\"b\", c)", "Count", "2")]
    [InlineData("ReplicatedList<string>", "Apply(ReplicatedList<string>.Empty.PrepareInsert(0, a.Text), c)",
        "Remove(0, s.M.Count)", "Count", "1")]
    [InlineData("ReplicatedText", "Apply(ReplicatedText.Empty.PrepareInsert(0, a.Text), c)",
        "Replace(0, s.M.Length, \"b\", c)", "Length", "2")]
    public async Task After_either_offer_an_unseen_write_survives(string type, string write, string takeBack, string read, string right)
    {
        var context = takeBack.Contains("c)", StringComparison.Ordinal) ? ", ReplayContext c" : "";
        foreach (var offer in (int[])[0, 1])
        {
            var application = CrdtProgram.Of(
                $$"""
                sealed record S({{type}} M);
                [GossipAction] sealed partial record Wrote(string Text);
                [GossipAction] sealed partial record TookBack(string Text);
                [GossipStore(typeof(S), OrdersByClock = true)] sealed partial class Ss
                {
                    [Reducer] public static S On(S s, Wrote a, ReplayContext c) => s with { M = s.M.{{write}} };
                    [Reducer] public static S On(S s, TookBack a{{context}}) => s with { M = s.M.{{takeBack}} };
                }
                """,
                $$"""
                var network = new SimulatedNetwork<Ss, S>(2);
                network.Dispatch(0, new Wrote("a"));
                network.Settle();
                network.Disconnect(1);
                network.Dispatch(1, new Wrote("a"));
                network.Run(TimeSpan.FromSeconds(1));
                network.Dispatch(0, new TookBack("a"));
                network.Connect(1);
                network.Settle();
                return await Task.FromResult(network[0].M.{{read}}.ToString());
                """);
            if (offer == 0)
                Assert.NotEqual(right, await application.RunAsync());
            await ApplyAsync(application, offer);
            await application.AssertCleanAsync();
            Assert.Equal(right, await application.RunAsync());
        }
    }

    [Fact]
    public async Task The_new_action_has_its_own_kind_and_the_guards_of_the_old_one()
    {
        var application = CrdtProgram.Of(Shop, """
            await using var store = await Shops.OpenAsync();
            var state = store.Dispatch(new Added("tea"));
            try { store.Dispatch(new Removed("tea", "guest")); return "not refused"; }
            catch (ActionRefusedException) { }
            await store.DispatchAsync(shop => new Removed(By: "ann", Item: "milk"));
            return $"{store.State.Cart.Items} {store.CanDispatch(new Removed("tea"))}";
            """);
        await ApplyAsync(application, offer: 0);

        var (types, run) = (await application.ReadAsync(CrdtProgram.File), await application.ReadAsync("Run.cs"));
        Assert.Contains(
            """
            public sealed partial record Removed(string Item, string By = "nobody");

            [GossipAction("shop.removed.v2")]
            public sealed partial record RemovedV2(ORSet<string>.Removal Removal, string By = "nobody");

            """,
            types,
            StringComparison.Ordinal);
        Assert.Contains(
            """
                [SuppressMessage("Scuttlegen", "SCUT4010", Justification = "Stored updates must replay as they did.")]
                [Reducer]
                public static Cart Remove(Cart cart, Removed action) => cart with { Items = cart.Items.Remove(action.Item) };

                [Reducer]
                public static Cart RemoveV2(Cart cart, RemovedV2 action) => cart with { Items = cart.Items.Remove(action.Removal) };

            """,
            types,
            StringComparison.Ordinal);
        Assert.Contains("current => new RemovedV2(current.Cart.Items.Observe(\"tea\"), \"guest\")", run, StringComparison.Ordinal);
        Assert.Contains("shop => new RemovedV2(Removal: shop.Cart.Items.Observe(\"milk\"), By: \"ann\")", run, StringComparison.Ordinal);
        Assert.Equal("[tea] True", await application.RunAsync());
    }

    [Fact]
    public async Task The_new_action_has_its_own_kind_if_the_attribute_has_an_alias()
    {
        var application = CrdtProgram.Of(
            "using Act = Scuttlegen.GossipActionAttribute; " + Shop.Replace("[GossipAction(", "[Act(", StringComparison.Ordinal));
        await ApplyAsync(application, offer: 0);
        Assert.Contains("[Act(\"shop.removed.v2\")]", await application.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task An_action_may_have_a_short_alias(int offer)
    {
        var application = CrdtProgram.Of(
            $"using Off = Removed; {Shop} static class Uses {{ public static void Go(Shops store) => store.Dispatch(new Off(\"tea\")); }}",
            """
            await using var store = await Shops.OpenAsync();
            store.Dispatch(new Added("tea"));
            Uses.Go(store);
            return store.State.Cart.Items.ToString();
            """);
        await ApplyAsync(application, offer);
        Assert.Equal("[]", await application.RunAsync());
    }

    [Fact]
    public async Task A_log_of_the_old_action_replays_as_it_did()
    {
        var application = CrdtProgram.Of(Shop, """
            var network = new SimulatedNetwork<Shops, Shop>(1);
            network.Dispatch(0, new Added("tea"));
            network.Dispatch(0, new Added("milk"));
            network.Dispatch(0, network.Read(0, "shop.removed", "826374656160"));
            return await Task.FromResult(network[0].Cart.Items.ToString());
            """);
        await ApplyAsync(application, offer: 0);
        Assert.Equal("[milk]", await application.RunAsync());
    }

    [Fact]
    public async Task Another_project_and_a_test_of_the_reducer_are_changed_too()
    {
        var application = CrdtProgram.Of(Shop);
        application.AddDependentProject("""
            static class Other
            {
                static void Remove(Shops store, string item) => store.Dispatch(new Removed(item.Trim()));
                static Cart Test(Cart cart) => Shops.Remove(cart, new("tea"));
            }
            """);
        await ApplyAsync(application, offer: 1);

        var other = await application.ReadDependentAsync();
        Assert.Contains("store.Dispatch(state => new Removed(state.Cart.Items.Observe(item.Trim())));", other, StringComparison.Ordinal);
        Assert.Contains("Shops.Remove(cart, new Removed(cart.Items.Observe(\"tea\")));", other, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("static Removed Make() => new(\"tea\");", 0)]
    [InlineData("static void Both(Shops store) => store.Dispatch(new Added(\"tea\"), new Removed(\"tea\"));", 0)]
    [InlineData("static async Task Late(Shops store, Task<string> item) => store.Dispatch(new Removed(await item));", 0)]
    [InlineData("static void Next(Shops store, System.Collections.Generic.Queue<string> all) "
        + "=> store.Dispatch(new Removed(all.Dequeue(), all.Dequeue()));", 0)]
    [InlineData("\n#if !DEBUG\n[Guard] public static bool May(Shop shop, Removed action) => false;\n#endif\n", 1)]
    [InlineData("static bool IsRemoval(object action) => action is Removed;", 1)]
    public async Task No_offer_leaves_a_use_behind(string member, int offers)
    {
        var application = CrdtProgram.Of($"{Shop} static class Uses {{ {member} }}");
        var found = await application.OffersAsync(Rule);
        Assert.Equal(offers, found.Count);
        Assert.DoesNotContain(found, static offer => offer.Title.Contains("RemovedV2", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("id", 2)]
    [InlineData("item", 0)]
    public async Task A_lambda_of_the_reducer_captures_no_variable_of_the_caller(string variable, int offers)
    {
        var application = CrdtProgram.Of(
            UnguardedShopThatRemoves("cart.Items.First(item => item == action.Item)")
            + $"static class Uses {{ static void Go(Shops store, string {variable}) => store.Dispatch(new Removed({variable})); }}");
        Assert.Equal(offers, (await application.OffersAsync(Rule)).Count);
    }

    [Theory]
    [InlineData("Dispatch", 2)]
    [InlineData("TryDispatchAsync", 0)]
    public async Task A_call_that_returns_a_refusal_gets_no_observation_that_throws(string call, int offers)
    {
        var application = CrdtProgram.Of(
            UnguardedShopThatRemoves("action.Item.Substring(1)")
            + $"static class Uses {{ static object Go(Shops store) => store.{call}(new Removed(\"\")); }}");
        Assert.Equal(offers, (await application.OffersAsync(Rule)).Count);
    }

    [Fact]
    public async Task The_message_names_the_type_and_the_calls()
    {
        var found = Assert.Single(await CrdtProgram.Of(Shop).FindAsync(), static one => one.Id == Rule);
        Assert.Contains(
            "a member of type 'ORSet<string>.Removal', fill it with 'Observe(element)' in 'Dispatch(state => …)', and pass it to 'Remove'",
            found.GetMessage(CultureInfo.InvariantCulture),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_with_an_attribute_stays()
    {
        const string Member = "[property: System.ComponentModel.DataAnnotations.Required] string Item";
        var application = CrdtProgram.Of(Shop.Replace("Removed(string Item", $"Removed({Member}", StringComparison.Ordinal));
        await ApplyAsync(application, offer: 1);
        Assert.Contains($"Removed({Member}, ORSet", await application.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Change")]
    [InlineData("Update")]
    public async Task The_fix_adds_no_import_that_could_capture_a_method_of_the_user(string name)
    {
        var application = CrdtProgram.Of($$"""
            using Helpers;
            using System.Collections.Generic;
            [GossipAction] sealed partial record Cleared;
            static class Rules
            {
                [Reducer] public static DWFlag On(DWFlag flag, Cleared a, ReplayContext c) => flag.Enable(Dot.From(c));
                public static object Own(ImmutableList<int> all) => all.{{name}}(one => one < 0, _ => 0);
            }
            namespace Helpers
            {
                static class Lists
                {
                    public static object {{name}}<T>(this IEnumerable<T> items, Func<T, bool> match, Func<T, T> change) => items;
                }
            }
            """);
        await ApplyAsync(application, offer: 0);
        Assert.DoesNotContain("Scuttlegen.Extensions", await application.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
    }

    private static string UnguardedShopThatRemoves(string item) => Shop
        .Replace("Remove(action.Item)", $"Remove({item})", StringComparison.Ordinal)
        .Replace("[Guard]", "", StringComparison.Ordinal)
        .Replace("Removed action) => action.By", "string by) => by", StringComparison.Ordinal);

    private static async Task ApplyAsync(Application application, int offer)
    {
        var offers = await application.OffersAsync(Rule);
        Assert.Equal(2, offers.Count);
        await application.FixAsync(Rule, offers[offer].Title);
    }
}
