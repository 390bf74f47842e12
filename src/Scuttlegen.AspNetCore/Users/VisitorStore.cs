using Microsoft.AspNetCore.Components.Authorization;

namespace Scuttlegen.AspNetCore;

/// <summary>
/// Opens the store of the user who sees a page. There is one instance for each circuit of Blazor Server, and one for each prerendered page.
/// It keeps the store open until the circuit or the request ends.
/// </summary>
internal sealed class VisitorStore<TStore> : IStoreOpener<TStore>, IDisposable
    where TStore : class, IGossipStore
{
    private readonly UserStores<TStore> _stores;
    private readonly UserStoreOptions _options;
    private readonly AuthenticationStateProvider _visitor;
    private readonly Lock _gate = new();
    private UserStoreLease<TStore>? _lease;
    private bool _isDisposed;

    // The user who was looked up last, if there was a look-up. The id is null for a visitor who has no store.
    private (bool IsKnown, string? Id) _user;

    // How often the visitor may have become another one.
    private int _visitors;

    public VisitorStore(UserStores<TStore> stores, UserStoreOptions options, AuthenticationStateProvider visitor)
    {
        (_stores, _options, _visitor) = (stores, options, visitor);
        visitor.AuthenticationStateChanged += Follow;
    }

    public event EventHandler? StoreChanged;

    /// <exception cref="NotSignedInException">Nobody is signed in.</exception>
    public async Task<TStore> OpenAsync(IProgress<double>? progress = null, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            var visitors = Volatile.Read(ref _visitors);
            var state = _visitor.GetAuthenticationStateAsync();
            var userId = await IdentifyAsync(state, visitors).ConfigureAwait(false);
            if (visitors != Volatile.Read(ref _visitors)) continue;
            if (userId is null) throw new NotSignedInException($"Only users who are signed in have a '{typeof(TStore).Name}'.");
            var issuer = _options.FindIssuer((await state.ConfigureAwait(false)).User);
            var lease = await _stores.OpenAsync(userId, issuer, progress, cancellationToken).ConfigureAwait(false);
            if (TryKeep(lease, visitors)) return lease.Store;
        }
    }

    /// <summary>Keeps one lease for all components of the page.</summary>
    /// <param name="lease">The lease of the present user.</param>
    /// <param name="visitors">The value of <see cref="_visitors"/> when the user was looked up.</param>
    /// <returns><see langword="false"/> if somebody else may have signed in meanwhile. The lease is then disposed.</returns>
    private bool TryKeep(UserStoreLease<TStore> lease, int visitors)
    {
        lock (_gate)
        {
            var isPresent = visitors == _visitors && !_isDisposed;
            if (isPresent && _lease is null) _lease = lease;
            else lease.Dispose();
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            return isPresent;
        }
    }

    private async void Follow(Task<AuthenticationState> state)
    {
        try
        {
            await IdentifyAsync(state, Interlocked.Increment(ref _visitors)).ConfigureAwait(false);
        }
        catch (Exception)
        {
            // The next call of OpenAsync throws the same exception to the page.
        }
    }

    /// <summary>Finds the id of the user, and notes it. If that fails, the visitor has no store.</summary>
    private async Task<string?> IdentifyAsync(Task<AuthenticationState> state, int visitors)
    {
        string? userId = null;
        try
        {
            return userId = _options.FindUserId((await state.ConfigureAwait(false)).User);
        }
        finally
        {
            Note(userId, visitors);
        }
    }

    /// <summary>If the user is another one than before, gives back the former user's store, and tells the page.</summary>
    private void Note(string? userId, int visitors)
    {
        UserStoreLease<TStore>? former;
        lock (_gate)
        {
            if (visitors != _visitors) return;
            var hasChanged = _user.IsKnown && _user.Id != userId;
            _user = (true, userId);
            if (!hasChanged) return;
            (former, _lease) = (_lease, null);
        }

        former?.Dispose();
        StoreChanged?.Invoke(this, EventArgs.Empty);
    }

    public void Dispose()
    {
        _visitor.AuthenticationStateChanged -= Follow;
        UserStoreLease<TStore>? last;
        lock (_gate)
        {
            _isDisposed = true;
            (last, _lease) = (_lease, null);
        }

        last?.Dispose();
    }
}
