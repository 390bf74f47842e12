using System.Diagnostics;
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
    private const int MaxWaiting = 4096;

    private static readonly TimeSpan ProofTimeout = TimeSpan.FromSeconds(10);

    private readonly HostParts<TState> _host;
    private readonly Sessions<TState> _sessions;
    private readonly SignedInUser _user;
    private readonly string _remote;
    private readonly StreamTransport _transport;
    private readonly ITransport _budgeted;
    private readonly SessionRooms<TState> _rooms;
    private readonly byte[] _challenge = RandomNumberGenerator.GetBytes(RoomMessage.ChallengeSize);
    private readonly Channel<Func<Task>> _work = Channel.CreateBounded<Func<Task>>(MaxWaiting);
    private readonly bool _ownsTransport;
    private readonly ActivityContext? _request = TraceCause.Current;

    // The rooms that the device wants to have open, whether or not it may.
    private readonly HashSet<string> _wanted = [];
    private readonly TaskCompletionSource _joined = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<RoomMessage> _proof = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _stop = new();
    private ITransportLink _link = null!;
    private volatile bool _isAccepted, _mayBeRemoved, _isRetired;

    public Session(RoomHost<TState> rooms, SignedInUser user, string remote, StreamTransport? shared = null)
    {
        var host = rooms.Parts;
        (_host, _sessions, _user, _remote) = (host, rooms.Sessions, user, remote);
        _ownsTransport = shared is null;
        _transport = shared ?? new StreamTransport(new() { Referrals = false, TimeProvider = host.Time, LoggerFactory = host.Loggers });
        _budgeted = host.Sending.Add(_transport);
        _rooms = new SessionRooms<TState>(host, rooms.Rooms, rooms.Router, this, user, _budgeted, _stop.Token);
        Watches = new SessionWatches<TState>(host, rooms.Rooms, this, user, _stop.Token);
    }

    /// <summary>The key that the device has proved; the default value before that.</summary>
    public PeerId Key { get; private set; }

    public string Remote => _remote;

    public StreamTransport Transport => _transport;

    public SessionWatches<TState> Watches { get; }

    /// <summary>The other kinds of rooms on this connection.</summary>
    public string[] Kinds { get; init; } = [];

    /// <summary>Whether the device may hold the only copy of what a restore has lost.</summary>
    public bool MayHaveToReturn => _rooms.IsReturning || _host.Restores.AwaitsDevices;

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
    public Task RunAsync(Stream stream, string hostName, CancellationToken ended) => CleanContext.RunAsync(async () =>
    {
        _link = await _transport.JoinAsync(RoomMessage.Store, Source.NewIncarnation(_host.Key), this, CancellationToken.None)
            .ConfigureAwait(false);
        await RunUntilAsync(_transport.AddConnection(stream, remote: _remote).Closed, hostName, ended).ConfigureAwait(false);
    });

    /// <summary>Serves a further kind of rooms on a shared connection, from when the device first uses it.</summary>
    /// <returns>Whether the session was ended, and has neither failed nor refused the device.</returns>
    public Task<bool> RunAsKindAsync(string kind, string hostName, CancellationToken ended) => CleanContext.RunAsync(async () =>
    {
        _link = await _transport.JoinAsync(RoomMessage.StoreOf(kind), Source.NewIncarnation(_host.Key), this, CancellationToken.None)
            .ConfigureAwait(false);
        await using var leaving = _link.ConfigureAwait(false);
        return await RunUntilAsync(_ended.Task, hostName, ended).ConfigureAwait(false);
    });

    private async Task<bool> RunUntilAsync(Task closed, string hostName, CancellationToken ended)
    {
        TraceCause.Current = _request;
        await using var ending = ended.Register(End).ConfigureAwait(false);
        var serving = ServeAsync(hostName);
        await Task.WhenAny(closed, serving).ConfigureAwait(false);
        End();
        await serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (serving.Exception?.InnerException is (IOException or StoreFaultedException or ObjectDisposedException) and var failure)
        {
            _host.Logger.SessionFailed(failure, _remote);
            Send(RoomMessageType.Unavailable, "", "The host's storage is full, fails, or cannot be reached."u8.ToArray());
        }
        else if (serving.IsFaulted)
        {
            await serving.ConfigureAwait(false);
        }

        return serving.IsCanceled;
    }

    public void Send(RoomMessageType type, string room, ReadOnlyMemory<byte> content) => Send(new RoomMessage(type, room, content));

    public void Send(RoomMessage message) => message.SendOver(_link);

    public void Watch(string room, bool watches) => _sessions.Watch(room, this, watches);

    /// <summary>Answers the device's requests for a room again, unless the session ends first.</summary>
    public Task RecheckAsync(string room)
    {
        Watches.Recheck(room);
        if (!Wants(room)) return Task.CompletedTask;
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Add(async () =>
        {
            if (Wants(room)) await _rooms.EnterAsync(room).ConfigureAwait(false);
            done.SetResult();
        });
        return Task.WhenAny(done.Task, _ended.Task);
    }

    /// <summary>Ends the session, and completes when the device has left all rooms.</summary>
    public Task EndAsync()
    {
        _mayBeRemoved = true;
        End();
        return _ended.Task;
    }

    /// <summary>Ends the session soon. The device then connects again.</summary>
    public void End() => _ = _stop.CancelAsync();

    public async ValueTask DisposeAsync()
    {
        // The source of cancellation is not disposed, because others may still call End.
        Watches.Dispose();
        await _rooms.LeaveAllAsync().ConfigureAwait(false);
        _ended.TrySetResult();
        if (_ownsTransport) await _transport.DisposeAsync().ConfigureAwait(false);
        await _budgeted.DisposeAsync().ConfigureAwait(false);
    }

    void ITransportReceiver.OnConnected() => _joined.TrySetResult();

    void ITransportReceiver.OnFrame(ReadOnlySpan<byte> frame)
    {
        if (RoomMessage.TryRead(frame) is not { } message) End();
        else if (!_proof.TrySetResult(message)) Add(message);
    }

    void ITransportReceiver.OnDisconnected(string reason) => End();

    void ITransportReceiver.OnFramesLost(string reason) => End();

    private bool Wants(string room)
    {
        lock (_wanted) return _wanted.Contains(room);
    }

    private void Add(RoomMessage message)
    {
        if (_stop.IsCancellationRequested || Watches.TryHandle(message)) return;
        lock (_wanted)
        {
            if (message.Type == RoomMessageType.Open && _wanted.Count < MaxWaiting) _wanted.Add(message.Room);
            if (message.Type == RoomMessageType.Close) _wanted.Remove(message.Room);
        }

        Add(() => _rooms.HandleAsync(message));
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
            Send(new RoomMessage(type, "", Encoding.UTF8.GetBytes(reason)) { Number = _isRetired ? 1 : null });
            return;
        }

        _isAccepted = true;
        await _rooms.AskForReturnAsync().ConfigureAwait(false);

        // A user waits for a room that opens, so the checks of closed rooms have a loop of their own.
        Task[] loops = [WorkAsync(), Task.Run(Watches.RunAsync)];
        await Task.WhenAny(loops).ConfigureAwait(false);
        End();
        var ending = Task.WhenAll(loops);
        await ending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // Tell a removed device now. If its sign-in was revoked too, it cannot connect again to hear that.
        if (_mayBeRemoved && await _host.Devices.FindAsync(Key).ConfigureAwait(false) is { IsRemoved: true })
            Send(RoomMessageType.Denied, "", default);
        await ending.ConfigureAwait(false);
    }

    private async Task WorkAsync()
    {
        var interval = HostParts<TState>.RecheckInterval;
        using var rechecks = _host.Time.CreateTimer(_ => Add(_rooms.RecheckAsync), null, interval, interval);
        await foreach (var work in _work.Reader.ReadAllAsync(_stop.Token).ConfigureAwait(false))
        {
            _stop.Token.ThrowIfCancellationRequested();
            await work().ConfigureAwait(false);
        }
    }

    private async Task<(RoomMessageType Type, string Reason)?> FindRefusalAsync(string hostName)
    {
        RoomMessage proof;
        try
        {
            await _joined.Task.WaitAsync(_ownsTransport ? ProofTimeout : Timeout.InfiniteTimeSpan, _host.Time, _stop.Token)
                .ConfigureAwait(false);
            Send(new RoomMessage(RoomMessageType.Challenge, "", _challenge) { Number = (ulong)_host.Restores.LastId });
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
        var refusal = await _host.Devices.ConnectAsync(key, _user, _host.Time.GetUtcNow()).ConfigureAwait(false);
        _isRetired = refusal == DeviceRefusal.Retired;
        if (refusal is DeviceRefusal.Removed or DeviceRefusal.Retired) Send(RoomMessageType.Denied, "", default);
        return refusal switch
        {
            null => null,
            DeviceRefusal.Removed or DeviceRefusal.Retired => (RoomMessageType.Forbidden, "This device was removed."),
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
}
