using Microsoft.CodeAnalysis;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Moving;

/// <summary>One feature moves to a store. Pages, effects and the other feature stay with Fluxor.</summary>
public sealed class BridgeTests
{
    private static readonly MetadataReference[] Libraries =
    [
        .. new[] { typeof(Fluxor.IStore), typeof(IServiceCollection), typeof(ServiceProvider) }
            .Select(type => MetadataReference.CreateFromFile(type.Assembly.Location)),
    ];

    [Theory]
    [InlineData("GroceryState")]
    [InlineData("PantryState")]
    public async Task An_unchanged_page_shows_what_another_peer_dispatches(string state)
    {
        var application = await MoveAsync(state, "GroceryState Groceries");
        Assert.DoesNotContain(await application.FindAsync(), found => found.Severity >= DiagnosticSeverity.Warning);

        // The effect has seen the new state, and has run only for Ann.
        Assert.Equal("1 to buy for at most 1; 1 to buy for at most 50", await application.RunAsync("Try", "Run"));
    }

    [Fact]
    public async Task A_reducer_of_Fluxor_may_not_change_a_slice()
    {
        var application = await MoveAsync("PantryState", "GroceryState Groceries, BudgetState Budget");
        await application.FixAllAsync("SCUT0009");
        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => application.RunAsync("Try", "Run"));
        Assert.Contains("has changed Pantry.BudgetState for Pantry.LimitSet", failure.Message);
    }

    [Fact]
    public async Task A_store_that_is_replaced_is_followed()
    {
        var application = await MoveAsync("GroceryState", "");
        application.Add("SignIn.cs", """
            using System;
            using System.Threading;
            using System.Threading.Tasks;
            using Fluxor;
            using Microsoft.Extensions.DependencyInjection;
            using Pantry;
            using Scuttlegen;

            public sealed class SignIn : IStoreOpener<PantryStore>
            {
                private PantryStore _store = null!;
                public event EventHandler? StoreChanged;
                public Task<PantryStore> OpenAsync(IProgress<double>? progress, CancellationToken cancellation) => Task.FromResult(_store);

                public static async Task<string> Run()
                {
                    await using var ann = await PantryStore.OpenAsync();
                    await using var bob = await PantryStore.OpenAsync();
                    ann.Dispatch(new GroceryAdded(Guid.NewGuid(), "milk"));
                    var signIn = new SignIn { _store = ann };
                    await using var services = Try.Start(new()).AddSingleton<IStoreOpener<PantryStore>>(signIn).BuildServiceProvider();
                    await services.GetRequiredService<IStore>().InitializeAsync();
                    var page = services.GetRequiredService<ShoppingPage>();
                    var before = page.Title[0];

                    signIn._store = bob;
                    signIn.StoreChanged!(signIn, EventArgs.Empty);
                    var after = page.Title[0];
                    page.Add("tea");
                    return $"{before} {after} {bob.State.Items[0].Name}";
                }
            }
            """);
        Assert.Equal("1 0 tea", await application.RunAsync("SignIn", "Run"));
    }

    [Fact]
    public async Task Actions_of_one_name_and_a_feature_with_a_service_are_converted()
    {
        const string source = """
            using Fluxor;
            namespace Shop.Items.Actions { public record Saved; }
            namespace Shop.Stores.Actions { public record Saved; }
            public record Editor(int Year, float Price, int Rows);
            public record Items(Editor Editor);
            public record Broken(System.Uri Address);
            public record All(Items Items, Broken Broken);
            [Scuttlegen.GossipStore(typeof(All))] public sealed partial class AllStore;
            public class ItemFeature(System.TimeProvider clock) : Feature<Items>
            {
                public const float Price = 1;
                private const int Rows = 20;
                public override string GetName() => "Items";
                protected override Items GetInitialState() => new(new Editor(Year: clock.GetUtcNow().Year, Price, Rows));
                [ReducerMethod] public static Items On(Items state, Shop.Items.Actions.Saved action) => state;
                [ReducerMethod] public static Items On(Items state, Shop.Stores.Actions.Saved action) => state;
            }
            """;
        var application = new Application([("App.cs", source)], Libraries);
        await application.FixAllAsync("SCUT0024");
        await application.FixAllAsync("SCUT0009");

        var moved = await application.ReadAsync("App.cs");
        Assert.Contains("[GossipAction(\"Stores.Saved\")]", moved);
        Assert.Contains("new Editor(Year: 0 /* TODO: dispatch an action with clock.GetUtcNow().Year */, ItemFeature.Price, 20)", moved);
        Assert.Equal("SCUT0009", Assert.Single(await application.FindAsync(), found => found.Severity == DiagnosticSeverity.Error).Id);

        await application.EditAsync(text => text.Replace("\"Stores.", "\"Items.").Replace(", Broken Broken", ""));
        var clash = Assert.Single(await application.FindAsync(), found => found.Severity == DiagnosticSeverity.Error);
        Assert.StartsWith("'Shop.Items.Actions.Saved' and 'Shop.Stores.Actions.Saved' have one kind", clash.GetMessage(null));
    }

    private static async Task<Application> MoveAsync(string state, string slices)
    {
        var files = Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "Moving", "Pantry"), "*.cs");
        var application = new Application(files.Select(path => (Path.GetFileName(path), File.ReadAllText(path))), Libraries);
        await application.FixAsync("SCUT0024", "Move all reducers of 'GroceryState' to Scuttlegen");
        await application.FixAllAsync("SCUT2005");
        application.Add("Try.cs", $$"""
            using System.Threading.Tasks;
            using Fluxor;
            using Microsoft.Extensions.DependencyInjection;
            using Pantry;
            using Scuttlegen;
            using Scuttlegen.Interop;

            public sealed record PantryState({{slices}});
            [GossipStore(typeof({{state}}))] public sealed partial class PantryStore;

            namespace Pantry
            {
                public sealed class Effects(IState<GroceryState> groceries)
                {
                    [EffectMethod]
                    public Task On(GroceryAdded action, IDispatcher dispatcher)
                    {
                        dispatcher.Dispatch(new LimitSet(groceries.Value.Items.Count));
                        return Task.CompletedTask;
                    }
                }
            }

            public static class Try
            {
                public static async Task<string> Run()
                {
                    var network = new InMemoryNetwork();
                    await using var ann = Start(network).BuildServiceProvider();
                    await using var bob = Start(network).BuildServiceProvider();
                    await bob.GetRequiredService<IStore>().InitializeAsync();
                    var changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                    bob.GetRequiredService<IState<GroceryState>>().StateChanged += (_, _) => changed.TrySetResult();

                    // Ann's store is not open yet.
                    var fluxor = ann.GetRequiredService<IStore>();
                    ann.GetRequiredService<ShoppingPage>().Add("milk");
                    await fluxor.InitializeAsync();
                    await changed.Task;
                    return $"{ann.GetRequiredService<ShoppingPage>().Title}; {bob.GetRequiredService<ShoppingPage>().Title}";
                }

                public static IServiceCollection Start(InMemoryNetwork network) => new ServiceCollection()
                    .AddScoped<ShoppingPage>()
                    .AddPantryStore((_, o) => o.AllowUnsigned().UseTransport(network.Connect()))
                    .AddFluxor(o => o.ScanAssemblies(typeof(Try).Assembly).AddMiddleware<FluxorBridge<PantryStore, {{state}}>>());
            }
            """);
        return application;
    }
}
