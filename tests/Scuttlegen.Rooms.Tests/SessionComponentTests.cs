using System.Collections.Concurrent;
using System.Security.Claims;
using Bunit;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.JSInterop;
using Scuttlegen.Blazor;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

/// <summary>The session and the rooms of a Blazor app, with a real host.</summary>
public sealed class SessionComponentTests : IAsyncDisposable
{
    private readonly Company _company = new();
    private readonly LocalStorage _storage = new();
    private BunitContext? _browser;
    private IRenderedComponent<RoomSession<SiteStore>> _page = null!;
    private SiteStore? _shown;
    private string _room = "harbour";
    private string? _cookie = "ann", _lockedOut = "locked out";
    private bool _isOffline;

    private RoomSession<SiteStore> Session => _page.Instance;

    public async ValueTask DisposeAsync()
    {
        await ClosePageAsync();
        await _company.DisposeAsync();
    }

    [Fact]
    public async Task A_user_works_and_signs_out_offline_and_the_next_start_ends_the_sign_in()
    {
        await _company.StartAsync("harbour");
        await LoadAsync("ann in harbour");
        await _company.StopAsync();
        _isOffline = true;
        await LoadAsync("ann in harbour");
        await _shown!.DispatchAsync(new Found("rust"), Soon);

        await ClickAsync("Sign out", "only in this browser");
        await ClickAsync("Send them first", "Waiting for the server");
        await ClickAsync("Stay signed in", "SignedIn");
        await ClickAsync("Sign out", "only in this browser");
        await ClickAsync("Keep them here", "Your changes stay");
        await LoadAsync("SignedOut");
        Assert.Equal("ann", _cookie);

        _isOffline = false;
        await LoadAsync("SignedOut");
        Assert.Null(_cookie);
        await _company.StartAsync();
        _cookie = "ann";
        await _page.InvokeAsync(Session.NoteSignInAsync);
        await Waiting.UntilAsync(async () => (await _company.Host.ReadAsync("harbour", Soon)).Findings.Count == 1);
    }

    [Fact]
    public async Task The_sign_in_ends_when_the_server_is_back_so_the_same_user_can_sign_in_again()
    {
        await _company.StartAsync("harbour");
        await LoadAsync("ann in harbour");
        _isOffline = true;
        await _page.InvokeAsync(() => Session.SignOutAsync(UnsentWork.Discard));
        Assert.Equal("ann", _cookie);

        _isOffline = false;
        await Waiting.UntilAsync(() => _page.InvokeAsync(() => _cookie is null));
        _cookie = "ann";
        await LoadAsync("ann in harbour");
    }

    [Fact]
    public async Task The_next_user_is_not_told_that_the_last_ones_work_was_kept()
    {
        await _company.StartAsync("harbour");
        await LoadAsync("ann in harbour");
        await _company.StopAsync();
        await _shown!.DispatchAsync(new Found("rust"), Soon);

        _cookie = "bob";
        await LoadAsync("SignedIn");
        Assert.Equal(("bob", false), (Session.User, Session.HasKeptRooms));
        await using var former = _company.Device("ann");
        Assert.True(await former.HasUnsentWorkAsync(Soon));
    }

    [Theory]
    [InlineData(false, "SignedOut")]
    [InlineData(true, "ann in harbour")]
    public async Task After_a_sign_in_has_ended_the_rooms_stay_closed_unless_they_outlast_it(bool outlasts, string shown)
    {
        await _company.StartAsync("harbour");
        await LoadAsync("ann in harbour", outlasts);
        await _company.StopAsync();
        _cookie = null;
        await LoadAsync(shown, outlasts);
        _isOffline = true;
        await LoadAsync(shown, outlasts);
        (_isOffline, _cookie) = (false, "ann");
        await LoadAsync("ann in harbour", outlasts);
    }

    [Fact]
    public async Task The_next_user_of_an_authentication_provider_replaces_the_last_one_whose_rooms_are_deleted()
    {
        await _company.StartAsync("harbour");
        var provider = new Provider();
        provider.SignIn("ann");
        await LoadAsync("ann in harbour", provider: provider);
        await _shown!.Sync.WhenUpToDateAsync(Soon);

        provider.SignIn("bob");
        await ShowsAsync("bob in harbour");
        await using var former = _company.Device("ann");
        Assert.Empty(await former.ListAsync(Soon));
    }

    [Fact]
    public async Task A_room_follows_its_name_its_creation_lost_access_and_its_deletion()
    {
        await _company.StartAsync("harbour");
        await LoadAsync("ann in harbour");
        var first = _shown!;
        _room = "mill";
        _page.Render();
        await ShowsAsync(nameof(UnauthorizedAccessException));
        await Waiting.UntilAsync(() => first.Sync.Status.Detail == "The store is closed.");

        await _company.Host.CreateAsync("mill", Soon);
        await ShowsAsync("ann in mill");
        _company.Access[("ann", "mill")] = static () => null;
        await _company.Host.RecheckAsync(User("ann"), Soon);
        await ShowsAsync("locked out");
        _room = "harbour";
        _page.Render();
        await ShowsAsync("ann in harbour");
        await _company.Host.DeleteAsync("harbour", Soon);
        await ShowsAsync("no longer available");
    }

    [Fact]
    public async Task A_room_that_was_deleted_and_created_again_opens_once_the_user_discards_the_unsent_work()
    {
        _lockedOut = null;
        await _company.StartAsync("harbour");
        await LoadAsync("ann in harbour");
        await _company.StopAsync();
        await _shown!.DispatchAsync(new Found("rust"), Soon);
        await ClosePageAsync();
        await _company.StartAsync();
        await _company.Host.DeleteAsync("harbour", Soon);
        await _company.Host.CreateAsync("harbour", Soon);

        await LoadAsync("Changes cannot be sent");
        var former = _shown;
        await _page.InvokeAsync(() => _page.Find(".room-locked-out button").Click());
        await Waiting.UntilAsync(() => _shown != former);
        await _shown!.Sync.WhenUpToDateAsync(Soon);
        Assert.Empty(_shown.State.Findings);
    }

    private async Task LoadAsync(string expected, bool outlasts = false, Provider? provider = null)
    {
        await ClosePageAsync();
        _browser = new BunitContext();
        _browser.Services.AddSingleton<IJSRuntime>(_storage);
        if (provider is not null) _browser.Services.AddSingleton<AuthenticationStateProvider>(provider);
        _browser.Renderer.SetRendererInfo(new RendererInfo("WebAssembly", isInteractive: true));
        _page = _browser.Render<RoomSession<SiteStore>>(parameters => parameters
            .Add(static session => session.CreateRooms, user => Task.FromResult(_company.Device(user)))
            .Add(static session => session.FindUser, provider is null ? _ => AskServerAsync(() => _cookie) : null)
            .Add(static session => session.EndSignIn, _ => AskServerAsync(() => _cookie = null))
            .Add(static session => session.OutlastsSignIn, outlasts)
            .Add(static session => session.ChildContent, (RenderFragment<RoomSession<SiteStore>>)(session => page => Draw(page, session))));
        await ShowsAsync(expected);
    }

    private async Task ClosePageAsync()
    {
        if (_browser is null) return;
        await _page.InvokeAsync(() => Session.DisposeAsync().AsTask());
        await _browser.DisposeAsync();
        _browser = null;
    }

    private void Draw(RenderTreeBuilder page, RoomSession<SiteStore> session)
    {
        page.AddContent(0, session.Phase);
        page.OpenComponent<WithRoom<SiteStore>>(1);
        page.AddComponentParameter(2, "Name", _room);
        page.AddComponentParameter(3, "ChildContent", Text<SiteStore>(Describe));
        page.AddComponentParameter(4, "Placeholder", Text<RoomPlaceholder>(static room => room.Failure?.GetType().Name ?? room.Message));
        page.AddComponentParameter(5, "LockedOut", _lockedOut is { } text ? Text<SiteStore>(_ => text) : null);
        page.CloseComponent();
        page.OpenComponent<SignOutButton<SiteStore>>(6);
        page.CloseComponent();

        string Describe(SiteStore store)
        {
            _shown = store;
            return $"{session.User} in {_room}";
        }

        static RenderFragment<T> Text<T>(Func<T, string> text) => value => builder => builder.AddContent(0, text(value));
    }

    private Task<string?> AskServerAsync(Func<string?> answer) =>
        _isOffline ? Task.FromException<string?>(new HttpRequestException()) : Task.FromResult(answer());

    private Task ShowsAsync(string text) =>
        Waiting.UntilAsync(() => _page.InvokeAsync(() => _page.Markup.Contains(text, StringComparison.Ordinal)), () => _page.Markup);

    private async Task ClickAsync(string button, string expected)
    {
        await _page.InvokeAsync(() => _page.FindAll("button").Single(each => each.TextContent == button).Click());
        await ShowsAsync(expected);
    }

    private sealed class Provider : AuthenticationStateProvider
    {
        private Task<AuthenticationState> _state = Task.FromResult(new AuthenticationState(new ClaimsPrincipal()));

        public void SignIn(string user) => NotifyAuthenticationStateChanged(_state = Task.FromResult(new AuthenticationState(User(user))));

        public override Task<AuthenticationState> GetAuthenticationStateAsync() => _state;
    }

    private sealed class LocalStorage : IJSRuntime
    {
        private readonly ConcurrentDictionary<object, object?> _items = [];

        public ValueTask<TValue> InvokeAsync<TValue>(string identifier, object?[]? args) => InvokeAsync<TValue>(identifier, default, args);

        public ValueTask<TValue> InvokeAsync<TValue>(string identifier, CancellationToken cancellationToken, object?[]? args)
        {
            if (identifier == "localStorage.getItem") return new((TValue)_items.GetValueOrDefault(args![0]!)!);
            _items[args![0]!] = args.ElementAtOrDefault(1);
            return default;
        }
    }
}
