using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Connects a <see cref="Replica{TState}"/> to storage, transport, clock and callers. One lock guards the replica, so only one thread at a
/// time uses it. One loop does the work that takes time, such as storing. Each pass of this loop is called a turn.
/// </summary>
internal sealed partial class StoreDriver<TState> : ITransportReceiver, IAsyncDisposable
{
    // How many bytes of frames may wait for the network.
    private const long MaxUnsentBytes = 32 * 1024 * 1024;

    private readonly Gate _gate = new();
    private readonly Replica<TState> _replica;
    private readonly StoreOptions _options;
    private readonly IFeedStorage _storage;
    private readonly ITransport? _transport;
    private readonly ISigner? _signer;
    private readonly IRoomCipher? _cipher;
    private readonly ILogger _logger;
    private readonly TimeProvider _time;
    private readonly long _startedAt;
    private readonly Inbox _inbox;
    private readonly Wakeup _wakeup = new();

    // The callers of DispatchAsync, which wait until their updates are durable.
    private readonly UpdateWaiters _durableWaiters = new();

    // The callers of FlushAsync, which wait until the sender has handed the frames with their updates to the transport, or has dropped
    // them.
    private readonly UpdateWaiters _flushWaiters = new();
    private readonly Notifier<TState> _notifier;
    private readonly ITimer _timer;
    private readonly Lazy<Task> _closing;

    // Cancelled when closing has taken longer than StoreOptions.CloseTimeout. The driver then gives up storing and sending.
    private readonly CancellationTokenSource _abandoned;
    private readonly TransportReports _reports = new();
    private readonly Sender _sender;
    private volatile ITransportLink? _link;

    // The source under which this peer has joined the transport. After the replica has changed its source, RejoinAsync updates this field.
    private Source _joinedAs;
    private Task _loop = Task.CompletedTask;
    private Task _sending = Task.CompletedTask;

    // Completes when all links that this peer used under its former sources are disposed.
    private Task _disposingFormerLinks = Task.CompletedTask;

    // The newest state. The field is an object even if the state is a struct, so that readers need no lock and never see a partly written
    // state.
    private volatile object? _published;

    // How many of this peer's own updates count as flushed, since the store was opened. Once the sender has sent or dropped the frames of a
    // turn, all updates that were durable at the end of that turn count as flushed.
    private ulong _flushedCount;

    // Whether some of the updates that _flushedCount counts are in no frame yet, because the network was busy or disconnected. A later turn
    // sends them.
    private bool _hasUnsent;

    // The value of Replica.HistoryChanges at the last call of PublishMerged.
    private long _lastHistoryChanges;
    private volatile StoreFaultedException? _fault;

    // The problems that events have reported. GetHealth adds the others.
    private StoreHealth _health = new();

    // When the current turn began to store its output; null if no turn is storing.
    private long? _storingSince;
    private volatile bool _isClosing;

    // Completes after the current turn, or when the sender has sent or dropped the frames of a turn. SignalProgress then replaces it.
    private TaskCompletionSource _progress = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Whether a room key was added since the last turn. True at first, because a key may have been added while the log was read.
    private volatile bool _areKeysNew = true;
    private long _framesReceived, _bytesReceived;

    public StoreDriver(
        Replica<TState> replica,
        StoreOptions options,
        IFeedStorage storage,
        ITransport? transport,
        ISigner? signer,
        IRoomCipher? cipher,
        string storeName)
    {
        _replica = replica;
        _kinds = new ActionKinds<TState>(replica.Table);
        _options = options;
        _storage = storage;
        _transport = transport;
        _signer = signer;
        _cipher = cipher;
        _logger = new CarefulLogger(options.LoggerFactory.CreateLogger($"Scuttlegen.{storeName}"));
        _time = options.TimeProvider;
        _startedAt = _time.GetTimestamp();
        _inbox = new Inbox(options.MaxInboxBytes);
        _sender = new Sender(MaxUnsentBytes, _logger);
        _signings = new SigningQueue(options.MaxPendingSignings);
        _published = replica.State;
        _storedCut = replica.Cut;
        _flushedCount = replica.DurableCount;
        _notifier = new Notifier<TState>(() => _published, _logger);
        _timer = _time.CreateTimer(static wakeup => ((Wakeup)wakeup!).Set(), _wakeup, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _abandoned = new CancellationTokenSource();
        _closing = new Lazy<Task>(CloseAsync);
    }

    /// <summary>The public type of the store, which exceptions name.</summary>
    public required Type StoreType { get; init; }

    /// <summary>Saves the state; <see langword="null"/> if the state of this store cannot be saved.</summary>
    public StateSaver<TState>? Saver { get; init; }

    public Source Self
    {
        get
        {
            using (_gate.Enter()) return _replica.Self;
        }
    }

    public StoreId StoreId => _replica.StoreId;

    public Genesis? Genesis => _options.Genesis;

    /// <inheritdoc cref="StoreOptions.Room"/>
    public string Room => _options.Room;

    /// <inheritdoc cref="StoreOptions.PeerName"/>
    public string? PeerName => _options.PeerName;

    public TState State => (TState)_published!;

    /// <summary>The time since the driver was created.</summary>
    private TimeSpan Now => _time.GetElapsedTime(_startedAt);

    /// <summary>
    /// Stores what the replica has produced while the store was being opened, such as a new source. Then joins the transport, and starts
    /// the loops.
    /// </summary>
    public async ValueTask StartAsync(CancellationToken cancellationToken)
    {
        TellEvents();
        await StoreAsync(_replica.TakeOutput(), cancellationToken).ConfigureAwait(false);
        _joinedAs = Self;
        if (_cipher is not null) _cipher.KeyAdded += NoteKeyAdded;
        if (_transport is not null)
        {
            _link = await FragmentingLink.JoinAsync(_transport, StoreId, Self, this, cancellationToken).ConfigureAwait(false);

            // Tell the replica before the first turn how large a frame may be, because the size of the first batches depends on that.
            using (_gate.Enter()) NoteFrameLimit(_link.MaxFrameBytes);
        }

        _sending = Task.Run(() => _sender.RunAsync(() => _link, NoteSenderDone, _abandoned.Token), CancellationToken.None);
        _loop = Task.Run(RunAsync, CancellationToken.None);
        if ((_transport as IArchiveTransport)?.OpenArchive(StoreId) is { } archive) _archiver = new Archiver(archive, this, _time);
        ScheduleCuts();
        if (MetricsSupport.IsOn) StoreMetrics.Add(this);
        _wakeup.Set();
    }

    /// <summary>
    /// Completes when all actions dispatched before this call are durable and have left this process. If there is an archive, also waits
    /// until the archive has them.
    /// </summary>
    public async ValueTask FlushAsync(CancellationToken cancellationToken)
    {
        Task next;
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            next = _flushedCount >= _replica.WrittenCount ? Task.CompletedTask : _flushWaiters.WaitFor(_replica.WrittenCount);
        }

        while (true)
        {
            await next.WaitAsync(cancellationToken).ConfigureAwait(false);
            if (_link is not { } link) return;

            // Throws if the network cannot be reached.
            await link.FlushAsync(cancellationToken).ConfigureAwait(false);
            if (_archiver is not null) await _archiver.FlushAsync(cancellationToken).ConfigureAwait(false);
            using (_gate.Enter())
            {
                if (_replica.MaxFrameBytes < WireLimits.MinFragmentedFrameBytes)
                {
                    throw new TransportUnavailableException(
                        $"The transport carries frames of at most {_replica.MaxFrameBytes} bytes, but peers need "
                        + $"{WireLimits.MinFragmentedFrameBytes} to exchange updates. Raise the medium's limit (for NATS: max_payload).");
                }

                if (!_hasUnsent) return;

                // Some updates are in no frame yet. Wait for a turn that sends them.
                ThrowIfUnusable();
                next = _progress.Task;
            }
        }
    }

    public Notifier<TState> Notifier => _notifier;

    public History<TState> GetHistory()
    {
        using (_gate.Enter()) return _replica.GetHistory();
    }

    public ImmutableArray<PeerInfo> GetPeers()
    {
        using (_gate.Enter()) return [.. _replica.Members.All.Select(_replica.Describe).OrderBy(peer => peer.Source)];
    }

    public StoreStatistics GetStatistics()
    {
        using (_gate.Enter())
        {
            return _replica.GetStatistics() with
            {
                FramesReceived = _framesReceived,
                FramesSent = _sender.FramesSent,
                BytesReceived = _bytesReceived,
                BytesSent = _sender.BytesSent,
                FramesDropped = _inbox.Dropped,
            };
        }
    }

    public StoreHealth GetHealth()
    {
        using (_gate.Enter())
        {
            return _replica.AddTo(_health) with
            {
                Fault = _fault,
                StoringFor = _storingSince is { } since ? _time.GetElapsedTime(since) : TimeSpan.Zero,
            };
        }
    }

    public ImmutableArray<PeerId> GetBlocked()
    {
        using (_gate.Enter()) return _replica.Blocked;
    }

    public void Block(PeerId author, string reason)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(reason);
        ThrowIfReentrant();
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            _replica.Block(author, reason);
        }

        _wakeup.Set();
    }

    public void Unblock(PeerId author)
    {
        ThrowIfReentrant();
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            _replica.Unblock(author);
        }

        _wakeup.Set();
    }

    public async ValueTask DisposeAsync() => await _closing.Value.ConfigureAwait(false);

    void ITransportReceiver.OnFrame(ReadOnlySpan<byte> frame)
    {
        if (_isClosing || _fault is not null) return;
        if (!_inbox.TryAdd(frame))
        {
            _reports.Lost(
                "The store received frames faster than it could process them, and dropped some. "
                + "It asks other peers for the updates in them.");
        }

        _wakeup.Set();
    }

    void ITransportReceiver.OnConnected()
    {
        _reports.Connected();
        _archiver?.Connected();
        _wakeup.Set();
    }

    void ITransportReceiver.OnDisconnected(string reason)
    {
        _reports.Disconnected(new TransportDisconnected(reason));
        _archiver?.Disconnected();
        _wakeup.Set();
    }

    void ITransportReceiver.OnAlone(string reason)
    {
        _reports.Disconnected(new TransportDisconnected(reason) { IsFailure = false });
        _wakeup.Set();
    }

    void ITransportReceiver.OnFramesLost(string reason)
    {
        _reports.Lost(reason);
        _wakeup.Set();
    }

    private void NoteKeyAdded(object? sender, EventArgs e)
    {
        _areKeysNew = true;
        _wakeup.Set();
    }

    /// <summary>The current time, in milliseconds since 1970-01-01 UTC.</summary>
    private long WallClock => _time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Shows the replica's state to readers, and wakes the loop that calls subscribers. Needs the lock.</summary>
    private void Publish()
    {
        _published = _replica.State;
        _notifier.StateChanged();
        HistoryChanged?.Invoke();
    }

    /// <summary>
    /// Publishes the state if something other than a dispatch has changed the history since the last call. Needs the lock.
    /// </summary>
    private void PublishMerged()
    {
        if (_replica.HistoryChanges != _lastHistoryChanges) Publish();
        _lastHistoryChanges = _replica.HistoryChanges;
    }

    /// <summary>Logs the events that the replica has raised since the last call, and passes them to subscribers. Needs the lock.</summary>
    private void TellEvents()
    {
        _replica.ReportRefusals();
        foreach (var happened in _replica.Output.Events)
        {
            // If this peer has changed its source, its updates that were not durable yet have new stamps. Give these to the callers of
            // DispatchAsync that wait for such updates. This must happen here, because the events are removed below.
            if (happened is IncarnationChanged changed) _durableWaiters.Restamp(changed.Moved);
            _health = _health.After(happened);
            EventLog.Write(_logger, happened);
            _notifier.Tell(happened);
        }

        _replica.Output.Events.Clear();
    }

    /// <summary>Stops the store for good because of an exception, and tells all callers that wait. Needs the lock.</summary>
    private void Fault(Exception exception)
    {
        if (_fault is not null) return;
        _fault = new StoreFaultedException(
            $"The store stopped: {exception.Message} Open the store again once the cause is gone.", exception);
        _notifier.SetFault(_fault);
        _replica.Output.Raise(new StoreFaulted(exception));
        _durableWaiters.Fail(_fault);
        _flushWaiters.Fail(_fault);

        // The results of running signers and admissions are not needed any more. Cancel them on another thread: this thread holds the
        // lock, and cancelling runs code of the application.
        _ = _hookCancellation.CancelAsync();
        TellEvents();
        SignalProgress();
        _wakeup.Set();
    }

    /// <summary>
    /// Wakes the callers of <c>DispatchAsync</c>, <see cref="FlushAsync"/> and <see cref="WaitForAsync{T}"/> that wait, and the archiver.
    /// They check again whether they can go on.
    /// </summary>
    private void SignalProgress() =>
        Interlocked.Exchange(ref _progress, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();

    /// <summary>
    /// Throws if the caller is code that the store runs during a dispatch or a replay, such as a reducer. Such code must not use the store,
    /// because the replica may be in the middle of a change.
    /// </summary>
    private void ThrowIfReentrant()
    {
        if (_gate.IsHeldByCurrentThread || _replayingThread == Environment.CurrentManagedThreadId)
        {
            throw new InvalidOperationException(
                "The store was called from within a reducer, guard, verifier or signer, or from within the function given to Dispatch. "
                + "This code must only return a value. Call the store from a subscriber instead.");
        }
    }

    private void ThrowIfUnusable()
    {
        ObjectDisposedException.ThrowIf(_isClosing, StoreType);
        ThrowIfFaulted();
    }

    private void ThrowIfFaulted()
    {
        // Each caller gets an exception of its own, because throwing one object on several threads would mix up their stack traces.
        if (_fault is { } fault) throw new StoreFaultedException(fault.Message, fault.InnerException!);
    }
}
