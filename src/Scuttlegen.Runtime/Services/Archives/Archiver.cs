using System.Security.Cryptography;
using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>
/// Keeps an archive (<see cref="IArchive"/>) and the store up to date with each other, in a loop of its own: the store never waits for the
/// archive. It reads what the store lacks, and adds what the archive lacks. This peer's own batches are added as soon as they are durable.
/// Those of others are added only if the archive still lacks them some time later, because usually their authors add them.
/// </summary>
internal sealed partial class Archiver : IStoreService
{
    // How often to look at the archive: to ask it where its feeds end, which shows the changes that others have made. The real wait is
    // random, from half to one and a half times this value, so that not all peers look, or add the same batches, at the same time.
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(20);

    // If the archive does not answer within this time, the store asks other peers for what it lacks.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    // How long to wait after a failure. The wait doubles with each further one.
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMilliseconds(250), LongestRetry = TimeSpan.FromSeconds(30);

    // The wait after a failed look while a caller waits for a sync, or once a peer has joined. Also while updates are delayed.
    private static readonly TimeSpan UrgentRetry = TimeSpan.FromSeconds(1);

    private readonly IArchive _archive;
    private readonly IArchivedStore _store;
    private readonly TimeProvider _time;
    private readonly long _startedAt;
    private readonly Random _random;
    private readonly ArchiveReports _reports;
    private readonly ArchiveSearch _search;
    private readonly HiddenEntries _hidden;
    private readonly SingleFeedReader _singleFeeds;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _loop;

    // The ends of the feeds in the archive, as far as this peer knows.
    private readonly Dictionary<Source, ArchiveEntryInfo> _archived = [];

    private TimeSpan _lookedAt, _lookDue, _retryDelay = FirstRetry;

    // Whether this peer has to look at the archive before it adds further batches.
    private volatile bool _mustLook = true;

    private volatile bool _answers, _isRead;
    private int _waiters;
    private long _joinsAtLook;

    // How many rounds of the loop have begun.
    private volatile int _rounds;

    // Why the archive does not work, and in which round that was last seen.
    private volatile Failure? _failure;

    // Whether the loop has to look at the archive at once.
    private volatile bool _isLookWanted;

    public Archiver(IArchive archive, IArchivedStore store, TimeProvider time, ILogger logger)
    {
        (_archive, _store, _time) = (archive, store, time);
        _reports = new ArchiveReports(store, logger);
        _search = new ArchiveSearch(archive, store);
        _hidden = new HiddenEntries(store, _search);
        _singleFeeds = new SingleFeedReader(store, _search);
        _random = new Random(store.Options.Random?.Next() ?? RandomNumberGenerator.GetInt32(int.MaxValue));
        _startedAt = time.GetTimestamp();
        _cutToFinish = _store.Read(static peer => peer.Cut?.Chain);
        _cutToReview = _cutToFinish;

        // A store that opens asks the archive first, and only then other peers.
        _store.SetReading(true);
        _loop = Task.Run(RunAsync);
    }

    /// <summary>Raised with the store's lock, after the archive has answered or failed.</summary>
    public event Action? Changed;

    public ArchiveContent Content { get; private set; } = new(0, []);

    /// <summary>Whether the archive has answered the last look, and the connection has not changed since.</summary>
    public bool Answers => _answers && HasLookedSinceConnecting;

    /// <summary>
    /// Whether the archive has answered the last look, and no connection was lost since. Unlike <see cref="Answers"/>, this also holds if
    /// the look began before the connection was reported. The next look then comes only after the reading, which may take minutes.
    /// </summary>
    public bool IsReached => Answers || (_answers && !_isDisconnected && _lossesAtAnswer == Volatile.Read(ref _losses));

    /// <summary>Whether the archive <see cref="Answers"/>, and the store was given all that it lacked of the archive.</summary>
    public bool IsRead => Answers && _isRead;

    /// <inheritdoc cref="ArchiveBacklog" path="/summary"/>
    public ArchiveBacklog Backlog => _store.Backlog;

    /// <summary>Whether the last look has failed although the transport is connected, as behind a leaf node without its uplink.</summary>
    private bool IsSilent => !_answers && !_isDisconnected && _failure is not null;

    private TimeSpan Now => _time.GetElapsedTime(_startedAt);

    /// <summary>After a new connection, the archive may be reachable again, or may hold less than it has confirmed.</summary>
    public void ConnectionChanged(bool isConnected)
    {
        NoteConnection(isConnected);
        if (isConnected) _isLookWanted = true;
    }

    /// <summary>Notes that a caller waits for a sync. Call <see cref="EndWaiting"/> afterwards.</summary>
    public void BeginWaiting()
    {
        if (Interlocked.Increment(ref _waiters) == 1 && IsSilent) _store.Access.Announce();
    }

    public void EndWaiting() => Interlocked.Decrement(ref _waiters);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _loop.ConfigureAwait(false);
        await _archive.DisposeAsync().ConfigureAwait(false);
        _stop.Dispose();
    }

    private async Task RunAsync()
    {
        try
        {
            while (!_stop.IsCancellationRequested)
            {
                _rounds++;
                if (Now >= _lookDue) await SyncAsync(_stop.Token).ConfigureAwait(false);
                else if (await TryWriteOwnAsync(_stop.Token).ConfigureAwait(false) is { } failure) Failed(failure);
                await WaitForWorkAsync().ConfigureAwait(false);
            }
        }
        catch (Exception) when (_stop.IsCancellationRequested)
        {
            // The store is closing. FinishAsync adds this peer's last batches and its cut.
        }
    }

    /// <summary>
    /// Looks at the archive, reads what this store lacks, and adds what the archive lacks. Once the look has succeeded, all other steps
    /// run, also if one of them fails. So updates are archived even if a snapshot can be neither read nor written.
    /// </summary>
    private async ValueTask SyncAsync(CancellationToken cancellationToken)
    {
        (_lookedAt, _lookDue) = (Now, Now + (LookInterval * (0.5 + _random.NextDouble())));
        _joinsAtLook = _store.Joins;
        if (await TryAsync(LookAsync, cancellationToken).ConfigureAwait(false) is { } lookFailure)
        {
            _store.SetReading(false);
            _answers = false;
            Failed(lookFailure);
            return;
        }

        var readingCut = await TryAsync(ReadCutAsync, cancellationToken).ConfigureAwait(false);

        // The next connection is needed for the rest of the snapshot. The store could hardly take the entries after it anyway.
        var isSnapshotCutOff = readingCut is { Problem: ArchiveProblem.Unreachable } && LacksCovered();
        var reading = isSnapshotCutOff ? null : await TryAsync(ReadAsync, cancellationToken).ConfigureAwait(false);
        _isRead = readingCut is null && reading is null;

        // Now the store may ask other peers for what the archive does not have.
        _store.SetReading(false);

        // Deleting the entries that a cut covers may take minutes, and the first sync must not wait for that.
        Signal();
        var writing = await TryWriteAsync(HasLookedSinceConnecting && IsCutDue(), cancellationToken).ConfigureAwait(false);
        var helping = await TryAsync(WriteOthersAsync, cancellationToken).ConfigureAwait(false);
        var finding = await TryAsync(FindCoveredAsync, cancellationToken).ConfigureAwait(false);
        finding ??= await TryAsync(ReviewOpenedAsync, cancellationToken).ConfigureAwait(false);
        if ((writing ?? readingCut ?? reading ?? helping ?? finding ?? FindOpenGap()) is { } failure) Failed(failure);
        else Succeeded();
    }

    /// <summary>Runs a step, and returns why it failed; <see langword="null"/> if it did not.</summary>
    private static async ValueTask<ArchiveException?> TryAsync(Func<CancellationToken, ValueTask> step, CancellationToken cancellationToken)
    {
        try
        {
            await step(cancellationToken).ConfigureAwait(false);
            return null;
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            return exception as ArchiveException
                ?? new ArchiveException(ArchiveProblem.Refused, $"The archive failed unexpectedly: {exception.Message}", exception);
        }
    }

    private async ValueTask LookAsync(CancellationToken cancellationToken)
    {
        _mustLook = true;
        var connectionChanges = Volatile.Read(ref _connectionChanges);
        var looking = _search.LookAsync(Content.Position, cancellationToken);
        await ((Task)looking).WaitAsync(Patience, _time, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!looking.IsCompleted) _store.SetReading(false);
        var content = await looking.ConfigureAwait(false);
        NoteCut(content);
        content = MustFindGaps(content) ? await LookForGapsAsync(cancellationToken).ConfigureAwait(false) : KeepGaps(content);
        lock (_archived)
        {
            if (content.IsComplete) _archived.Clear();
            foreach (var feed in content.Feeds) _archived[feed.Source] = feed;
        }

        // If the answer lists all feeds, forget up to which position the entries were read. The archive may be a new one, whose positions
        // begin again. But an interrupted pass has to advance. Each feed that is still lacking after it is searched anyway.
        if (content.IsComplete && !_isInterrupted) _readUpTo = 0;
        if (!Answers)
        {
            _isRead = false;
            _hidden.NoteConnection(content.Feeds);
        }

        _lossesAtAnswer = Volatile.Read(ref _losses);
        (Content, _mustLook, _connectionChangesAtLook, _answers) = (content, false, connectionChanges, true);
        Signal();
    }

    /// <summary>Call this if the archive is not as it was at the last look. The next look is soon, and covers all feeds.</summary>
    private void LookAgain() => (Content, _lookDue, _mustLook) = (Content with { Position = 0 }, _lookedAt + FirstRetry, true);

    /// <summary>Where a feed ends in the archive, as far as this peer knows.</summary>
    public ArchiveEntryInfo EndOf(Source source) => _store.Read(peer => peer.EndOfBatches(LastEntryOf(source)));

    private ArchiveEntryInfo LastEntryOf(Source source)
    {
        lock (_archived) return _archived.GetValueOrDefault(source);
    }

    /// <summary>
    /// Where a feed ends in the archive; the next entry begins after that. Usually this is the end of the feed's last entry. But if the
    /// archive's cut is better than the store's and covers more of the feed than the entries reach, it is the end of the covered part. So a
    /// peer does not add batches again that were deleted for that cut, even if it never reads the snapshot.
    /// </summary>
    private ArchiveEntryInfo EndWithSnapshot(ArchiveComparison peer, Source source)
    {
        var end = LastEntryOf(source);
        return _archivedCut is { } cut
            && cut.Covered.TryGetValue(source, out var covered)
            && covered.Sequence > end.Sequence
            && cut.Chain.IsBetterThan(peer.Cut?.Chain)
            ? covered with { Position = end.Position }
            : end;
    }

    /// <summary>Waits until this peer has written something that the archive lacks, or it is time to look again.</summary>
    private async ValueTask WaitForWorkAsync()
    {
        var hasEntry = false;
        while (!_stop.IsCancellationRequested)
        {
            if (Interlocked.Exchange(ref _isLookWanted, false)) _lookDue = TimeSpan.Zero;
            if (MustHurry()) (_lookDue, _retryDelay) = (_lookedAt + UrgentRetry, UrgentRetry);
            if (Now >= _lookDue || hasEntry) return;
            await WaitAtMostAsync(_lookDue - Now, "updates to archive", HasWork).ConfigureAwait(false);
        }

        bool HasWork()
        {
            hasEntry = !_mustLook && _store.Read(HasOwnEntry);
            return hasEntry || _isLookWanted || MustHurry() || Now >= _lookDue;
        }
    }

    private bool MustHurry() => _lookDue > _lookedAt + UrgentRetry && (MayBeBack() || HasDelayedUpdates());

    private bool HasDelayedUpdates() => IsRead && _store.Read(_ => Backlog.IsDelayed());

    /// <summary>No new connection announces that an uplink is back. A peer that has joined may come from beyond it.</summary>
    private bool MayBeBack() => IsSilent && (Volatile.Read(ref _waiters) > 0 || _store.Joins != _joinsAtLook);

    /// <summary>Waits for a condition, but no longer than the given time, or until this object is disposed.</summary>
    private async ValueTask WaitAtMostAsync(TimeSpan longest, string what, Func<bool> condition)
    {
        if (longest <= TimeSpan.Zero) return;

        // Timers drop parts of a millisecond. The caller would then loop without waiting, for ever if the clock is a test's.
        using var timeout = new CancellationTokenSource(TimeSpan.FromMilliseconds(Math.Ceiling(longest.TotalMilliseconds)), _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, _stop.Token);
        var waiting = _store.Access.WhenAsync(new(what) { LastsUntilClosed = true }, condition, either.Token);
        await waiting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (waiting.IsFaulted) await waiting.ConfigureAwait(false);
    }

    private void Succeeded()
    {
        _reports.NoteSuccess(Content.WrongSetting);
        (_failure, _retryDelay) = (null, FirstRetry);
        Signal();
    }

    /// <summary>Plans the next try. Reports the failure.</summary>
    private void Failed(ArchiveException failure)
    {
        _lookDue = Now + _retryDelay;
        _retryDelay = new Backoff(FirstRetry, LongestRetry).After(_retryDelay);

        // A store that is closing takes no more entries. That is no fault of the archive.
        var isClosing = failure.InnerException is ObjectDisposedException && !_store.IsUsable;
        if (!isClosing) _reports.NoteFailure(failure);
        _failure = new Failure(failure, _rounds, WasQuick: Now - _lookedAt < Patience);
        Signal();
    }

    private void Signal() => _store.Access.Announce(Changed);

    private void LookNow() => _store.Access.Announce(() => _isLookWanted = true);

    private sealed record Failure(ArchiveException Exception, int Round, bool WasQuick);
}
