using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Ed25519;
using Scuttlegen.Monitoring;
using Scuttlegen.Tests;

namespace Scuttlegen.Generators.Tests.Projects;

/// <summary>Mistakes that only a running store can notice. It reports them, or refuses the call.</summary>
public sealed class FirstMistakeTests : IDisposable
{
    private const string Domain = """
        [GossipAction] public sealed partial record Shared(int Among);
        [GossipAction] public sealed partial record Cleared;
        public sealed record Board(AccessControl Access) { public static Board Initial { get; } = new(AccessControl.Initial); }

        public static class Rules
        {
            [Reducer] public static int Share(int sum, Shared action) => sum + (6 / action.Among);
            [Reducer] public static Board Clear(Board board, Cleared action) => Board.Initial;
        }

        [GossipStore(typeof(int), OrdersByClock = false)] public sealed partial class Plain;
        [GossipStore(typeof(int), HasAuthority = true)] public sealed partial class Decided;
        [GossipStore(typeof(Board))] public sealed partial class Boards;

        public static class Program
        {
            public static IGossipAction Share(int among) => new Shared(among);
            public static async Task<Store<int>> Open(Func<StoreOptions, StoreOptions> how) => await Plain.OpenAsync(how);
            public static async Task<Store<int>> OpenDecided() => await Decided.OpenAsync();

            public static async Task<StoreHealth[]> Clear(Func<StoreOptions, StoreOptions> how)
            {
                await using var store = await Boards.OpenAsync(how);
                var before = store.Health;
                store.Dispatch(new Cleared());
                return [before, store.Health];
            }
        }
        """;

    private static readonly Lazy<Task<TwoProjects>> Built = new(static () => TwoProjects.Build("", Domain, DomainView.SameProject));

    private readonly LogRecorder _log = new();
    private readonly InMemoryNetwork _network = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task An_action_whose_reducer_throws_is_not_logged()
    {
        var build = await Built.Value;
        await using var store = await OpenAsync(build, static o => o);
        var refusal = Assert.Throws<ActionRefusedException>(() => store.Dispatch([Share(build, 0)]));
        Assert.IsType<DivideByZeroException>(refusal.InnerException);
        await Assert.ThrowsAsync<ActionRefusedException>(() => store.DispatchAsync([Share(build, 1), Share(build, 0)], Cancel).AsTask());
        await store.DispatchAsync([Share(build, 2)], Cancel);
        Assert.Equal(3, store.State);
        Assert.Equal(1UL, Assert.Single(store.History).Sequence);
    }

    [Fact]
    public async Task With_an_authority_it_is_logged()
    {
        await using var decided = await (await Built.Value).Call<Task<Store<int>>>("OpenDecided");
        decided.Dispatch([Share(await Built.Value, 0)]);
        Assert.Single(decided.History);
    }

    [Fact]
    public async Task A_peer_that_has_forgotten_its_room_key_writes_no_plain_text()
    {
        var build = await Built.Value;
        var disk = new InMemoryFeedStorage();
        await using (var first = await OpenAsync(build, o => Encrypted(o) with { StorageFactory = _ => disk }))
            first.Dispatch([Share(build, 1)]);

        await using var store = await OpenAsync(build, o => o with { StorageFactory = _ => disk });
        var refusal = Assert.Throws<ActionRefusedException>(() => store.Dispatch([Share(build, 2)]));
        Assert.Contains("would be plain text", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_encrypted_update_of_a_stranger_stops_nobody()
    {
        var build = await Built.Value;
        await using var store = await OpenAsync(build, Connected);
        await using var stranger = await OpenAsync(build, o => Encrypted(Connected(o)));
        stranger.Dispatch([Share(build, 1)]);
        await Eventually.Holds(() => store.Health.Problems.Any(static problem => problem.Condition == StoreCondition.LockedUpdates));
        store.Dispatch([Share(build, 2)]);
        Assert.Equal(3, store.State);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public async Task A_peer_that_cannot_decrypt_is_warned_if_it_sends_plain_text(bool hasAnotherKey, int warnings)
    {
        var build = await Built.Value;
        await using var member = await OpenAsync(build, o => Encrypted(Connected(o)));
        await using var store = await OpenAsync(
            build, o => Connected(o) with { RoomCipherFactory = hasAnotherKey ? static _ => new TestCipher(2, 2) : null });
        member.Dispatch([Share(build, 1)]);
        await Eventually.Holds(() => _log.Count(LogLevel.Warning, "Updates are encrypted with the room key") == 1);
        Assert.Equal(warnings, _log.Count(LogLevel.Warning, "as plain text"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_store_without_a_storage_warns_at_closing_only_if_it_was_alone(bool isAlone)
    {
        var build = await Built.Value;
        await using var other = await OpenAsync(build, o => isAlone ? o : Connected(o));
        await using (var store = await OpenAsync(build, Connected))
        {
            if (!isAlone) await store.Sync.WhenFirstSyncedAsync(Cancel);
            store.Dispatch([Share(build, 1)]);
        }

        Assert.Equal(isAlone ? 1 : 0, _log.Count(LogLevel.Warning, "1 of its own updates only in memory"));
    }

    [Fact]
    public async Task A_long_wait_for_the_first_sync_says_why_once_and_goes_on()
    {
        var clock = new FakeTimeProvider();
        await using var store = await OpenAsync(await Built.Value, o => Connected(o) with { TimeProvider = clock });
        var synced = store.Sync.WhenFirstSyncedAsync(Cancel);
        clock.Advance(TimeSpan.FromSeconds(4));
        Assert.Empty(_log.Warnings);

        // While the store's thread sets a timer, the fake clock leaves it to that thread to run the timers that are due.
        await Eventually.Holds(() => CountNoticesAfter(seconds: 5) > 0);
        Assert.Equal(1, CountNoticesAfter(seconds: 20));
        Assert.False(synced.IsCompleted);

        int CountNoticesAfter(int seconds)
        {
            clock.Advance(TimeSpan.FromSeconds(seconds));
            return _log.Count(LogLevel.Warning, "The first sync needs an answer from another peer");
        }
    }

    [Fact]
    public async Task A_store_whose_roles_were_erased_is_degraded()
    {
        using var key = Ed25519Key.Create();
        Func<StoreOptions, StoreOptions> owned = o => o.UseEd25519(key) with { Genesis = Genesis.Create(key.Peer, "board") };
        var health = await (await Built.Value).Call<Task<StoreHealth[]>>("Clear", "Program", owned);
        Assert.Empty(health[0].Problems);
        Assert.Equal(StoreCondition.NoOwner, Assert.Single(health[1].Problems).Condition);
    }

    [Theory]
    [InlineData(AccessRole.Reader, 1)]
    [InlineData(AccessRole.None, 0)]
    public async Task Readers_in_a_store_without_roles_are_reported(AccessRole role, int warnings)
    {
        using var key = Ed25519Key.Create();
        var genesis = Genesis.Create(key.Peer, "board", role);
        await using var store = await OpenAsync(await Built.Value, o => o.UseEd25519(key) with { Genesis = genesis });
        Assert.Equal(warnings, _log.Count(LogLevel.Warning, "everybody may write"));
    }

    [Theory]
    [InlineData("[new(\"Ann\", null!)]", "Player.Role")]
    [InlineData("[null!]", "Lobby.Players")]
    public async Task A_null_in_a_state_is_named(string players, string member)
    {
        var build = await TwoProjects.Build("", $$"""
            public sealed record Player(string Name, string Role);
            public sealed record Lobby(ImmutableList<Player> Players);
            [GossipAction] public sealed partial record Act;
            [GossipStore(typeof(Lobby))] public sealed partial class TheStore { [Reducer] public static Lobby On(Lobby s, Act a) => s; }
            public static class Program { public static object Make() => new Lobby({{players}}); }
            """, DomainView.SameProject);
        Assert.Equal(member, Assert.IsType<ArgumentNullException>(Record.Exception(() => RoundTrip.Of(build))?.InnerException).ParamName);
    }

    private static IGossipAction Share(TwoProjects build, int among) => build.Call<IGossipAction>("Share", "Program", among);

    private static StoreOptions Encrypted(StoreOptions options) => options with { RoomCipherFactory = static _ => new TestCipher(1, 1) };

    private StoreOptions Connected(StoreOptions options) => options.AllowUnsigned().UseTransport(_network.Connect());

    private Task<Store<int>> OpenAsync(TwoProjects build, Func<StoreOptions, StoreOptions> configure) =>
        build.Call<Task<Store<int>>>("Open", "Program", (StoreOptions o) => configure(o) with { LoggerFactory = _log });
}
