using System.Net;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Sync;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class PeopleTests : IAsyncDisposable
{
    private readonly Company _company = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task A_token_and_a_cookie_of_one_user_give_one_person_with_its_roles()
    {
        await _company.StartAsync("harbour");
        _company.Access[("ann", "harbour")] = static () => new RoomAccess(AccessRole.Writer, "Ann", "Inspector");
        var cookies = new CookieContainer();
        using (var browser = new HttpClient(new SocketsHttpHandler { CookieContainer = cookies, UseProxy = false }))
            await browser.GetStringAsync(new Uri($"http://127.0.0.1:{_company.Port}/sign-in/ann"), Soon);
        await using var laptop = _company.Device("ann-laptop");
        await using var phone = _company.Device(
            "ann-phone", static () => null, o => o with { ConfigureWebSocket = w => w.Cookies = cookies });
        await using var bob = _company.Device("bob-phone");
        await using var onLaptop = await laptop.OpenAsync("harbour", Soon);
        await using var onPhone = await phone.OpenAsync("harbour", Soon);
        await using var ofBob = await bob.OpenAsync("harbour", Soon);

        Assert.Null(await onLaptop.Store.DecideAsync(new Found("rust")));
        Assert.Equal("SiteRules.IsByInspector", (await ofBob.Store.DecideAsync(new Closed()))?.DecidedBy);
        Assert.Null(await onPhone.Store.DecideAsync(new Closed()));
        Assert.Equal(["Ann", "bob"], onPhone.Store.State.Access.Persons.Values.Select(static person => person.Name).Order());
        var devices = await _company.Host.DevicesOfAsync(User("ann"), Soon);
        PeerId[] keys = [onLaptop.Store.Source.Peer, onPhone.Store.Source.Peer];
        Assert.Equal(keys.Order(), devices.Select(static device => device.Key).Order());
    }

    [Fact]
    public async Task An_expired_token_signs_the_device_out_until_it_has_a_new_one()
    {
        await _company.StartAsync("harbour");
        await using (var first = _company.Device("ann-laptop")) await (await first.OpenAsync("harbour", Soon)).DisposeAsync();
        var token = Token("ann", TimeSpan.FromSeconds(2));
        await using var ann = _company.Device("ann-laptop", () => token);
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        await harbour.Store.ShowsAsync(SyncPhase.SignedOut);
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => ann.OpenAsync("mill", Soon));

        var verdict = harbour.Store.DecideAsync(new Found("rust"));
        token = Token("ann");
        Assert.Null(await verdict);
    }

    [Fact]
    public async Task A_recheck_changes_the_role_and_puts_the_user_out_at_once()
    {
        await _company.StartAsync("harbour");
        await using var ann = _company.Device("ann-laptop");
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        _company.Access[("ann", "harbour")] = static () => new RoomAccess(AccessRole.Reader, "Ann");
        await _company.Host.RecheckAsync(User("ann"), Soon);
        await harbour.Store.DispatchAsync(new Found("by a reader"), Soon);
        await _company.Host.DispatchAsync("harbour", new Found("news"), Soon);
        await harbour.Store.ShowsAsync("news by ");
        Assert.DoesNotContain(_company.Host.Rooms.List()[0].Store.History, update => update.Source == harbour.Store.Source);

        _company.Access[("ann", "harbour")] = static () => null;
        await _company.Host.RecheckAsync(User("ann"), Soon);
        await _company.Host.DispatchAsync("harbour", new Found("secret"), Soon);
        await harbour.Store.ShowsAsync(SyncPhase.LockedOut);
        Assert.Equal("news by ", harbour.Store.State.ToString());
        Assert.Equal(AccessRole.None, (await _company.Host.ReadAsync("harbour", Soon)).Access.RoleOf(harbour.Store.Source.Peer));
    }

    [Theory]
    [InlineData("removed in an open room", null)]
    [InlineData("removed in a closed room", null)]
    [InlineData("forbidden without a recheck", null)]
    [InlineData("still a member", "backdated by ann")]
    public async Task The_host_checks_a_key_whose_older_update_a_teammate_relays(string fate, string? findings)
    {
        await _company.StartAsync("harbour");
        var genesis = await EnterOnceAsync("ann-phone");
        await EnterOnceAsync("bob-phone");
        var key = await RelayAsync(genesis, from: "ann-phone", to: "bob-phone");
        if (fate != "removed in an open room")
        {
            await _company.StopAsync();
            await _company.StartAsync();
        }

        if (fate.StartsWith("removed", StringComparison.Ordinal)) Assert.True(await _company.Host.RemoveDeviceAsync(key, Soon));
        if (fate.StartsWith("forbidden", StringComparison.Ordinal)) _company.Access[("ann", "harbour")] = static () => null;
        await using var bob = _company.Device("bob-phone");
        await using var harbour = await bob.OpenAsync("harbour", Soon);
        await Waiting.UntilAsync(() => harbour.Store.History is var history && history.Take(history.ConfirmedCount).Any(IsRelayed));
        Assert.Equal(findings ?? "", harbour.Store.ConfirmedState.ToString());

        bool IsRelayed(Update update) => update.Source.Peer == key;
    }

    [Fact]
    public async Task Relayed_work_is_judged_by_the_claims_of_its_own_device()
    {
        _company.Configure = static (rooms, _) => rooms.Authorize(static (user, _, _) =>
            Task.FromResult(user.HasClaim("auth_time", "0") ? null : new RoomAccess(AccessRole.Writer, "ann")));
        await _company.StartAsync("harbour");
        await EnterOnceAsync("bob-phone");
        await RelayAsync(await EnterOnceAsync("ann-phone"), from: "ann-phone", to: "bob-phone");
        await using (var other = _company.Device("ann-tablet", static () => Token("ann", signedIn: DateTimeOffset.UnixEpoch)))
            await Assert.ThrowsAsync<UnauthorizedAccessException>(() => other.OpenAsync("harbour", Soon));
        await _company.StopAsync();
        await _company.StartAsync();
        await using var bob = _company.Device("bob-phone");
        await using var harbour = await bob.OpenAsync("harbour", Soon);
        await Waiting.UntilAsync(() => harbour.Store.ConfirmedState.ToString() == "backdated by ann");
    }

    [Fact]
    public async Task The_relayed_work_of_a_device_counts_although_it_has_never_entered_the_room()
    {
        await _company.StartAsync("harbour", "mill");
        await EnterOnceAsync("ann-tablet", "mill");
        await RelayAsync(await EnterOnceAsync("bob-phone"), from: "ann-tablet", to: "bob-phone");
        await using var bob = _company.Device("bob-phone");
        await using var harbour = await bob.OpenAsync("harbour", Soon);
        await Waiting.UntilAsync(() => harbour.Store.ConfirmedState.ToString() == "backdated by ann");
    }

    [Fact]
    public async Task A_removed_device_is_locked_out_and_a_new_one_needs_a_fresh_sign_in()
    {
        await _company.StartAsync("harbour", "mill");
        var stolen = Token("ann");
        await using var laptop = _company.Device("ann-laptop", () => stolen);
        await using var phone = _company.Device("ann-phone", () => stolen);
        await (await phone.OpenAsync("mill", Soon)).DisposeAsync();
        await using var onLaptop = await laptop.OpenAsync("harbour", Soon);
        await using var onPhone = await phone.OpenAsync("harbour", Soon);

        await _company.Host.RemoveDeviceAsync(onPhone.Store.Source.Peer, Soon);
        Assert.True((await _company.Host.ReadAsync("mill", Soon)).Access.IsRemoved(onPhone.Store.Source.Peer));
        Assert.Null(await onLaptop.Store.DecideAsync(new Found("secret")));
        await onPhone.Store.ShowsAsync(SyncPhase.LockedOut);
        Assert.Empty(onPhone.Store.State.Findings);

        await using var ofThief = _company.Device("ann-thief", () => stolen);
        var refusal = await Assert.ThrowsAsync<UnauthorizedAccessException>(() => ofThief.OpenAsync("harbour", Soon));
        Assert.Contains("fresh sign-in", refusal.Message, StringComparison.Ordinal);
        await using var bought = _company.Device("ann-new", static () => Token("ann", signedIn: DateTimeOffset.UtcNow.AddSeconds(2)));
        await using var onNew = await bought.OpenAsync("harbour", Soon);
        Assert.Equal("secret by ann", onNew.Store.State.ToString());
    }

    [Fact]
    public async Task A_renewed_cookie_is_no_fresh_sign_in()
    {
        var clock = new Microsoft.Extensions.Time.Testing.FakeTimeProvider(DateTimeOffset.UtcNow);
        _company.Configure = (_, services) =>
            services.Configure<CookieAuthenticationOptions>("Cookies", options => options.TimeProvider = clock);
        await _company.StartAsync("harbour");
        var cookies = new System.Net.CookieContainer();
        using var browser = new HttpClient(new SocketsHttpHandler { CookieContainer = cookies, UseProxy = false });
        await VisitAsync("sign-in/ann");
        await _company.Host.RemoveDeviceAsync(await EnterAsync("ann-phone"), Soon);

        var first = cookies.GetAllCookies().Single().Value;
        clock.Advance(TimeSpan.FromDays(8));
        await VisitAsync("sites");
        Assert.NotEqual(first, cookies.GetAllCookies().Single().Value);
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => EnterAsync("ann-thief"));
        await VisitAsync("sign-in/ann");
        await EnterAsync("ann-new");

        Task VisitAsync(string path) => browser.GetAsync(new Uri($"http://127.0.0.1:{_company.Port}/{path}"), Soon);

        async Task<PeerId> EnterAsync(string name)
        {
            await using var device =
                _company.Device(name, static () => null, o => o with { ConfigureWebSocket = socket => socket.Cookies = cookies });
            return (await device.OpenAsync("harbour", Soon)).Store.Source.Peer;
        }
    }

    [Fact]
    public async Task A_key_stays_with_its_first_user()
    {
        await _company.StartAsync("harbour", "mill");
        await EnterOnceAsync("ann-laptop");
        await using var shared = _company.Device("ann-laptop", static () => Token("bob"));
        var refusal = await Assert.ThrowsAsync<UnauthorizedAccessException>(() => shared.OpenAsync("mill", Soon));
        Assert.Contains("another user", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failing_authorization_keeps_updates_pending_and_loses_none()
    {
        await _company.StartAsync("harbour");
        var genesis = await EnterOnceAsync("ann-phone");
        await EnterOnceAsync("bob-phone");
        await RelayAsync(genesis, from: "ann-phone", to: "bob-phone");
        await _company.StopAsync();
        _company.Access[("ann", "harbour")] = static () => throw new IOException("The staff database is down.");
        await _company.StartAsync();
        await using var bob = _company.Device("bob-phone");
        await using var harbour = await bob.OpenAsync("harbour", Soon);
        await Waiting.UntilAsync(() => _company.Log.Warnings.Any(static text => text.Contains("not checked", StringComparison.Ordinal)));
        Assert.Empty((await _company.Host.ReadAsync("harbour", Soon)).Findings);

        _company.Access.Clear();
        await Waiting.UntilAsync(() => harbour.Store.ConfirmedState.ToString() == "backdated by ann");
    }

    private async Task<Genesis> EnterOnceAsync(string device, string room = "harbour")
    {
        await using var set = _company.Device(device);
        await using var lease = await set.OpenAsync(room, Soon);
        return lease.Store.Genesis!;
    }

    /// <summary>Lets one device write an update, and pass it directly to another one. Returns the key of its author.</summary>
    private async Task<PeerId> RelayAsync(Genesis genesis, string from, string to)
    {
        var network = new InMemoryNetwork();
        await using var author = await OpenAsync(from);
        await using var relay = await OpenAsync(to);
        var stamp = await author.DispatchAsync(new Found("backdated"), Soon);
        await Waiting.UntilAsync(() => relay.History.Any(update => update.Stamp == stamp));
        return stamp.Source.Peer;

        ValueTask<SiteStore> OpenAsync(string device) => SiteStore.OpenAsync(
            o => _company.OptionsOf(device, "harbour", o).UseTransport(network.Connect()) with { Room = "harbour", Genesis = genesis },
            Soon);
    }
}
