using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Threading.Channels;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>
/// The connection of one device. The device proves its key, and then asks for rooms. One loop handles its requests and the host's own
/// checks in turn, so a flood of requests holds up only its sender.
/// </summary>
internal sealed class Session<TState> : ITransportReceiver, IAsyncDisposable
{
    // Enough for a device that asks for all its rooms at once, and then changes its mind.
    private const int MaxWaiting = 4 * RoomMessage.MaxWatched;

    private static readonly TimeSpan ProofTimeout = TimeSpan.FromSeconds(10), VersionInterval = TimeSpan.FromSeconds(2);

    private readonly HostParts<TState> _host;
    private readonly Sessions<TState> _sessions;
    private readonly SignedInUser _user;
    private readonly string _remote;
    private readonly StreamTransport _transport;
    private readonly ITransport _budgeted;
    private readonly SessionRooms<TState> _rooms;
    private readonly byte[] _challenge = RandomNumberGenerator.GetBytes(RoomMessage.ChallengeSize);
    private readonly Channel<Func<Task>> _work = Channel.CreateBounded<Func<Task>>(MaxWaiting);
    private readonly StandingRequests _standing = new();
    private readonly ConcurrentQueue<RoomMessage> _urgent = [];
    private readonly TaskCompletionSource<RoomMessage> _proof = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _stop = new();
    private readonly HashSet<string> _changed = [];
    private readonly ITimer _versions;
    private ITransportLink _link = null!;
    private volatile bool _isAccepted;

    public Session(RoomHost<TState> rooms, SignedInUser user, string remote)
    {
        var host = rooms.Parts;
        (_host, _sessions, _user, _remote) = (host, rooms.Sessions, user, remote);
        _transport = new StreamTransport(new() { Referrals = false, TimeProvider = host.Time, LoggerFactory = host.Loggers });
        _budgeted = host.Sending.Add(_transport);
        _rooms = new SessionRooms<TState>(host, rooms.Rooms, rooms.Router, this, user, _budgeted, _stop.Token);
        _versions = host.Time.CreateTimer(_ => Add(SendVersionsAsync), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>The key that the device has proved; the default value before that.</summary>
    public PeerId Key { get; private set; }

    public string Remote => _remote;

    /// <summary>The secret with which the device's requests for files name this connection.</summary>
    public string Ticket => Convert.ToHexStringLower(_challenge);

    /// <summary>Whether a ticket is that of this connection, and the host has accepted its device.</summary>
    public bool HasTicket(string ticket) =>
        _isAccepted && !_stop.IsCancellationRequested
        && CryptographicOperations.FixedTimeEquals(Encoding.ASCII.GetBytes(Ticket), Encoding.ASCII.GetBytes(ticket));

    /// <summary>Serves the device until its connection ends.</summary>
    /// <param name="stream">The WebSocket.</param>
    /// <param name="hostName">The name under which the device has reached this host.</param>
    /// <param name="ended">Cancelled when the connection has to end.</param>
    public async Task RunAsync(Stream stream, string hostName, CancellationToken ended)
    {
        _link = await _transport.JoinAsync(RoomMessage.Store, Source.NewIncarnation(_host.Key), this, CancellationToken.None)
            .ConfigureAwait(false);
        var closed = _transport.AddConnection(stream, remote: _remote).Closed;
        await using var ending = ended.Register(End).ConfigureAwait(false);
        var serving = ServeAsync(hostName);
        await Task.WhenAny(closed, serving).ConfigureAwait(false);
        End();
        await serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (serving.Exception?.InnerException is IOException failure)
        {
            _host.Logger.SessionFailed(failure, _remote);
            Send(RoomMessageType.Unavailable, "", "The host's storage is full, fails, or cannot be reached."u8.ToArray());
        }
        else if (serving.IsFaulted)
        {
            await serving.ConfigureAwait(false);
        }
    }

    public void Send(RoomMessageType type, string room, ReadOnlyMemory<byte> content) =>
        new RoomMessage(type, room, content).SendOver(_link);

    public void Watch(string room, bool watches) => _sessions.Watch(room, this, watches);

    /// <summary>Notes that a watched room has a new version. The device hears of it within two seconds.</summary>
    public void NoteChanged(string room)
    {
        lock (_changed)
        {
            if (_changed.Add(room) && _changed.Count == 1) _versions.Change(VersionInterval, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Answers the device's requests for a room again, unless the session ends first.</summary>
    public Task RecheckAsync(string room)
    {
        RoomMessage[] requests = [new(RoomMessageType.Open, room), new(RoomMessageType.Watch, room)];
        if (!requests.Any(_standing.Contains)) return Task.CompletedTask;
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Add(async () =>
        {
            foreach (var request in requests.Where(_standing.Contains)) await _rooms.HandleAsync(request).ConfigureAwait(false);
            done.SetResult();
        });
        return Task.WhenAny(done.Task, _ended.Task);
    }

    /// <summary>Ends the session, and completes when the device has left all rooms.</summary>
    public Task EndAsync()
    {
        End();
        return _ended.Task;
    }

    /// <summary>Ends the session soon. The device then connects again.</summary>
    public void End() => _ = _stop.CancelAsync();

    public async ValueTask DisposeAsync()
    {
        // The source of cancellation is not disposed, because others may still call End.
        await _versions.DisposeAsync().ConfigureAwait(false);
        await _rooms.LeaveAllAsync().ConfigureAwait(false);
        _ended.TrySetResult();
        await _transport.DisposeAsync().ConfigureAwait(false);
        await _budgeted.DisposeAsync().ConfigureAwait(false);
    }

    void ITransportReceiver.OnConnected() => Send(RoomMessageType.Challenge, "", _challenge);

    void ITransportReceiver.OnFrame(ReadOnlySpan<byte> frame)
    {
        if (RoomMessage.TryRead(frame) is not { } message || !_standing.Note(message)) End();
        else if (!_proof.TrySetResult(message)) Add(message);
    }

    void ITransportReceiver.OnDisconnected(string reason) => End();

    void ITransportReceiver.OnFramesLost(string reason) => End();

    // A user waits for a room that opens, so that goes before the checks of watched rooms. The empty work wakes the loop.
    private void Add(RoomMessage message)
    {
        var isUrgent = message.Type is RoomMessageType.Open or RoomMessageType.Close;
        if (isUrgent) _urgent.Enqueue(message);
        Add(() => isUrgent ? Task.CompletedTask : _rooms.HandleAsync(message));
    }

    private void Add(Func<Task> work)
    {
        if (!_work.Writer.TryWrite(work)) End();
    }

    private async Task ServeAsync(string hostName)
    {
        if (await FindRefusalAsync(hostName).ConfigureAwait(false) is var (type, reason))
        {
            _host.Logger.DeviceRefused(_remote, reason);
            Send(type, "", Encoding.UTF8.GetBytes(reason));
            return;
        }

        _isAccepted = true;
        await _rooms.AskForReturnAsync().ConfigureAwait(false);
        var interval = HostParts<TState>.RecheckInterval;
        using var rechecks = _host.Time.CreateTimer(_ => Add(_rooms.RecheckAsync), null, interval, interval);
        await foreach (var work in _work.Reader.ReadAllAsync(_stop.Token).ConfigureAwait(false))
        {
            _stop.Token.ThrowIfCancellationRequested();
            if (_urgent.TryDequeue(out var urgent)) await _rooms.HandleAsync(urgent).ConfigureAwait(false);
            await work().ConfigureAwait(false);
        }
    }

    private async Task<(RoomMessageType Type, string Reason)?> FindRefusalAsync(string hostName)
    {
        RoomMessage proof;
        try
        {
            proof = await _proof.Task.WaitAsync(ProofTimeout, _host.Time, _stop.Token).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            return (RoomMessageType.Unavailable, "It has not proved its key. Only a RoomSet can connect here, not UseWebSocket.");
        }

        if (FindProvedKey(proof, hostName) is not { } key)
        {
            return (RoomMessageType.Forbidden, $"The proof of the device's key is wrong, or was made for another name than '{hostName}'. "
                + "Let the proxy pass the header Host on, or set RoomHostOptions.PublicAddresses.");
        }

        // A removal that comes after the next line finds this session by its key.
        Key = key;
        return await _host.Devices.ConnectAsync(key, _user, _host.Time.GetUtcNow()).ConfigureAwait(false) switch
        {
            null => null,
            DeviceRefusal.Removed => (RoomMessageType.Forbidden, "This device was removed."),
            DeviceRefusal.OfAnotherUser => (RoomMessageType.Forbidden, "This key belongs to another user. Keep one key for each user."),
            DeviceRefusal.UserChanged => (RoomMessageType.Unavailable, "The user has changed while the device connected."),
            DeviceRefusal.TooMany => (RoomMessageType.Forbidden, $"The user has {DeviceList.MaxDevices} devices. Remove some."),
            _ => (RoomMessageType.SignIn, "A device of this user was removed, so a new one needs a fresh sign-in."),
        };
    }

    private PeerId? FindProvedKey(RoomMessage proof, string hostName)
    {
        if (proof is not { Type: RoomMessageType.Proof, Content: { Length: > PeerId.Size } content }) return null;
        var key = new PeerId(content.Span[..PeerId.Size]);
        var names = _host.Options.PublicAddresses.Select(static address => new Uri(address).IdnHost).Append(hostName);
        var isProved = names.Any(name => _host.Verify(key, RoomMessage.ToSign(_challenge, name), content.Span[PeerId.Size..]));
        return key != _host.Key && isProved ? key : null;
    }

    private async Task SendVersionsAsync()
    {
        string[] rooms;
        lock (_changed)
        {
            rooms = [.. _changed];
            _changed.Clear();
        }

        foreach (var room in rooms) await _rooms.SendVersionAsync(room).ConfigureAwait(false);
    }
}
