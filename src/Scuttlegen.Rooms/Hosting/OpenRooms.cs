using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>The open rooms of this instance, whatever their state.</summary>
internal interface IOpenRooms
{
    /// <summary>Whether a room is open, or about to open or close.</summary>
    bool Contains(string name);

    /// <summary>Whether a room has failed to open, or needs a later version of the application.</summary>
    bool CannotServe(string name);

    /// <summary>Closes a room if it is open, even if it is in use.</summary>
    Task CloseAsync(string name);

    /// <summary>Closes all rooms, and opens no more. Does not wait until rooms have folded their logs.</summary>
    Task StopAsync();
}

/// <summary>Opens rooms when they are used, and closes them when they are idle. All members may be called from any thread.</summary>
/// <param name="host">The host.</param>
/// <param name="sessions">Hears of each write.</param>
[SuppressMessage("Design", "CA1001", Justification = "A source of cancellation without a timer holds nothing to release.")]
internal sealed class OpenRooms<TState>(HostParts<TState> host, Sessions<TState> sessions) : IOpenRooms
{
    // How much longer an idle room stays open if it has unfinished work.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Slot> _slots = [];

    // The rooms that have failed to open or while they were open, until they have closed well or opened elsewhere.
    private readonly Failures<string, RoomFailure> _failures =
        new(host.Time, new Backoff(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(5)));
    private readonly CancellationTokenSource _stop = new();

    public bool IsStopped => _stop.IsCancellationRequested;

    public int Count
    {
        get
        {
            lock (_gate) return _slots.Count;
        }
    }

    /// <summary>The rooms that are open now. They may close at any time.</summary>
    public List<HostedRoom<TState>> List(bool includesClosing = false)
    {
        lock (_gate)
        {
            var slots = _slots.Values.Where(slot => slot.Room is not null && (includesClosing || slot.Closing is null));
            return [.. slots.Select(static slot => slot.Room!)];
        }
    }

    /// <summary>The open rooms and the failures of one moment. With two calls, a room that opens in between would be in neither.</summary>
    public Snapshot TakeSnapshot()
    {
        lock (_gate)
        {
            var closed = _failures.All.Where(failure => _slots.GetValueOrDefault(failure.Key) is not { Room: not null, HasFailed: false });
            var opening = _slots.Values.Where(slot => slot is { Room: null, Closing: null } && _failures.Find(slot.Name) is null);
            return new(
                List(includesClosing: true),
                [.. closed.Select(static each => (each.Key, each.Value.Why.Cause, each.Value.Since))],
                [.. opening.Select(static slot => (slot.Name, slot.CreatedAt))]);
        }
    }

    /// <summary>The closed rooms whose pause after a failure is over.</summary>
    public List<string> ListRetryable()
    {
        lock (_gate) return [.. _failures.All.Select(static each => each.Key).Where(IsRetryable)];
    }

    /// <summary>Forgets the failure of a room that is gone or has opened elsewhere, unless it has just failed here again.</summary>
    public void ForgetFailure(string name)
    {
        lock (_gate)
        {
            if (IsRetryable(name)) _failures.Forget(name);
        }
    }

    /// <summary>Lets a room that has failed be opened again at once.</summary>
    public void EndPause(string name) => _failures.EndPause(name);

    public bool Contains(string name)
    {
        lock (_gate) return _slots.ContainsKey(name);
    }

    public bool CannotServe(string name)
    {
        if (Find(name) is { } room) return room.NeedsLaterVersion;
        lock (_gate) return !_slots.ContainsKey(name) && _failures.Find(name) is not null;
    }

    /// <summary>The rooms that are open, or about to open or close.</summary>
    public List<string> Names()
    {
        lock (_gate) return [.. _slots.Keys];
    }

    /// <summary>The version of a room; <see langword="null"/> if there is no such room.</summary>
    public Task<byte[]?> FindVersionAsync(string name) =>
        !host.Database.StoresVersions && Find(name) is { } room
            ? Task.FromResult<byte[]?>(room.Version)
            : host.Database.FindVersionAsync(name);

    /// <summary>Looks up those of some rooms that exist.</summary>
    public async Task<Dictionary<string, RoomNews>> FindNewsAsync(List<string> names)
    {
        var stored = await host.Rooms.FindNewsAsync(names).ConfigureAwait(false);
        return stored.ToDictionary(
            static news => news.Name,
            news => !host.Database.StoresVersions && Find(news.Name) is { } room ? news with { Version = room.Version } : news);
    }

    public async Task<bool> ExistsAsync(string name) =>
        Find(name) is not null || (RoomMessage.IsName(name) && await FindVersionAsync(name).ConfigureAwait(false) is not null);

    /// <summary>Opens a room if it is closed. It stays open until the result is disposed.</summary>
    /// <param name="name">The room.</param>
    /// <param name="isVisit">Whether more uses are likely. If not, the room closes as soon as its work is done.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="KeyNotFoundException">There is no such room.</exception>
    /// <exception cref="IOException">Too many rooms are in use, or this one has failed a short time ago.</exception>
    public Task<Use> UseAsync(string name, bool isVisit, CancellationToken cancellationToken) =>
        UseAsync(name, isVisit, beforeWork: null, cancellationToken);

    /// <summary>If this call opens the room, the room's work begins only when <paramref name="beforeWork"/> has ended in any way.</summary>
    public async Task<Use> UseAsync(
        string name, bool isVisit, Func<HostedRoom<TState>, Task>? beforeWork, CancellationToken cancellationToken)
    {
        if (!await ExistsAsync(name).ConfigureAwait(false)) throw RoomList.NotFound(name);
        while (true)
        {
            var (slot, closing) = Take(name, isVisit, beforeWork);
            if (slot is null)
            {
                await closing!.WaitAsync(cancellationToken).ConfigureAwait(false);
                continue;
            }

            try
            {
                return new Use(await slot.Opening.WaitAsync(cancellationToken).ConfigureAwait(false), () => Release(slot));
            }
            catch
            {
                Release(slot);
                throw;
            }
        }
    }

    /// <summary>Begins to close the rooms that have been idle long enough.</summary>
    public void CloseIdle()
    {
        lock (_gate)
        {
            foreach (var slot in _slots.Values.Where(slot => HasIdledFor(slot, TimeSpan.Zero)))
            {
                if (HasIdledFor(slot, Patience)) Close(slot);
                else if (slot.Checking.IsCompleted) slot.Checking = Task.Run(() => CloseIfDone(slot));
            }
        }
    }

    public Task CloseAsync(string name)
    {
        lock (_gate) return _slots.TryGetValue(name, out var slot) ? Close(slot) : Task.CompletedTask;
    }

    /// <summary>Closes a deleted room, and forgets its failures.</summary>
    public async Task DropAsync(string name)
    {
        await CloseAsync(name).ConfigureAwait(false);
        _failures.Forget(name);
    }

    public Task StopAsync()
    {
        lock (_gate)
        {
            // Callbacks must not run under the lock.
            _ = _stop.CancelAsync();
            return Task.WhenAll(_slots.Values.Select(slot => Close(slot)).ToList());
        }
    }

    /// <summary>Needs the lock.</summary>
    private bool IsRetryable(string name) => !_slots.ContainsKey(name) && _failures.Find(name) is not null && _failures.IsDue(name);

    /// <summary>Needs the lock. Whether a room has been idle for some time beyond its timeout.</summary>
    private bool HasIdledFor(Slot slot, TimeSpan more) =>
        host.Time.GetElapsedTime(slot.UsedAt) - (slot.WasVisited ? host.Options.IdleTimeout : TimeSpan.Zero) >= more && slot.IsIdle;

    /// <summary>Asking a room takes the lock of its store, which a slow reducer may hold. No other room must wait for that.</summary>
    private void CloseIfDone(Slot slot)
    {
        if (!slot.Room!.IsDone) return;
        lock (_gate)
        {
            if (HasIdledFor(slot, TimeSpan.Zero)) Close(slot);
        }
    }

    private HostedRoom<TState>? Find(string name)
    {
        lock (_gate) return _slots.GetValueOrDefault(name)?.Room;
    }

    /// <returns>The room's slot, or else a closing to wait for.</returns>
    private (Slot? Slot, Task? Closing) Take(string name, bool isVisit, Func<HostedRoom<TState>, Task>? beforeWork)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_stop.IsCancellationRequested, typeof(RoomHost<TState>));
            if (!_slots.TryGetValue(name, out var slot))
            {
                if (_failures.Find(name) is { Why.Cause: var why } && !_failures.IsDue(name))
                    throw new IOException($"The room '{name}' has failed a moment ago: {why.Message}", why);
                if (_slots.Count >= host.Options.MaxOpenRooms) return (null, MakeRoom());
                _slots.Add(name, slot = new Slot(name, host.Time.GetUtcNow()));
                var cause = TraceCause.Current;
                slot.Opening = CleanContext.RunAsync(() => OpenAsync(slot, cause, beforeWork));
            }

            if (slot.Closing is not null) return (null, slot.Closing);
            (slot.Users, slot.WasVisited) = (slot.Users + 1, slot.WasVisited || isVisit);
            return (slot, null);
        }
    }

    /// <summary>Needs the lock. Returns a closing that will free a slot.</summary>
    private Task MakeRoom() =>
        _slots.Values.Where(static slot => slot is { Users: 0, Closing: null, Room.State: not WorkState.Busy })
            .MinBy(static slot => (!slot.IsIdle, slot.WasVisited, slot.UsedAt)) is { } unused ? Close(unused)
        : _slots.Values.Select(static slot => slot.Closing).FirstOrDefault(static closing => closing is not null)
            ?? throw FullHost.Create(_slots.Count);

    private void Release(Slot slot)
    {
        lock (_gate) (slot.Users, slot.UsedAt) = (slot.Users - 1, host.Time.GetTimestamp());
    }

    private async Task<HostedRoom<TState>> OpenAsync(Slot slot, ActivityContext? cause, Func<HostedRoom<TState>, Task>? beforeWork)
    {
        try
        {
            var failed = _failures.Find(slot.Name)?.Why;
            var room = await HostedRoom<TState>.OpenAsync(host, slot.Name, sessions.NoteChanged, cause, failed, beforeWork, _stop.Token)
                .ConfigureAwait(false);
            lock (_gate) (slot.Room, slot.UsedAt) = (room, host.Time.GetTimestamp());
            _ = CloseAfterFailureAsync(slot, room);
            return room;
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            throw new ObjectDisposedException(typeof(RoomHost<TState>).FullName);
        }
        catch (RoomDeletedException)
        {
            _ = CloseAsync(slot.Name);
            throw;
        }
        catch (Exception failure)
        {
            Fail(slot, failure);
            throw;
        }
    }

    private async Task CloseAfterFailureAsync(Slot slot, HostedRoom<TState> room)
    {
        if ((await room.Failed.ConfigureAwait(false)).Exception?.InnerException is { } failure) Fail(slot, failure);
    }

    private void Fail(Slot slot, Exception cause)
    {
        host.Logger.RoomFailed(cause, slot.Name);
        var failure = slot.Room is { } room ? new RoomFailure(cause, host.Time.GetUtcNow(), room.Progress.Find())
            : _failures.Find(slot.Name)?.Why is { } earlier ? earlier with { Cause = cause }
            : new RoomFailure(cause, slot.CreatedAt, Unfinished: []);
        lock (_gate)
        {
            // A room that has worked for a while since its last failure begins with the shortest pause again.
            if (slot.Room is not null && _failures.Find(slot.Name) is { } last
                && host.Time.GetElapsedTime(last.At) >= last.Pause + Patience)
            {
                _failures.Forget(slot.Name);
            }

            _failures.Note(slot.Name, failure);
            slot.HasFailed = true;
            Close(slot);
        }
    }

    /// <summary>Needs the lock. The result never fails.</summary>
    private Task Close(Slot slot) => slot.Closing ??= CleanContext.RunAsync(async () =>
    {
        await ((Task)slot.Opening).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        try
        {
            if (slot.Room is { } room) await room.DisposeAsync().ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            Fail(slot, failure);
        }

        lock (_gate)
        {
            _slots.Remove(slot.Name);
            if (!slot.HasFailed) _failures.Forget(slot.Name);
        }
    });

    /// <summary>The rooms that are open or closing, those that have failed and are not open, and the others that are opening.</summary>
    internal sealed record Snapshot(
        List<HostedRoom<TState>> Open,
        List<(string Room, Exception Cause, DateTimeOffset Since)> Failures,
        List<(string Room, DateTimeOffset Since)> Opening);

    /// <summary>Keeps a room open.</summary>
    internal sealed class Use(HostedRoom<TState> room, Action release) : IDisposable
    {
        public HostedRoom<TState> Room => room;

        public void Dispose() => release();
    }

    /// <summary>A room from the beginning of its opening to the end of its closing. Needs the lock.</summary>
    private sealed class Slot(string name, DateTimeOffset createdAt)
    {
        public string Name => name;

        public DateTimeOffset CreatedAt => createdAt;

        public Task<HostedRoom<TState>> Opening { get; set; } = null!;

        public HostedRoom<TState>? Room { get; set; }

        public Task? Closing { get; set; }

        public Task Checking { get; set; } = Task.CompletedTask;

        public int Users { get; set; }

        public long UsedAt { get; set; }

        public bool WasVisited { get; set; }

        public bool HasFailed { get; set; }

        public bool IsIdle => this is { Users: 0, Closing: null, Room.State: WorkState.Idle };
    }
}
