using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.JSInterop;
using Scuttlegen.Rooms;

namespace Scuttlegen.Blazor;

/// <summary>
/// Knows who uses this browser, also offline, and holds that user's rooms. It signs out in all tabs, and closes the last user's rooms
/// before another user begins. Put one around the whole app. <see cref="WithRoom{TStore}"/> and <see cref="SignOutButton{TStore}"/> find
/// it as a cascading parameter. Call its methods from event handlers of components.
/// </summary>
/// <typeparam name="TStore">The store of a room.</typeparam>
[CascadingTypeParameter(nameof(TStore))]
public sealed class RoomSession<TStore> : ComponentBase, IAsyncDisposable
    where TStore : class, IGossipStore
{
    // After this time without an answer of the server, the last user goes on.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    // Until the old sign-in has ended, a new one of the same user cannot be told from it, and would be ended too.
    private static readonly TimeSpan EndingInterval = TimeSpan.FromSeconds(2);

    private RememberedUser _remembered = null!;
    private AuthenticationStateProvider? _provider;
    private CancellationTokenSource? _sending;
    private ITimer? _ending;

    // Changes of the user take turns.
    private Task _turn = Task.CompletedTask;

    // The numbers of the latest question to the server, and of the present rooms.
    private int _question, _opening;
    private bool _isDisposed;

    /// <summary>
    /// Creates the rooms for a user's id. A device's key belongs to one user for good, so put the id into the names of key and storage.
    /// It is also called for the last user, to sign that user out when another one has signed in.
    /// </summary>
    [Parameter]
    [EditorRequired]
    public Func<string, Task<RoomSet<TStore>>> CreateRooms { get; set; } = null!;

    /// <summary>
    /// Asks the server for the id of its user. Return <see langword="null"/> or an empty text if nobody is signed in, and throw an
    /// <see cref="HttpRequestException"/> if the server is away. Default: the registered <see cref="AuthenticationStateProvider"/>.
    /// </summary>
    [Parameter]
    public Func<CancellationToken, Task<string?>>? FindUser { get; set; }

    /// <summary>
    /// Ends the application's own sign-in, after the rooms are deleted. If it throws an <see cref="HttpRequestException"/>, or returns
    /// a response that is no success, the user is still signed out here, and the session tries again until the server answers.
    /// </summary>
    [Parameter]
    [EditorRequired]
    public Func<CancellationToken, Task>? EndSignIn { get; set; }

    /// <summary>
    /// Whether the last user goes on working when the server says that nobody is signed in, as after a cookie has expired. Default
    /// <see langword="false"/>: the rooms stay stored, and are closed until that user signs in again.
    /// </summary>
    [Parameter]
    public bool OutlastsSignIn { get; set; }

    /// <summary>The item of <c>localStorage</c> that holds the last user's id. Default <c>scuttlegen.user</c>.</summary>
    [Parameter]
    public string StorageKey { get; set; } = "scuttlegen.user";

    /// <summary>The app. It is shown in each <see cref="Phase"/>, and created again for each user.</summary>
    [Parameter]
    public RenderFragment<RoomSession<TStore>>? ChildContent { get; set; }

    /// <summary>The state of the session.</summary>
    public SessionPhase Phase { get; private set; }

    /// <summary>The id of the user whose <see cref="Rooms"/> these are; <see langword="null"/> without rooms.</summary>
    public string? User { get; private set; }

    /// <summary>The user's rooms, which the session disposes; <see langword="null"/> while it starts, and after a sign-out.</summary>
    public RoomSet<TStore>? Rooms { get; private set; }

    /// <summary>Whether a sign-out in this tab has left rooms on the device, for unsent work or after a <see cref="Failure"/>.</summary>
    public bool HasKeptRooms { get; private set; }

    /// <summary>Why the user's storage could not be opened, or a sign-out could not delete some rooms.</summary>
    public IOException? Failure { get; private set; }

    [Inject]
    private IServiceProvider Services { get; set; } = null!;

    private TimeProvider Time => Services.GetService<TimeProvider>() ?? TimeProvider.System;

    private ServerSignIn SignIn => new(FindUser ?? (_ => ServerSignIn.FindUserAsync(_provider!)), EndSignIn, Time);

    /// <summary>Takes over the server's user. Call it after a sign-in that has not loaded the page again.</summary>
    public async Task NoteSignInAsync()
    {
        await InTurnAsync(() => _remembered.Leaving.WriteAsync(null).AsTask());
        await FollowServerAsync();
    }

    /// <summary>Signs the user out, or changes to <see cref="SessionPhase.Asking"/> if there is unsent or rejected work.</summary>
    public async Task SignOutAsync()
    {
        if (Phase != SessionPhase.SignedIn || Rooms is not { } rooms) return;
        var hasWork = await HasWorkAsync(rooms);
        if (Phase != SessionPhase.SignedIn || Rooms != rooms) return;
        if (hasWork) Show(SessionPhase.Asking);
        else await SignOutAsync(UnsentWork.Keep);
    }

    /// <summary>Signs the user out in all tabs, and deletes the rooms, as <see cref="RoomSet{TStore}.SignOutAsync"/> does.</summary>
    /// <param name="unsent">What to do with rooms that have unsent work.</param>
    public async Task SignOutAsync(UnsentWork unsent)
    {
        if (Phase is not (SessionPhase.SignedIn or SessionPhase.Asking) || (Rooms, User) is not ({ } rooms, { } user)) return;
        using var sending = _sending = new CancellationTokenSource();
        Show(unsent == UnsentWork.Send ? SessionPhase.Sending : SessionPhase.SigningOut);
        try
        {
            await DeleteAsync(rooms, unsent, sending.Token);
        }
        catch (OperationCanceledException) when (sending.IsCancellationRequested)
        {
            if (Rooms == rooms) Show(SessionPhase.SignedIn);
            return;
        }
        catch (Exception closed) when (closed is ObjectDisposedException or OperationCanceledException)
        {
            // Another tab or another user has been faster, and finishes the sign-out.
            if (Phase is SessionPhase.Sending or SessionPhase.SigningOut) Forget(SessionPhase.SignedOut);
            return;
        }
        finally
        {
            _sending = null;
        }

        _question++;
        await InTurnAsync(() => LeaveAsync(rooms, user));
        await InTurnAsync(PlanEndingAsync);
    }

    /// <summary>Gives up a sign-out that is asking or sending.</summary>
    public void StaySignedIn()
    {
        if (Phase == SessionPhase.Sending) _sending?.Cancel();
        else if (Phase == SessionPhase.Asking) Show(SessionPhase.SignedIn);
    }

    /// <summary>Closes the rooms. The user stays signed in.</summary>
    public async ValueTask DisposeAsync()
    {
        _isDisposed = true;
        _ending?.Dispose();
        _provider?.AuthenticationStateChanged -= OnProviderChanged;
        if (Rooms is { } rooms) await rooms.DisposeAsync();
    }

    /// <inheritdoc/>
    protected override Task OnInitializedAsync()
    {
        // A server that prerenders has neither the user's storage nor the browser's.
        if (!RendererInfo.IsInteractive) return Task.CompletedTask;
        _remembered = new RememberedUser(Services.GetRequiredService<IJSRuntime>(), StorageKey);
        if (FindUser is null)
        {
            _provider = Services.GetService<AuthenticationStateProvider>() ?? throw new InvalidOperationException(
                "The session cannot find out who is signed in. Set FindUser, or register an AuthenticationStateProvider.");
            _provider.AuthenticationStateChanged += OnProviderChanged;
        }

        return FollowServerAsync();
    }

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);

        // Another key makes Blazor create the content again, so no component keeps the last user's data.
        builder.OpenComponent<CascadingValue<RoomSession<TStore>>>(0);
        builder.SetKey(_opening);
        builder.AddComponentParameter(1, nameof(CascadingValue<>.Value), this);
        builder.AddComponentParameter(2, nameof(CascadingValue<>.ChildContent), ChildContent?.Invoke(this));
        builder.CloseComponent();
    }

    private static async Task<bool> HasWorkAsync(RoomSet<TStore> rooms)
    {
        try
        {
            return await rooms.HasUnsentWorkAsync();
        }
        catch (Exception unknown) when (unknown is IOException or ObjectDisposedException)
        {
            // The user is asked, and the sign-out then reports the failure.
            return true;
        }
    }

    private void OnProviderChanged(Task<AuthenticationState> state) => Start(async () =>
        await (Phase == SessionPhase.SignedOut && (await state).User.Identity?.IsAuthenticated == true
            ? NoteSignInAsync()
            : FollowServerAsync()));

    /// <summary>Asks the server again soon, if it may still have the sign-in of a user who has signed out.</summary>
    private async Task PlanEndingAsync()
    {
        var isOwed = EndSignIn is not null && await _remembered.Leaving.ReadAsync() is not null;
        _ending?.Dispose();
        if (isOwed && !_isDisposed)
            _ending = Time.CreateTimer(_ => Start(RetryEndingAsync), state: null, EndingInterval, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Never opens rooms: another tab may have ended the sign-in since the server, or a provider's cache, has named it.</summary>
    private async Task RetryEndingAsync()
    {
        var (hasAnswered, user) = await SignIn.AskAsync();
        await InTurnAsync(async () =>
        {
            if (await _remembered.Leaving.ReadAsync() is not { } leaving || (hasAnswered && user != leaving)) return;
            if (hasAnswered && await SignIn.TryEndAsync()) await _remembered.Leaving.WriteAsync(null);
            await PlanEndingAsync();
        });
    }

    private void Start(Func<Task> work) => _ = InvokeAsync(async () =>
    {
        try
        {
            await work();
        }
        catch (Exception failure)
        {
            await DispatchExceptionAsync(failure);
        }
    });

    private async Task FollowServerAsync()
    {
        var question = ++_question;
        var asking = SignIn.AskAsync();
        await ((Task)asking.WaitAsync(Patience, Time))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        if (!asking.IsCompleted) await InTurnIfLatestAsync(() => GoOnAsLastUserAsync(isFinal: false));
        var (hasAnswered, user) = await asking;
        await InTurnIfLatestAsync(() => hasAnswered ? FollowAnswerAsync(user) : GoOnAsLastUserAsync(isFinal: true));
        await InTurnIfLatestAsync(PlanEndingAsync);

        Task InTurnIfLatestAsync(Func<Task> change) => InTurnAsync(() => question == _question ? change() : Task.CompletedTask);
    }

    private async Task GoOnAsLastUserAsync(bool isFinal)
    {
        if (Phase != SessionPhase.Starting) return;
        var last = await _remembered.Last.ReadAsync();
        if (last is not null && (OutlastsSignIn || last != await _remembered.Expired.ReadAsync())) await OpenAsync(last);
        else if (isFinal) Show(SessionPhase.SignedOut);
    }

    private async Task FollowAnswerAsync(string? user)
    {
        var hasLeft = user is not null && user == await _remembered.Leaving.ReadAsync();
        if (!hasLeft || await SignIn.TryEndAsync()) await _remembered.Leaving.WriteAsync(null);
        var last = await _remembered.Last.ReadAsync();
        if (user is null || hasLeft)
        {
            await _remembered.Expired.WriteAsync(last);
            await (OutlastsSignIn ? GoOnAsLastUserAsync(isFinal: true) : CloseAsync(SessionPhase.SignedOut));
            return;
        }

        if (user != User)
        {
            await CloseAsync(SessionPhase.Starting);
            Failure = null;

            // No tab may go on as the last user. That user's unsent work stays, which the next user is not told.
            if (last is not null && last != user && await TryCreateAsync(last) is { } former)
                await using (former) await DeleteAsync(former, UnsentWork.Keep, CancellationToken.None);
            HasKeptRooms = false;
        }

        await _remembered.Last.WriteAsync(user);
        await _remembered.Expired.WriteAsync(null);
        if (user != User) await OpenAsync(user);
    }

    private async Task OpenAsync(string user)
    {
        if (await TryCreateAsync(user) is not { } rooms)
        {
            Show(SessionPhase.SignedOut);
        }
        else if (_isDisposed)
        {
            await rooms.DisposeAsync();
        }
        else
        {
            rooms.SignedOut += (_, _) => _ = InvokeAsync(() =>
            {
                // If this tab has begun the sign-out, it still has to end the sign-in.
                if (Rooms == rooms) Forget(_sending is null ? SessionPhase.SignedOut : SessionPhase.SigningOut);
            });
            (Rooms, User) = (rooms, user);
            _opening++;
            Show(SessionPhase.SignedIn);
        }
    }

    private async Task CloseAsync(SessionPhase next)
    {
        var rooms = Rooms;
        Forget(next);
        if (rooms is not null) await rooms.DisposeAsync();
    }

    private void Forget(SessionPhase next)
    {
        if (Rooms is not null) _opening++;
        (Rooms, User) = (null, null);
        Show(next);
    }

    private async Task LeaveAsync(RoomSet<TStore> rooms, string user)
    {
        // Another user may have signed in meanwhile, in this tab or another one.
        if (Rooms is not null && Rooms != rooms) return;
        await CloseAsync(SessionPhase.SigningOut);
        if (await _remembered.Last.ReadAsync() is var last && (last ?? user) == user)
        {
            await _remembered.Leaving.WriteAsync(user);
            await _remembered.Last.WriteAsync(null);
            if (await SignIn.TryEndAsync()) await _remembered.Leaving.WriteAsync(null);
        }

        Show(SessionPhase.SignedOut);
    }

    private async Task<RoomSet<TStore>?> TryCreateAsync(string user)
    {
        try
        {
            return await CreateRooms(user);
        }
        catch (IOException failure)
        {
            Failure = failure;
            return null;
        }
    }

    private async Task DeleteAsync(RoomSet<TStore> rooms, UnsentWork unsent, CancellationToken cancellationToken)
    {
        try
        {
            (HasKeptRooms, Failure) = (!await rooms.SignOutAsync(unsent, cancellationToken), null);
        }
        catch (IOException failure)
        {
            (HasKeptRooms, Failure) = (true, failure);
        }
    }

    private Task InTurnAsync(Func<Task> change)
    {
        return _turn = RunAsync(_turn);

        async Task RunAsync(Task earlier)
        {
            await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            if (!_isDisposed) await change();
        }
    }

    private void Show(SessionPhase phase)
    {
        Phase = phase;
        StateHasChanged();
    }
}
