using System.Text;
using Scuttlegen.People;
using Scuttlegen.Streams;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>A device's connection to a host. After each connect it proves the key, and asks again for its open and watched rooms.</summary>
internal sealed class HostConnection : ITransportReceiver, IAsyncDisposable
{
    private static readonly TimeSpan RetryUnavailable = TimeSpan.FromSeconds(5), RetryForbidden = TimeSpan.FromMinutes(1);

    private readonly StreamTransport _transport;
    private readonly ISigner _signer;
    private readonly StreamTransportOptions _options;
    private readonly string _host, _kind;
    private readonly TimeProvider _time;
    private readonly TimeSpan _nextAttempt;

    // The transport calls the receiver under its own lock. So only links are used under this one.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Seat> _seats = [];
    private ITransportLink? _link;
    private byte[]? _challenge;
    private string? _ticket;
    private byte[] _provedSalt = [];

    // The further kinds of rooms that the host has named last. Only the owner of the socket learns them.
    private readonly HostConnection _owner;
    private volatile string[]? _kinds;

    // The transport reports a refusal only once, however often the host repeats it.
    private (ConnectionRefusal Refusal, string Reason)? _refused;
    private string? _whyOffline;
    private bool _isDisposed, _hasFailed;

    // Whether the host has accepted the key since the user was last signed out.
    private bool _wasAccepted;

    /// <param name="options">Says which host to dial.</param>
    /// <param name="host">The name of that host.</param>
    /// <param name="signer">The device's key. The connection owns it.</param>
    public HostConnection(StreamTransportOptions options, string host, ISigner signer)
        : this(options, host, signer, owner: null, kind: "")
    {
    }

    /// <summary>Connects a further kind of rooms over the socket of another connection.</summary>
    public HostConnection(HostConnection owner, string kind, ISigner signer)
        : this(owner._options, owner._host, signer, owner, kind)
    {
    }

    private HostConnection(StreamTransportOptions options, string host, ISigner signer, HostConnection? owner, string kind)
    {
        (_options, _host, _signer, _time, _kind) = (options, host, signer, options.TimeProvider, kind);
        _owner = owner ?? this;
        _transport = owner?._transport ?? new StreamTransport(options);
        owner?.Heard += ShareRefusal;
        Watched = new WatchedRooms(_gate, Send);
        _nextAttempt = options.ReconnectDelayMax + TimeSpan.FromSeconds(1);
    }

    /// <summary>How long a first opening waits for a host that answers, but cannot serve the room. A failover may take that long.</summary>
    public static TimeSpan LongestOutage { get; } = TimeSpan.FromMinutes(5);

    /// <summary>Raised under the lock with the reason why a room does not open now. Without a room, it holds for all.</summary>
    public event Action<string?, SyncCause, string>? Delayed;

    /// <summary>Raised under the lock after each connect.</summary>
    public event Action? Connected;

    /// <summary>Raised under the lock with a room that is forbidden, or that the host cannot open now.</summary>
    public event Action<string, RoomMessageType>? RoomRefused;

    /// <summary>Raised under the lock with each message of the host, after the connection has handled it.</summary>
    public event Action<RoomMessage>? Heard;

    /// <summary>Raised under the lock with the <see cref="Salt"/> of a key that the host would let the device replace.</summary>
    public event Action<byte[]>? KeyRetired;

    public WatchedRooms Watched { get; }

    /// <summary>Turns the configured key into the present one; empty if that was never renewed.</summary>
    public byte[] Salt { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); } = [];

    /// <summary>The id of the host's last restore, or 0, as its last challenge has named it.</summary>
    public ulong? Restore { get; private set; }

    /// <summary>Whether the last attempt to connect has failed. A connection that has just ended does not count.</summary>
    public bool IsUnreachable
    {
        get
        {
            lock (_gate) return !IsConnected && (_hasFailed || _refused is not null);
        }
    }

    /// <summary>Whether the host is to say when the user has lost a room.</summary>
    public bool WantsDenials
    {
        get;
        set
        {
            lock (_gate)
            {
                field = value;
                SayHello();
            }
        }
    }

    /// <summary>Whether the key was proved on the present connection, and the host has not refused it.</summary>
    public bool IsConnected { get; private set; }

    /// <summary>The challenge of the present connection, if any. It shows that an HTTP request comes from this device.</summary>
    public string? Ticket
    {
        get
        {
            lock (_gate) return IsConnected ? _ticket : null;
        }
    }

    /// <summary>A device that is running when its user is deleted must not bring the user back, even if its tokens look fresh.</summary>
    private bool MayRenewKey => _signer is IRenewableSigner && !_wasAccepted;

    public async Task StartAsync()
    {
        var link = await _transport.JoinAsync(RoomMessage.StoreOf(_kind), Source.NewIncarnation(_signer.Peer), this).ConfigureAwait(false);
        lock (_gate)
        {
            // The challenge may have come before the link was known.
            _link = link;
            Prove();
        }
    }

    /// <summary>Asks for a room. The result is the transport of its store. Disposing it leaves the room.</summary>
    /// <param name="room">The name.</param>
    /// <param name="known">The genesis, if the device has it already.</param>
    /// <exception cref="InvalidOperationException">Too many rooms are open.</exception>
    public Seat Enter(string room, Genesis? known)
    {
        lock (_gate)
        {
            if (_seats.Count == RoomMessage.MaxOpen)
                throw new InvalidOperationException($"At most {RoomMessage.MaxOpen} rooms can be open at a time. Dispose some leases.");
            var seat = _seats[room] = new Seat(this, room, known);
            seat.Ask();
            if (!IsConnected && _whyOffline is { } reason) Delayed?.Invoke(room, SyncCause.None, reason);

            // The user may just have signed in, so an earlier refusal counts only if the next attempt does not end it.
            if (_refused is not null || (_owner != this && !IsConnected)) seat.Retry.Change(_nextAttempt, Timeout.InfiniteTimeSpan);
            return seat;
        }
    }

    /// <inheritdoc cref="HostProbe.AskAsync"/>
    public Task<ulong?> ProbeAsync() => CleanContext.RunAsync(() => HostProbe.AskAsync(_options, _kind, _signer.Peer));

    public void Reconnect()
    {
        foreach (var connection in _transport.Connections) _ = connection.DisposeAsync().AsTask();
    }

    /// <summary>Locks all rooms out, after a <see cref="KeyRetired"/> that has not led to a new key.</summary>
    public void RefuseKey(string reason) => Handle(new RoomMessage(RoomMessageType.Forbidden, Content: Encoding.UTF8.GetBytes(reason)));

    /// <summary>Sends a message, unless the connection with this <see cref="Ticket"/> has ended.</summary>
    public void Send(RoomMessage message, string ticket)
    {
        lock (_gate)
        {
            if (_ticket == ticket) Send(message);
        }
    }

    public async ValueTask DisposeAsync()
    {
        lock (_gate) (_isDisposed, IsConnected) = (true, false);
        _owner.Heard -= ShareRefusal;
        if (_owner == this) await _transport.DisposeAsync().ConfigureAwait(false);
        else if (_link is not null) await _link.DisposeAsync().ConfigureAwait(false);
        _signer.Dispose();
    }

    void ITransportReceiver.OnFrame(ReadOnlySpan<byte> frame)
    {
        if (RoomMessage.TryRead(frame, mostBytes: int.MaxValue) is { } message) Handle(message);
    }

    /// <summary>If the host refuses the owner of the socket, it may close that before it has answered this kind.</summary>
    private void ShareRefusal(RoomMessage message)
    {
        if (message is { Room: "", Type: RoomMessageType.Forbidden or RoomMessageType.SignIn or RoomMessageType.Denied })
            Handle(message with { Number = null });
    }

    private void Handle(RoomMessage message)
    {
        var (type, room, content) = message;
        lock (_gate)
        {
            if (_isDisposed) return;
            var seat = _seats.GetValueOrDefault(room);
            switch (type)
            {
                case RoomMessageType.Challenge when content.Length == RoomMessage.ChallengeSize:
                    (_challenge, Restore) = (content.ToArray(), message.Number);
                    Prove();
                    break;
                case RoomMessageType.Opened:
                    seat?.Opened(content.Span);
                    break;
                case RoomMessageType.Hello:
                    _kinds = Encoding.ASCII.GetString(content.Span).Split(' ');
                    _wasAccepted = true;
                    break;
                case RoomMessageType.Version when room.Length > 0:
                    Watched.NoteVersion(room, content.Span);
                    break;
                case RoomMessageType.Deleted:
                    seat?.Deleted(content.Span);
                    break;
                case RoomMessageType.Forbidden when room.Length == 0 && message.Number == 1 && MayRenewKey:
                    IsConnected = false;
                    KeyRetired?.Invoke(_provedSalt);
                    return;
                case RoomMessageType.Forbidden or RoomMessageType.SignIn when room.Length == 0:
                    var refusal = type == RoomMessageType.SignIn ? ConnectionRefusal.Unauthenticated : ConnectionRefusal.Forbidden;
                    IsConnected = false;
                    foreach (var each in _seats.Values) each.Refused(refusal, Encoding.UTF8.GetString(content.Span));
                    break;
                case RoomMessageType.Forbidden:
                    seat?.Refused(ConnectionRefusal.Forbidden, Encoding.UTF8.GetString(content.Span));
                    seat?.Retry.Change(RetryForbidden, Timeout.InfiniteTimeSpan);
                    RoomRefused?.Invoke(room, type);
                    break;
                case RoomMessageType.Unavailable when room.Length == 0:
                    foreach (var each in _seats.Values) each.Unavailable(message);
                    break;
                case RoomMessageType.Unavailable:
                    seat?.Unavailable(message);
                    seat?.Retry.Change(RetryUnavailable, Timeout.InfiniteTimeSpan);
                    RoomRefused?.Invoke(room, type);
                    break;
            }

            Heard?.Invoke(message);
        }
    }

    // The host speaks first.
    void ITransportReceiver.OnConnected()
    {
    }

    void ITransportReceiver.OnDisconnected(string reason)
    {
        lock (_gate)
        {
            (_hasFailed, IsConnected, _whyOffline) = (!IsConnected, false, reason);
            Delayed?.Invoke(null, SyncCause.None, reason);
        }
    }

    void ITransportReceiver.OnRefused(ConnectionRefusal refusal, string reason)
    {
        lock (_gate)
        {
            (IsConnected, _refused) = (false, (refusal, reason));
            _wasAccepted &= refusal != ConnectionRefusal.Unauthenticated;
            foreach (var seat in _seats.Values) seat.Refused(refusal, reason);
        }
    }

    // A lost message is not repeated, so begin again.
    void ITransportReceiver.OnFramesLost(string reason) => Reconnect();

    private void Prove()
    {
        if (_link is null || Interlocked.Exchange(ref _challenge, null) is not { } challenge) return;
        _provedSalt = Salt;
        using var renewed = _provedSalt is [] ? null : (_signer as IRenewableSigner)?.Renew(_provedSalt);
        var signer = renewed ?? _signer;
        var proof = new byte[PeerId.Size + signer.SignatureSize];
        signer.Peer.CopyTo(proof);
        signer.Sign(RoomMessage.ToSign(challenge, _host), proof.AsSpan(PeerId.Size));
        (IsConnected, _refused, _ticket) = (true, null, Convert.ToHexStringLower(challenge));
        Send(new RoomMessage(RoomMessageType.Proof, Content: proof));
        SayHello();
        foreach (var seat in _seats.Values) seat.Ask();
        Watched.NoteConnected();
        Connected?.Invoke();
    }

    private void SayHello() => Send(new RoomMessage(RoomMessageType.Hello, Content: new[] { Convert.ToByte(WantsDenials) }));

    private void Send(RoomMessage message)
    {
        if (IsConnected) message.SendOver(_link!);
    }

    /// <summary>The device's place in one room. Its members need the connection's lock, unless they are those of a transport.</summary>
    internal sealed class Seat : ITransport
    {
        private readonly HostConnection _connection;
        private readonly string _room;
        private readonly TaskCompletionSource<Genesis> _genesis = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private (ConnectionRefusal Refusal, string Reason)? _refused;
        private long? _unavailableSince;
        private TaskCompletionSource _answered = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private volatile bool _isReplaced;

        public Seat(HostConnection connection, string room, Genesis? known)
        {
            (_connection, _room) = (connection, room);
            if (known is not null) _genesis.SetResult(known);
            Retry = connection._time.CreateTimer(_ => AskAgain(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        /// <summary>The room's genesis. Fails if the host refuses first, or cannot open the room.</summary>
        public Task<Genesis> Genesis => _genesis.Task;

        /// <summary>The room's store, once it has joined.</summary>
        public ITransportReceiver? Receiver { get; private set; }

        public ITimer Retry { get; }

        private ReadOnlyMemory<byte> Nonce => Genesis.IsCompletedSuccessfully ? Genesis.Result.Nonce : default;

        public void Ask()
        {
            if (_answered.Task.IsCompleted) _answered = new(TaskCreationOptions.RunContinuationsAsynchronously);
            _connection.Send(new RoomMessage(RoomMessageType.Open, _room, Nonce));
        }

        /// <summary>Whether the host is connected, and has no other room under this name. Needs no lock.</summary>
        public async Task<bool> MayUploadAsync(CancellationToken cancellationToken)
        {
            if (_connection.Ticket is null) return false;
            await _answered.Task.WaitAsync(cancellationToken).ConfigureAwait(false);
            return !_isReplaced;
        }

        public void Opened(ReadOnlySpan<byte> bytes)
        {
            _refused = null;
            var genesis = Scuttlegen.Genesis.FromBytes(bytes);
            _isReplaced = !_genesis.TrySetResult(genesis) && Genesis.IsCompletedSuccessfully && !genesis.Equals(Genesis.Result);
            _answered.TrySetResult();
            if (!_isReplaced) return;
            var reason = $"The host has another room with the name '{_room}' than this device. To enter it, call ForgetAsync first.";
            Refused(ConnectionRefusal.Forbidden, reason);
        }

        public void Deleted(ReadOnlySpan<byte> content)
        {
            if (Nonce.IsEmpty || !content.StartsWith(Nonce.Span)) return;
            _isReplaced = true;
            Refused(ConnectionRefusal.Forbidden, "The room was deleted.");
        }

        public void Refused(ConnectionRefusal refusal, string reason)
        {
            _refused = (refusal, reason);
            _answered.TrySetResult();
            if (!Genesis.IsCompleted) _genesis.SetException(new UnauthorizedAccessException($"The room '{_room}' is not open. {reason}"));
            Receiver?.OnRefused(refusal, reason);
        }

        /// <summary>A first opening fails once the host has said this for <see cref="LongestOutage"/>.</summary>
        public void Unavailable(RoomMessage message)
        {
            var reason = Encoding.UTF8.GetString(message.Content.Span);
            _unavailableSince ??= _connection._time.GetTimestamp();
            if (!Genesis.IsCompleted && _connection._time.GetElapsedTime(_unavailableSince.Value) > LongestOutage)
                _genesis.SetException(new TransportUnavailableException(reason));
            var isFull = message.Code == UnavailableCode.HostIsFull;
            _connection.Delayed?.Invoke(_room, isFull ? SyncCause.ServerFull : SyncCause.ServerFailure, reason);
            _refused = (isFull ? ConnectionRefusal.ServerFull : ConnectionRefusal.ServerFailure, reason);
            Receiver?.OnRefused(_refused.Value.Refusal, reason);
        }

        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
        {
            lock (_connection._gate)
            {
                Receiver = receiver;
                if (_refused is var (refusal, reason)) receiver.OnRefused(refusal, reason);
            }

            return _connection._transport.JoinAsync(store, self, receiver, cancellationToken);
        }

        public ValueTask DisposeAsync()
        {
            lock (_connection._gate)
            {
                Retry.Dispose();
                if (_connection._seats.GetValueOrDefault(_room) == this && _connection._seats.Remove(_room))
                    _connection.Send(new RoomMessage(RoomMessageType.Close, _room));
            }

            return default;
        }

        /// <summary>A host that lacks this kind of rooms never answers.</summary>
        private void CheckKind()
        {
            if (_connection._owner._kinds?.Contains(_connection._kind) == false)
                Refused(ConnectionRefusal.Forbidden, $"The host has no kind '{_connection._kind}' here. Call ServeWith on the server.");
            else Retry.Change(_connection._nextAttempt, Timeout.InfiniteTimeSpan);
        }

        private void AskAgain()
        {
            lock (_connection._gate)
            {
                if (_connection._seats.GetValueOrDefault(_room) != this) return;
                if (_connection._refused is var (refusal, reason)) Refused(refusal, reason);
                else if (_connection.IsConnected) _connection.Send(new RoomMessage(RoomMessageType.Open, _room, Nonce));
                else if (_connection._owner != _connection) CheckKind();
            }
        }
    }
}
