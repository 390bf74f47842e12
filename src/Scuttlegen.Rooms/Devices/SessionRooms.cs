using System.Text;

namespace Scuttlegen.Rooms;

/// <summary>The rooms that one connection has open. Its session makes one call at a time.</summary>
internal sealed class SessionRooms<TState>(
    HostParts<TState> host,
    OpenRooms<TState> rooms,
    IRoomRouter<TState> router,
    Session<TState> session,
    SignedInUser user,
    ITransport transport,
    CancellationToken stop)
{
    // A device may have lost many rooms at once. Refusals of further names are delayed, which slows guessing.
    private const int FreeRefusals = 1088;
    private static readonly TimeSpan RefusalDelay = TimeSpan.FromMilliseconds(100);

    private readonly Dictionary<string, ISeat> _open = [];
    private readonly HashSet<string> _refused = [];
    private readonly SessionHandIn<TState> _handIn = new(host, router, session, user, stop);
    private readonly SessionCopies<TState> _copies = new(host, router, session, user, stop);
    private SessionReturn<TState>? _return;

    public bool IsReturning => _return is not null;

    /// <summary>Asks the device for all its rooms, if it has not returned them since the last restore.</summary>
    public async Task AskForReturnAsync()
    {
        if (await host.Restores.FindAwaitingAsync(session.Key).ConfigureAwait(false) is not { } restore) return;
        _return = new SessionReturn<TState>(host, router, session, restore);
        session.Send(RoomMessageType.Restored, "", default);
    }

    public Task HandleAsync(RoomMessage message) => message switch
    {
        { Type: RoomMessageType.Returned } => Interlocked.Exchange(ref _return, null)?.FinishAsync() ?? Task.CompletedTask,
        { Type: RoomMessageType.Dropped } => _return?.CompareAsync(message.Content, stop) ?? Task.CompletedTask,
        { Type: RoomMessageType.Hello } => SayHello(),
        { Type: RoomMessageType.Copies } => _copies.SendAsync(message),
        { Room: "" } => Task.CompletedTask,
        { Type: RoomMessageType.Open } => EnterAsync(message.Room),
        { Type: RoomMessageType.Return } when _return is not null => ReturnAsync(_return, message),
        { Type: RoomMessageType.Close } => LeaveAsync(message.Room),
        { Type: RoomMessageType.Deleted } when _return is not null && DeletionProof.Verify(host, message) is { } nonce =>
            host.Deletions.NoteReturnedAsync(message.Room, nonce),
        { Type: RoomMessageType.HandIn } => _handIn.HandleAsync(message),
        { Type: RoomMessageType.ErasedFile } => SendErasedFilesAsync(message.Room),
        _ => Task.CompletedTask,
    };

    public async Task RecheckAsync()
    {
        _refused.Clear();
        foreach (var room in _open.Keys.ToList()) await EnterAsync(room).ConfigureAwait(false);
        session.Watches.RecheckAll();
    }

    public async Task LeaveAllAsync()
    {
        foreach (var room in _open.Keys.ToList()) await LeaveAsync(room).ConfigureAwait(false);
    }

    /// <summary>Lets the device into a room, changes what it may do there, or puts it out.</summary>
    public async Task EnterAsync(string room)
    {
        Decision? decision = null;
        try
        {
            // A room that does not exist looks like a forbidden one.
            decision = await host.AuthorizeAsync(user, room, stop).ConfigureAwait(false);
            var mayTry = _open.ContainsKey(room) || await MayEnterAsync(room, decision).ConfigureAwait(false);
            if (mayTry && await TryEnterAsync(room, decision).ConfigureAwait(false)) return;
            await LeaveAsync(room).ConfigureAwait(false);
            await DelayRefusalAsync(room).ConfigureAwait(false);
            session.Send(RoomMessageType.Forbidden, room, "The user may not enter this room, or it does not exist."u8.ToArray());
            session.Watches.Recheck(room);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            // Authorize is the application's code, and may throw anything. The device is not told what.
            host.Logger.RoomNotEntered(failure, room, session.Remote);
            await LeaveAsync(room).ConfigureAwait(false);
            await DelayRefusalAsync(room).ConfigureAwait(false);
            var cause = decision is null ? "It cannot check what the user may do." : Describe(failure);
            var sentence = Encoding.UTF8.GetBytes($"{RoomMessage.CannotOpen(room)} {cause}".TrimEnd());
            var code = decision is not null && FullHost.IsCauseOf(failure) ? UnavailableCode.HostIsFull : UnavailableCode.Failure;
            session.Send(new RoomMessage(RoomMessageType.Unavailable, room, sentence) { Code = code });
        }
    }

    /// <summary>Names the kind of a failure. Its own message may hold paths and addresses.</summary>
    /// <returns><see langword="null"/> if the room may only be moving to another instance.</returns>
    private string? Describe(Exception failure) =>
        FullHost.IsCauseOf(failure) ? "It has too many rooms in use."
        : router is not LocalRouter<TState> ? null
        : failure is IOException or StoreFaultedException ? "The room's storage is full, fails, or cannot be reached."
        : "The room has failed, and the host's log says why.";

    private async Task ReturnAsync(SessionReturn<TState> returning, RoomMessage request)
    {
        var room = request.Room;
        try
        {
            if (_open.TryGetValue(room, out var seat)) returning.Begin(request, seat.Genesis, stop);
            else if (!await MayEnterAsync(room, await host.AuthorizeAsync(user, room, stop).ConfigureAwait(false)).ConfigureAwait(false))
                returning.Refuse(room);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            host.Logger.RoomNotReturned(failure, room, session.Remote);
        }

        if (!_open.ContainsKey(room)) await DelayRefusalAsync(room).ConfigureAwait(false);
    }

    private async Task<bool> MayEnterAsync(string room, Decision decision) =>
        decision.Access is not null && await rooms.ExistsAsync(room).ConfigureAwait(false);

    private async Task<bool> TryEnterAsync(string room, Decision decision)
    {
        if (_open.TryGetValue(room, out var seat)) return await seat.UpdateAsync(decision, stop).ConfigureAwait(false);
        if (_open.Count == RoomMessage.MaxOpen) throw new IOException($"The device has {RoomMessage.MaxOpen} rooms open already.");
        seat = await router.EnterAsync(room, session.Key, decision, transport, session.End, stop).ConfigureAwait(false);
        if (seat is null) return false;
        _open.Add(room, seat);
        await session.Watches.NoteEnteredAsync(room, seat.Genesis).ConfigureAwait(false);
        session.Send(RoomMessageType.Opened, room, seat.Genesis.Bytes);
        return true;
    }

    private async Task LeaveAsync(string room)
    {
        if (_open.Remove(room, out var seat)) await seat.DisposeAsync().ConfigureAwait(false);
    }

    private Task SayHello()
    {
        session.Send(new RoomMessage(RoomMessageType.Hello, "", Encoding.ASCII.GetBytes(string.Join(' ', session.Kinds))));
        return Task.CompletedTask;
    }

    private async Task SendErasedFilesAsync(string room)
    {
        if (!_open.ContainsKey(room))
        {
            session.Send(RoomMessageType.ErasedFile, room, new byte[1]);
            return;
        }

        var erased = host.Files is { } files ? await files.List.FindErasedAsync(room).ConfigureAwait(false) : [];
        foreach (var reference in erased.Append("")) session.Send(RoomMessageType.ErasedFile, room, Encoding.ASCII.GetBytes(reference));
    }

    private Task DelayRefusalAsync(string room)
    {
        if (_refused.Count < FreeRefusals) _refused.Add(room);
        return _refused.Contains(room) ? Task.CompletedTask : Task.Delay(RefusalDelay, host.Time, stop);
    }
}
