using Microsoft.Extensions.Logging;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// Connects a <see cref="Replica{TState}"/> to storage, transport, clock and callers. One lock guards the replica, so only one thread at a
/// time uses it. One loop does the work that takes time, such as storing. Each pass of this loop is called a turn.
/// </summary>
internal sealed partial class StoreDriver<TState> : IReplayOwner, IAsyncDisposable
{
    // After a burst, the list of events gives its memory back.
    private const int MaxEventsKept = 256;

    // How many bytes of frames may wait for the network.
    private const long MaxUnsentBytes = 32 * 1024 * 1024;

    private readonly Gate _gate;
    private readonly Replica<TState> _replica;
    private readonly TurnSequence<TState> _turns;
    private readonly List<StoreEvent> _untold = [];
    private readonly JobRunner _jobs;
    private readonly Replayer<TState> _replayer;
    private readonly LogStorage _storage;
    private readonly Connection _connection;
    private readonly ISigner? _signer;
    private readonly IRoomCipher? _cipher;
    private readonly ILogger _logger;
    private readonly TimeProvider _time;
    private readonly long _startedAt;
    private readonly Inbox _inbox;

    // The callers of DispatchAsync, which wait until their updates are durable.
    private readonly UpdateWaiters _durableWaiters = new();

    // The callers of FlushAsync, which wait until the sender has handed the frames with their updates to the transport, or has dropped
    // them.
    private readonly UpdateWaiters _flushWaiters = new();
    private readonly Notifier<TState> _notifier;
    private readonly TurnTimer _timer;
    private readonly Lazy<Task> _closing;

    // Cancelled when closing has taken longer than StoreOptions.CloseTimeout. The driver then gives up sending, and its jobs.
    private readonly CancellationTokenSource _abandoned = new();
    private readonly Sender _sender;
    private IStoreService[] _services = [];
    private Task _loop = Task.CompletedTask, _sending = Task.CompletedTask, _finishingJobs = Task.CompletedTask;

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
    private long? _archiveFailingSince;

    // When the current turn began to store its output; null if no turn is storing.
    private long? _storingSince;
    private volatile bool _isClosing;

    // The turns that have produced their output, and those of them that have stored it and handed their frames to the sender.
    private long _turnsEnded, _turnsStored;

    // The frames that turns have taken from the inbox, and those of them whose turns have ended.
    private long _framesReceived, _bytesReceived, _framesProcessed;

    public StoreDriver(
        Replica<TState> replica,
        StoreOptions options,
        LogStorage storage,
        ITransport? transport,
        ISigner? signer,
        IRoomCipher? cipher,
        ILogger logger)
    {
        (_replica, Options, _storage, _signer, _cipher, _logger) = (replica, options, storage, signer, cipher, logger);
        (_time, _startedAt) = (options.TimeProvider, options.TimeProvider.GetTimestamp());
        _kinds = new ActionKinds<TState>(replica.Table);
        Access = new ReplicaAccess<TState>(replica, ThrowIfUnusable, _time);
        _gate = Access.Gate;
        _inbox = new Inbox(options.MaxInboxBytes, Access.NoteInput);
        _connection = new Connection(transport, replica.StoreId, _inbox, logger) { Room = options.Room };
        _jobs = new JobRunner(storage, _time, Access.NoteInput, _abandoned.Token);
        _turns = new TurnSequence<TState>(replica, _jobs, () => Now);
        _replayer = new Replayer<TState>(replica, Access, _time, this);
        _sender = new Sender(MaxUnsentBytes, logger);
        _signings = new SigningQueue(options.MaxPendingSignings);
        _published = replica.State;
        (_flushedCount, _hasUnsent) = (replica.DurableCount, _turns.HasUnsent);
        _notifier = new Notifier<TState>(() => _published, logger);
        _timer = new TurnTimer(_time, Access, isHosted: options.Hosting is not null);
        LastUpdates = new LastUpdates<TState>(replica, _gate, _durableWaiters, () => _fault, () => Volatile.Read(ref _turnsStored));
        _closing = new Lazy<Task>(CloseAsync);
    }

    /// <summary>
    /// Raised after each change of the history, even if the state stays the same. The store is locked meanwhile, so handlers must return at
    /// once.
    /// </summary>
    public event Action? HistoryChanged;

    public ReplicaAccess<TState> Access { get; }

    public LastUpdates<TState> LastUpdates { get; }

    public StoreOptions Options { get; }

    /// <summary>The room's keys, which any thread may use; <see langword="null"/> if it has none.</summary>
    public IRoomCipher? Cipher => _cipher;

    /// <summary>The public type of the store, which exceptions name.</summary>
    public required Type StoreType { get; init; }

    public Source Self => Access.Read(static replica => replica.Self);

    public ReplayTable<TState> Table => _replica.Table;

    public IBatchLookup? Lookup => _storage.Lookup;

    public StoreId StoreId => _replica.StoreId;

    public TState State => (TState)_published!;

    /// <summary>Whether the store has neither stopped nor begun to close.</summary>
    public bool IsUsable => !_isClosing && _fault is null;

    /// <summary>The current time, in milliseconds since 1970-01-01 UTC.</summary>
    public long WallClock => _time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>The time since the driver was created.</summary>
    private TimeSpan Now => _time.GetElapsedTime(_startedAt);

    /// <summary>
    /// Stores what the replica has produced while the store was being opened, such as a new source. Then joins the transport, and starts
    /// the loops and the services.
    /// </summary>
    public async ValueTask StartAsync(IEnumerable<IStoreService> services, CancellationToken cancellationToken)
    {
        TellEvents();
        await _storage.StoreAsync(_turns.TakeOpeningOutput(), cancellationToken).ConfigureAwait(false);

        // A key may have been added while the log was read. This report also causes the first turn.
        if (_cipher is not null) _cipher.KeyAdded += NoteKeyAdded;
        _inbox.KeyAdded();
        await _connection.JoinAsync(Self, cancellationToken).ConfigureAwait(false);

        // The size of the first batches depends on how large a frame may be.
        if (_connection.Link is { } link) _turns.NoteLink(link.MaxFrameBytes, link.ReachesEveryPeer);
        AccessChecks.Add(this, _turns);
        _sending = _sender.RunAsync(() => _connection.Link, NoteSenderDone, _abandoned.Token);
        try
        {
            foreach (var service in services)
            {
                _services = [.. _services, service];
                _connection.Changed += service.ConnectionChanged;
            }

            if (MetricsSupport.IsOn) StartMetrics();
        }
        finally
        {
            // The first turn has to know the services. If one cannot start, closing still needs a last turn.
            _loop = Task.Run(RunAsync, CancellationToken.None);
        }
    }

    /// <summary>Raises an event of a service.</summary>
    public void Raise(StoreEvent happened)
    {
        Access.Announce(() =>
        {
            AddEvent(happened);
            TellEvents();
        });
        _notifier.TellImmediateSubscribers();
    }

    /// <summary>Changes the health as an event would, but does not raise the event.</summary>
    public void UpdateHealth(StoreEvent happened) => Access.Announce(() => _health = _health.After(happened));

    /// <summary>Completes when a turn has stored all that the replica holds now. The running turn may have its output already.</summary>
    public Task WhenStoredAsync(CancellationToken cancellationToken)
    {
        var next = Access.Change(_ => _turnsEnded + 1);
        return Access.WhenAsync(new("the next turn to be stored"), () => _turnsStored >= next, cancellationToken);
    }

    /// <summary>Passes frames to the store, as if another peer had sent them. Completes when the store has judged their batches.</summary>
    public async ValueTask ReceiveAsync(IReadOnlyList<ReadOnlyMemory<byte>> frames, CancellationToken cancellationToken)
    {
        foreach (var frame in frames)
        {
            if (_inbox.TryAdd(frame.Span)) continue;

            // The inbox is full. Wait until the loop has processed the frames in it, and try once more.
            await ProcessAsync(_inbox.Added).ConfigureAwait(false);
            if (!_inbox.TryAdd(frame.Span)) _inbox.Lost($"A frame of {frame.Length} bytes from the archive does not fit the inbox.");
        }

        await ProcessAsync(_inbox.Added).ConfigureAwait(false);

        Task ProcessAsync(long added) =>
            Access.WhenAsync(new("a turn that takes archived updates"), () => _framesProcessed >= added, cancellationToken);
    }

    /// <summary>
    /// Completes when all actions dispatched before this call are durable and have left this process. Also waits for the services, such as
    /// an archive.
    /// </summary>
    public async ValueTask FlushAsync(CancellationToken cancellationToken)
    {
        for (var next = WhenHandedOverAsync(); ;)
        {
            await next.WaitAsync(cancellationToken).ConfigureAwait(false);
            if (_connection.Link is { IsConnecting: true } first)
                await first.WaitForFirstAttemptAsync(isClosing: false, cancellationToken).ConfigureAwait(false);
            if (_connection.Link is not { } link) return;
            var hadUnsent = Volatile.Read(ref _hasUnsent);

            // Throws if the network cannot be reached.
            await link.FlushAsync(cancellationToken).ConfigureAwait(false);
            foreach (var service in _services) await service.FlushAsync(cancellationToken).ConfigureAwait(false);
            using (_gate.Enter())
            {
                Connection.ThrowIfTooNarrow(link);
                if (!hadUnsent) return;

                // Some updates were in no frame when the link was flushed. Flush it again after a turn has sent them.
                ThrowIfUnusable();
                next = WhenSentOrAfterAsync(_turnsStored);
            }
        }

        Task WhenSentOrAfterAsync(long turn) => Access.WhenAsync(
            new("the network to take held-back updates") { LastsUntilClosed = true },
            () => !_hasUnsent || _turnsStored > turn || _fault is not null,
            cancellationToken);
    }

    public Notifier<TState> Notifier => _notifier;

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
                ArchiveFailingFor = _archiveFailingSince is { } failed ? _time.GetElapsedTime(failed) : TimeSpan.Zero,
            };
        }
    }

    public void Block(PeerId author, string reason)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(reason);
        ThrowIfReentrant();
        Access.Change(() =>
        {
            ThrowIfUnusable();
            _replica.Block(author, reason);
        });
    }

    public void Unblock(PeerId author)
    {
        ThrowIfReentrant();
        Access.Change(() =>
        {
            ThrowIfUnusable();
            _replica.Unblock(author);
        });
    }

    public async ValueTask DisposeAsync() => await _closing.Value.ConfigureAwait(false);

    /// <summary>Completes when all dispatched actions are durable, and the sender has sent or dropped their frames.</summary>
    public Task WhenHandedOverAsync()
    {
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            return _flushedCount >= _replica.WrittenCount ? Task.CompletedTask : _flushWaiters.WaitFor(_replica.WrittenCount);
        }
    }

    private void NoteKeyAdded(object? sender, EventArgs e) => _inbox.KeyAdded();

    /// <summary>Shows the replica's state to readers, and wakes the loop that calls subscribers. Needs the lock.</summary>
    private void Publish()
    {
        _published = _replica.State;
        _notifier.StateChanged();
        Access.ReleaseSharedSignal();
        HistoryChanged?.Invoke();
    }

    /// <summary>Publishes the state if something other than a dispatch has changed it, and tells the new events. Needs the lock.</summary>
    public void PublishMerged()
    {
        var before = _published;
        if (_replica.HistoryChanges != _lastHistoryChanges) Publish();
        if (_published != before) _notifier.NoteMerge();
        _lastHistoryChanges = _replica.HistoryChanges;
        TellEvents();
    }

    /// <summary>Adds an event of the driver or a service, after those that the replica has raised. Needs the lock.</summary>
    private void AddEvent(StoreEvent happened)
    {
        _replica.MoveEventsTo(_untold);
        _untold.Add(happened);
    }

    /// <summary>Logs the events that were raised since the last call, and passes them to subscribers. Needs the lock.</summary>
    private void TellEvents()
    {
        _replica.MoveEventsTo(_untold);
        foreach (var happened in _untold)
        {
            // If this peer has changed its source, its updates that were not durable yet have new stamps. Give these to the callers of
            // DispatchAsync that wait for such updates. This must happen here, because the events are removed below.
            if (happened is IncarnationChanged changed) _durableWaiters.Restamp(changed.Moved);
            _health = _health.After(happened);
            _archiveFailingSince = _health.ArchiveFailure is null ? null : _archiveFailingSince ?? _time.GetTimestamp();
            EventLog.Write(_logger, happened);
            _notifier.Tell(happened);
        }

        _untold.Clear();
        if (_untold.Capacity > MaxEventsKept) _untold.TrimExcess();
    }

    /// <summary>Stops the store for good because of an exception, and tells all callers that wait.</summary>
    public void Fault(Exception exception) => Access.Change(() =>
    {
        if (_fault is not null) return;
        _fault = new StoreFaultedException(
            $"The store stopped: {exception.Message} Open the store again once the cause is gone.", exception);
        _notifier.SetFault(_fault);
        AddEvent(new StoreFaulted(exception));
        _durableWaiters.Fail(_fault);
        _flushWaiters.Fail(_fault);

        // The results of running jobs and signers are not needed any more.
        _ = _jobs.CancelAsync();
        _connection.StopReceiving();
        TellEvents();

        // No further turn checks the waits, and the caller may hold the lock.
        Access.CheckWaits();
    });

    /// <summary>
    /// Throws if the caller is code that the store runs during a dispatch or a replay, such as a reducer. Such code must not use the store,
    /// because the replica may be in the middle of a change.
    /// </summary>
    private void ThrowIfReentrant()
    {
        if (_gate.IsHeldByCurrentThread || _replayer.IsOnCurrentThread)
        {
            throw new InvalidOperationException(
                "The store was called from within a reducer, guard, verifier or signer, or from within the function given to Dispatch. "
                + "This code must only return a value. Call the store from a subscriber instead.");
        }
    }

    public void ThrowIfUnusable()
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
