using System.Collections.Concurrent;
using System.Security.Claims;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>Users who each have a store on the server.</summary>
public sealed class UserStoreTests : IAsyncLifetime
{
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(1);

    // What the users' disks hold.
    private readonly ConcurrentDictionary<string, InMemoryFeedStorage> _disks = [];
    private readonly FakeTimeProvider _time = new();
    private readonly LogRecorder _log = new();
    private readonly IHost _host;

    public UserStoreTests()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(_log);
        builder.Services.AddSingleton<TimeProvider>(_time);
        builder.Services.AddScoped<AuthenticationStateProvider, Visitor>();
        builder.Services.AddNotesStore(static (services, o) => o.AllowUnsigned().UseUserStores<NotesStore>(services));
        builder.Services.AddUserStores(
            NotesStore.OpenAsync,
            (user, o) => o with { StorageFactory = _ => _disks.GetOrAdd(user.FileName, static _ => new InMemoryFeedStorage()) },
            new UserStoreOptions { MaxOpen = 2, IdleTimeout = IdleTimeout });
        _host = builder.Build();
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private NotesStore Server => _host.Services.GetRequiredService<NotesStore>();

    private UserStores<NotesStore> Users => _host.Services.GetRequiredService<UserStores<NotesStore>>();

    public async ValueTask InitializeAsync() => await _host.StartAsync(Cancel);

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync(CancellationToken.None);
        await ((IAsyncDisposable)_host).DisposeAsync();
    }

    [Fact]
    public async Task Users_write_in_their_own_names()
    {
        using var ann = await Users.OpenAsync("ann", cancellationToken: Cancel);
        using var bob = await Users.OpenAsync("bob", cancellationToken: Cancel);
        Server.Dispatch(new NoteWritten("server"));
        var written = (ann.Store.Dispatch(new NoteWritten("ann")), bob.Store.Dispatch(new NoteWritten("bob")));
        await Eventually.Holds(() => new[] { Server, ann.Store, bob.Store }.All(static store => store.State.Texts.Count == 3));
        Assert.Equal(Server.State.Texts, ann.Store.State.Texts);
        Assert.Equal(Server.State.Texts, bob.Store.State.Texts);
        Assert.Equal((ann.Store.Source, bob.Store.Source), (written.Item1.Source, written.Item2.Source));
        Assert.Equal(3, Server.History.Select(static update => update.Stamp.Source).Distinct().Count());

        // They form a star: users' stores have no other neighbour than the server.
        Assert.Equal(Server.Source, Assert.Single(ann.Store.Peers).Source);
    }

    [Fact]
    public async Task A_store_is_closed_some_time_after_its_user_has_left_and_goes_on_later()
    {
        var tab = await Users.OpenAsync("ann", cancellationToken: Cancel);
        var otherTab = await Users.OpenAsync("ann", cancellationToken: Cancel);
        var (store, source) = (tab.Store, tab.Store.Source);
        Assert.Same(store, otherTab.Store);
        tab.Dispose();
        _time.Advance(IdleTimeout);
        otherTab.Dispose();
        _time.Advance(IdleTimeout / 2);
        using (var again = await Users.OpenAsync("ann", cancellationToken: Cancel)) Assert.Same(store, again.Store);
        store.Dispatch(new NoteWritten("last words"));

        _time.Advance(IdleTimeout);
        Assert.Equal(0, Users.Count);
        using var next = await Users.OpenAsync("ann", cancellationToken: Cancel);
        Assert.NotSame(store, next.Store);
        Assert.Equal(source, next.Store.Source);
        Assert.Equal(["last words"], next.Store.State.Texts);
        await Eventually.Holds(() => Server.State.Texts is ["last words"]);
    }

    [Fact]
    public async Task What_was_written_while_no_user_was_there_reaches_the_next_one()
    {
        Server.Dispatch(new NoteWritten("alone"));
        await Assert.ThrowsAsync<TransportUnavailableException>(() => Server.FlushAsync(Cancel).AsTask());
        using (var ann = await Users.OpenAsync("ann", cancellationToken: Cancel))
        {
            await Eventually.Holds(() => ann.Store.State.Texts is ["alone"]);
            await Server.FlushAsync(Cancel);
        }

        _time.Advance(IdleTimeout);
        await Eventually.Holds(() => Server.Health.Disconnection is { Reason: "No user's store is open." });
    }

    [Fact]
    public async Task A_server_without_users_logs_no_warning()
    {
        using (var ann = await Users.OpenAsync("ann", cancellationToken: Cancel))
        {
            ann.Store.Dispatch(new NoteWritten("bye"));
            await Eventually.Holds(() => Server.State.Texts is ["bye"]);
        }

        _time.Advance(IdleTimeout);
        await Eventually.Holds(() => Server.Health.Disconnection is { IsFailure: false });
        await _host.StopAsync(Cancel);
        Assert.Empty(_log.Warnings);
        Assert.Contains("No user's store is open.", _log.From(LogLevel.Information));
    }

    [Fact]
    public async Task Only_so_many_stores_are_open()
    {
        using var ann = await Users.OpenAsync("ann", cancellationToken: Cancel);
        var bob = await Users.OpenAsync("bob", cancellationToken: Cancel);
        var full = await Assert.ThrowsAsync<InvalidOperationException>(() => Users.OpenAsync("cid", cancellationToken: Cancel));
        Assert.Contains("MaxOpen", full.Message, StringComparison.Ordinal);
        bob.Dispose();
        using var cid = await Users.OpenAsync("cid", cancellationToken: Cancel);
        Assert.Equal(2, Users.Count);
        await Eventually.Holds(() => Record.Exception(() => bob.Store.Dispatch(new NoteWritten("too late"))) is ObjectDisposedException);
    }

    [Fact]
    public async Task A_page_gets_the_store_of_the_user_who_is_signed_in()
    {
        await using var circuit = _host.Services.CreateAsyncScope();
        var visitor = (Visitor)circuit.ServiceProvider.GetRequiredService<AuthenticationStateProvider>();
        var opener = circuit.ServiceProvider.GetRequiredService<IStoreOpener<NotesStore>>();
        var changes = 0;
        opener.StoreChanged += (_, _) => changes++;
        await Assert.ThrowsAsync<NotSignedInException>(() => opener.OpenAsync(cancellationToken: Cancel));

        visitor.SignIn("ann");
        Assert.Equal(1, changes);
        var ann = await opener.OpenAsync(cancellationToken: Cancel);
        Assert.Same(ann, await opener.OpenAsync(cancellationToken: Cancel));
        using (var same = await Users.OpenAsync("ann", cancellationToken: Cancel)) Assert.Same(ann, same.Store);

        // The identity is checked from time to time, and is the same.
        visitor.SignIn("ann");
        Assert.Equal(1, changes);
        visitor.SignIn("bob");
        Assert.Equal(2, changes);
        Assert.NotSame(ann, await opener.OpenAsync(cancellationToken: Cancel));
        visitor.SignIn(null);
        Assert.Equal(3, changes);
        await Assert.ThrowsAsync<NotSignedInException>(() => opener.OpenAsync(cancellationToken: Cancel));
        visitor.SignIn(null);
        Assert.Equal(3, changes);
        visitor.SignIn("ann");
        Assert.Equal(4, changes);
        Assert.Same(ann, await opener.OpenAsync(cancellationToken: Cancel));
    }

    [Fact]
    public async Task A_page_is_told_of_the_next_user_although_the_last_store_could_not_be_opened()
    {
        await using var inUse = _disks.GetOrAdd(new StoreUser("ann").FileName, static _ => new InMemoryFeedStorage());
        await inUse.OpenAsync(Server.StoreId, Cancel);
        await using var circuit = _host.Services.CreateAsyncScope();
        var visitor = (Visitor)circuit.ServiceProvider.GetRequiredService<AuthenticationStateProvider>();
        visitor.SignIn("ann");
        var opener = circuit.ServiceProvider.GetRequiredService<IStoreOpener<NotesStore>>();
        var changes = 0;
        opener.StoreChanged += (_, _) => changes++;
        await Assert.ThrowsAsync<IOException>(() => opener.OpenAsync(cancellationToken: Cancel));
        visitor.SignIn("bob");
        Assert.Equal(1, changes);
    }

    [Fact]
    public async Task The_end_of_a_circuit_gives_the_store_back()
    {
        await using (var circuit = _host.Services.CreateAsyncScope())
        {
            ((Visitor)circuit.ServiceProvider.GetRequiredService<AuthenticationStateProvider>()).SignIn("ann");
            await circuit.ServiceProvider.GetRequiredService<IStoreOpener<NotesStore>>().OpenAsync(cancellationToken: Cancel);
            _time.Advance(IdleTimeout);
            Assert.Equal(1, Users.Count);
        }

        _time.Advance(IdleTimeout);
        Assert.Equal(0, Users.Count);
    }

    [Fact]
    public async Task A_store_that_could_not_be_opened_is_tried_again()
    {
        var ann = _disks.GetOrAdd(new StoreUser("ann").FileName, static _ => new InMemoryFeedStorage());
        await ann.OpenAsync(Server.StoreId, Cancel);
        await Assert.ThrowsAsync<IOException>(() => Users.OpenAsync("ann", cancellationToken: Cancel));
        await ann.DisposeAsync();
        using var open = await Users.OpenAsync("ann", cancellationToken: Cancel);
        Assert.Empty(open.Store.State.Texts);
    }

    [Fact]
    public async Task An_application_whose_store_does_not_take_part_is_told()
    {
        await using var services = new ServiceCollection()
            .AddNotesStore()
            .AddUserStores(NotesStore.OpenAsync, static (_, o) => o)
            .BuildServiceProvider();
        await services.OpenStoresAsync(Cancel);
        var alone = await Assert.ThrowsAsync<InvalidOperationException>(
            () => services.GetRequiredService<UserStores<NotesStore>>().OpenAsync("ann", cancellationToken: Cancel));
        Assert.Contains("UseUserStores<NotesStore>", alone.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ClaimTypes.Name)]
    [InlineData("sub")]
    public async Task A_user_without_the_default_claim_gets_no_store_until_the_application_names_an_id(string type)
    {
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => VisitAsync(type, "first"));
        Assert.Contains("FindUserId", refusal.Message, StringComparison.Ordinal);
        Assert.Empty(_disks);
    }

    [Fact]
    public async Task An_id_stays_with_its_first_issuer_also_after_its_store_was_closed()
    {
        await VisitAsync(ClaimTypes.NameIdentifier, "first");
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => VisitAsync(ClaimTypes.NameIdentifier, "second"));
        _time.Advance(IdleTimeout);
        Assert.Equal(0, Users.Count);
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => VisitAsync(ClaimTypes.NameIdentifier, "second"));
        await VisitAsync(ClaimTypes.NameIdentifier, "first");
        Assert.Equal([new StoreUser("1001").FileName], _disks.Keys);
    }

    private async Task VisitAsync(string claimType, string issuer)
    {
        await using var circuit = _host.Services.CreateAsyncScope();
        ((Visitor)circuit.ServiceProvider.GetRequiredService<AuthenticationStateProvider>()).SignIn("1001", claimType, issuer);
        await circuit.ServiceProvider.GetRequiredService<IStoreOpener<NotesStore>>().OpenAsync(cancellationToken: Cancel);
    }

    private sealed class Visitor : AuthenticationStateProvider
    {
        private AuthenticationState _state = new(new ClaimsPrincipal(new ClaimsIdentity()));

        public override Task<AuthenticationState> GetAuthenticationStateAsync() => Task.FromResult(_state);

        public void SignIn(string? id, string type = ClaimTypes.NameIdentifier, string? issuer = null)
        {
            var identity = id is null ? new ClaimsIdentity() : new ClaimsIdentity([new Claim(type, id, null, issuer)], "Test");
            _state = new AuthenticationState(new ClaimsPrincipal(identity));
            NotifyAuthenticationStateChanged(Task.FromResult(_state));
        }
    }
}
