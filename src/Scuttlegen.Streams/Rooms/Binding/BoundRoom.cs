using System.ComponentModel;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>
/// Keeps a room open while a window shows it: <c>rooms.Bind(store =&gt; new SiteViewModel(store))</c>. Set <see cref="Name"/> on the
/// thread of the user interface. Changes are then reported on that thread. A room is shown once it has synced, or if it holds work of
/// this device.
/// </summary>
/// <typeparam name="T">The view model of an open room.</typeparam>
public sealed class BoundRoom<T> : INotifyPropertyChanged, IDisposable
    where T : class
{
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(2), TimeSpan.FromMinutes(1));

    private readonly Opener _open;
    private readonly Func<string, CancellationToken, Task> _whenHeld;
    private readonly TimeProvider _time;
    private readonly Lock _gate = new();

    // Cancelled when another room is chosen, so that a late result cannot reach that room.
    private CancellationTokenSource? _visit;
    private bool _isDisposed;

    internal BoundRoom(Opener open, Func<string, CancellationToken, Task> whenHeld, TimeProvider time) =>
        (_open, _whenHeld, _time) = (open, whenHeld, time);

    /// <summary>Opens a room. The lease holds a function that creates the view model.</summary>
    internal delegate Task<RoomLease<Func<T>>> Opener(string room, Action<RoomPlaceholder> report, CancellationToken cancellationToken);

    /// <inheritdoc/>
    public event PropertyChangedEventHandler? PropertyChanged;

    /// <summary>
    /// The room to show, or <see langword="null"/> for none. Another name closes the former room. The same name changes nothing, unless
    /// the room <see cref="RoomPlaceholder.IsGone"/>: it is then opened again. So is a room that comes back to the device.
    /// </summary>
    /// <exception cref="ObjectDisposedException">This object was disposed.</exception>
    public string? Name
    {
        get;
        set
        {
            lock (_gate)
            {
                ObjectDisposedException.ThrowIf(_isDisposed, this);
                if (field == value && Placeholder is not { IsGone: true }) return;
                Leave();
                field = value;
                var left = (_visit = new()).Token;
                Show(model: null, value is null ? null : new RoomPlaceholder(), left);
                PropertyChanged?.Invoke(this, new(nameof(Name)));
                if (value is not null) _ = VisitAsync(value, left);
            }
        }
    }

    /// <summary>The view model while the room is open. If it is <see cref="IDisposable"/>, it is disposed when the room closes.</summary>
    public T? Value { get; private set; }

    /// <summary>Why the room is not shown; <see langword="null"/> while it is open, and without a <see cref="Name"/>.</summary>
    public RoomPlaceholder? Placeholder { get; private set; }

    /// <summary>Closes the room, unless something else holds it open.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            Leave();
        }
    }

    private void Leave()
    {
        using var visit = _visit;
        _visit = null;
        visit?.Cancel();
    }

    private async Task VisitAsync(string room, CancellationToken left)
    {
        try
        {
            while (true)
            {
                await ShowWhileOpenAsync(room, left).ConfigureAwait(continueOnCapturedContext: true);

                // Opening it at once would fetch a room that the device has just forgotten.
                await _whenHeld(room, left).ConfigureAwait(continueOnCapturedContext: true);
            }
        }
        catch (Exception closed) when (closed is OperationCanceledException or ObjectDisposedException)
        {
            // Another room was chosen, or the set was disposed, as at a sign-out.
            Show(model: null, new RoomPlaceholder { IsGone = true }, left);
        }
        catch (Exception failure)
        {
            Show(model: null, new RoomPlaceholder { Failure = failure }, left);
        }
    }

    private async Task ShowWhileOpenAsync(string room, CancellationToken left)
    {
        var lease = await OpenAsync(room, left).ConfigureAwait(continueOnCapturedContext: true);
        await using (lease.ConfigureAwait(continueOnCapturedContext: true))
        {
            left.ThrowIfCancellationRequested();
            if (lease.Ended.IsCompleted)
            {
                Show(model: null, new RoomPlaceholder { IsGone = true }, left);
                return;
            }

            var model = lease.Store();

            // Other leases share the store.
            using var owned = model is IGossipStore ? null : model as IDisposable;
            Show(model, placeholder: null, left);
            await lease.Ended.WaitAsync(left).ConfigureAwait(continueOnCapturedContext: true);
            Show(model: null, new RoomPlaceholder { IsGone = true }, left);
        }
    }

    private async Task<RoomLease<Func<T>>> OpenAsync(string room, CancellationToken left)
    {
        for (var pause = Retries.First; ; pause = Retries.After(pause))
        {
            // Reports are posted, so one may arrive after its attempt has ended.
            var isOver = false;
            Exception refusal;
            try
            {
                return await _open(room, Report, left).ConfigureAwait(continueOnCapturedContext: true);
            }
            catch (Exception failure) when (failure is UnauthorizedAccessException or IOException)
            {
                refusal = failure;
            }
            finally
            {
                lock (_gate) isOver = true;
            }

            var pausing = Task.Delay(pause, _time, left);
            Show(model: null, new RoomPlaceholder { Failure = refusal }, left);
            await pausing.ConfigureAwait(continueOnCapturedContext: true);

            void Report(RoomPlaceholder placeholder)
            {
                lock (_gate)
                {
                    // Each attempt begins without a connection. The host's last refusal says more than that.
                    var isRefused = Placeholder?.Failure is UnauthorizedAccessException && placeholder.Delay is (SyncCause.None, _);
                    if (!isOver && !isRefused) Show(model: null, placeholder, left);
                }
            }
        }
    }

    private void Show(T? model, RoomPlaceholder? placeholder, CancellationToken left)
    {
        lock (_gate)
        {
            if (left.IsCancellationRequested) return;
            var before = (Value, Placeholder);
            (Value, Placeholder) = (model, placeholder);
            if (!ReferenceEquals(before.Value, model)) PropertyChanged?.Invoke(this, new(nameof(Value)));
            if (before.Placeholder != placeholder) PropertyChanged?.Invoke(this, new(nameof(Placeholder)));
        }
    }
}
