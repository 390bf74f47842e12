using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>
/// Makes cuts, and reads the snapshots of other peers' cuts. A snapshot is as large as the state. So it is written and read without the
/// lock, and the lock is taken only to encrypt and decrypt it.
/// </content>
internal sealed partial class StoreDriver<TState>
{
    // How long the driver waits before it first checks whether a cut is due, and between later checks. The first wait gives it time to hear
    // of the cuts that other peers made while this store was closed.
    private static readonly TimeSpan FirstCutCheck = TimeSpan.FromMinutes(1), CutCheckInterval = TimeSpan.FromMinutes(10);

    private Task _readingSnapshot = Task.CompletedTask;

    // The latest run of CutIfDueAsync. It may still be running.
    private Task _scheduledCut = Task.CompletedTask;
    private ITimer? _cutTimer;

    // The calls of ReadCoveredAsync that wait for the driver's loop to read all stored batches.
    private readonly List<TaskCompletionSource<List<StoredBatch>>> _readers = [];

    // The last cut that is stored.
    private CutChain? _storedCut;

    /// <summary>Cuts the log. Completes when the cut is durable here.</summary>
    /// <returns>The cut; <see langword="null"/> if there was nothing new to cover.</returns>
    public ValueTask<LogCut?> CutAsync(CutOptions options, CancellationToken cancellationToken) =>
        StoreTracing.RunAsync("cut", StoreName, async activity =>
        {
            var cut = await MakeCutAsync(options, cancellationToken).ConfigureAwait(false);
            activity?.SetTag("scuttlegen.update.covered", cut?.Updates);
            return cut;
        });

    private async ValueTask<LogCut?> MakeCutAsync(CutOptions options, CancellationToken cancellationToken)
    {
        ThrowIfReentrant();
        options.Validate();

        // The cut also has to cover the actions that were dispatched just before, so wait until they are durable.
        ulong dispatched;
        using (_gate.Enter()) dispatched = _replica.WrittenCount;
        while (true)
        {
            var (before, written, now) = await WriteSnapshotAsync(options, dispatched, cancellationToken).ConfigureAwait(false);
            if (written is null) return null;

            // Encrypting and signing need the lock.
            RoomKeyId? key;
            byte[] snapshot;
            using (_gate.Enter()) (key, snapshot) = _replica.CutMaker.Encrypt(written.Bytes);
            var hashes = await Task.Run(() => SnapshotChunks.HashesOf(snapshot), cancellationToken).ConfigureAwait(false);
            CutChain? chain;
            using (_gate.Enter()) chain = _replica.CutMaker.TrySign(before, written, key, snapshot, root: hashes[0], now);

            // The log was cut meanwhile, so draft a new cut that follows that one.
            if (chain is null) continue;

            // Read the snapshot again, as other peers do, so that this peer goes on from the same state as they do.
            var read = await Task.Run(
                () => CutWithState<TState>.Read(_replica.Table, _options.Genesis, chain, snapshot, hashes, written.Bytes),
                cancellationToken).ConfigureAwait(false);
            using (_gate.Enter()) _replica.Cuts.Adopt(read);
            var cut = await WhenStoredAsync(chain, cancellationToken).ConfigureAwait(false);
            _archiver?.CutMade();
            return cut;
        }
    }

    /// <summary>
    /// Drafts a cut once so many own updates are durable, and writes its snapshot. The draft holds all covered updates, so it must not
    /// outlive this method.
    /// </summary>
    private async ValueTask<(CutChain? Before, WrittenSnapshot? Written, long Now)> WriteSnapshotAsync(
        CutOptions options, ulong dispatched, CancellationToken cancellationToken)
    {
        var draft = await WaitForAsync(() => _replica.DurableCount < dispatched ? null : _replica.CutMaker.Draft(), cancellationToken)
            .ConfigureAwait(false);
        var now = WallClock;
        return (draft.Before, await Task.Run(() => draft.Write(options, now), cancellationToken).ConfigureAwait(false), now);
    }

    /// <summary>Waits until a new cut is durable and the history begins with it.</summary>
    /// <returns>
    /// The new cut. If another peer has made a cut meanwhile, and peers prefer that one (<see cref="CutChain.IsBetterThan"/>), the other
    /// peer's cut is returned.
    /// </returns>
    private async ValueTask<LogCut> WhenStoredAsync(CutChain chain, CancellationToken cancellationToken)
    {
        // Go on waiting while the stored cut is a worse one, or while the history is still being replayed for the current cut.
        var stored = await WaitForAsync(
            () => chain.IsBetterThan(_storedCut) || !_replica.ShowsCut ? null : _storedCut, cancellationToken).ConfigureAwait(false);
        return stored.ToEvent();
    }

    /// <summary>Cuts the log from time to time, if the options say so.</summary>
    private void ScheduleCuts()
    {
        if (_options.Cuts is not { } cuts) return;
        _cutTimer = _time.CreateTimer(_ => BeginCuttingIfDue(cuts), null, FirstCutCheck, CutCheckInterval);
    }

    /// <summary>Cuts the log on another thread if a cut is due, unless such a cut is still being made.</summary>
    private void BeginCuttingIfDue(CutOptions options)
    {
        using (_gate.Enter())
        {
            if (_scheduledCut.IsCompleted) _scheduledCut = Task.Run(() => CutIfDueAsync(options));
        }
    }

    private async Task CutIfDueAsync(CutOptions options)
    {
        try
        {
            // Cut if there is no cut yet, or if the last one is at least options.Every old. Also cut if its age is negative: the clock of
            // the peer that made it was ahead, so the real age is unknown.
            var since = WallClock - (_storedCut?.Record.WallClock ?? 0);
            if (since >= options.Every.TotalMilliseconds || since < 0)
                await CutAsync(options, _hookCancellation.Token).ConfigureAwait(false);
        }
        catch (CutRefusedException refused)
        {
            _logger.CutRefused(refused.Message);
        }
        catch (Exception) when (_isClosing || _fault is not null)
        {
            // Ignore the failure, because the store is closing or has stopped. A cut that is due is made after the next opening.
        }
        catch (Exception exception)
        {
            _logger.CutFailed(exception, CutCheckInterval);
        }
    }

    /// <summary>Waits until a function returns a value. Calls it with the lock, now and after each turn.</summary>
    private async ValueTask<T> WaitForAsync<T>(Func<T?> find, CancellationToken cancellationToken)
        where T : class
    {
        for (var isFirst = true; ; isFirst = false)
        {
            Task nextProgress;
            using (_gate.Enter())
            {
                ThrowIfUnusable();
                if (find() is { } found) return found;
                nextProgress = _progress.Task;
            }

            // Before the first wait, wake the loop: without new work, the next turn might begin much later. Do not wake it before the later
            // waits, or turns would follow one another without pause.
            if (isFirst) _wakeup.Set();
            await nextProgress.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Waits until a condition is true. Checks it with the lock, now and after each turn.</summary>
    private async ValueTask WaitUntilAsync(Func<bool> condition, CancellationToken cancellationToken) =>
        await WaitForAsync(() => condition() ? this : null, cancellationToken).ConfigureAwait(false);

    /// <summary>Exports the current state, so that another store can begin with it.</summary>
    public async ValueTask<StateSnapshot> ExportStateAsync(bool giveUpUnreadable, CancellationToken cancellationToken)
    {
        CutDraft<TState> draft;
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            draft = _replica.CutMaker.Copy();
        }

        return await Task.Run(() => draft.Export(giveUpUnreadable), cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Reads the updates that the snapshot covers, as far as the storage holds them.</summary>
    public async ValueTask<History<TState>> ReadCoveredAsync(CancellationToken cancellationToken)
    {
        ThrowIfReentrant();
        var stored = new TaskCompletionSource<List<StoredBatch>>(TaskCreationOptions.RunContinuationsAsynchronously);
        ImmutableArray<CoveredFeed> covered;
        using (_gate.Enter())
        {
            ThrowIfUnusable();
            covered = _replica.Cuts.Covered;
            _readers.Add(stored);
        }

        // Do not await the task directly: it never completes if the store stops before it has read the batches. WaitUntilAsync throws then.
        await WaitUntilAsync(() => stored.Task.IsCompleted, cancellationToken).ConfigureAwait(false);
        var batches = await stored.Task.ConfigureAwait(false);
        return await Task.Run(
            () => CoveredHistory.Read(_replica.Table, StoreId, _options, _cipher, covered, batches), cancellationToken)
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Reads the stored batches again, if a caller of <see cref="ReadCoveredAsync"/> or the replica needs them. The replica holds no
    /// batches that its current cut covers. So it needs them from the storage if its next cut covers less of a feed. Only the driver's loop
    /// may call this method, because the storage takes one call at a time.
    /// </summary>
    private async ValueTask ReadStoredAsync()
    {
        HashSet<Source> wanted;
        List<TaskCompletionSource<List<StoredBatch>>> readers;
        using (_gate.Enter())
        {
            wanted = _replica.Cuts.StoredFeedsWanted;
            readers = [.. _readers];
            _readers.Clear();
        }

        if (readers.Count == 0 && wanted.Count == 0) return;
        try
        {
            var stored = new List<StoredBatch>();
            await foreach (var batch in _storage.ReadAsync(_abandoned.Token).ConfigureAwait(false))
            {
                if (readers.Count > 0 || wanted.Contains(batch.Source)) stored.Add(batch);
            }

            foreach (var reader in readers) reader.SetResult(stored);
            if (wanted.Count == 0) return;
            using (_gate.Enter()) _replica.Cuts.GiveStored(wanted, stored);
        }
        catch (Exception exception)
        {
            // Pass the exception to the callers of ReadCoveredAsync. If the replica needs the batches too, also rethrow it: the store
            // cannot go on without them.
            foreach (var reader in readers) reader.TrySetException(exception);
            if (wanted.Count > 0) throw;
        }
    }

    /// <summary>Begins to read a snapshot that has arrived, if there is one. Needs the lock.</summary>
    private void BeginReadingSnapshot()
    {
        if (_readingSnapshot.IsCompleted && _replica.Cuts.TakeSnapshotToRead() is { } arrived)
            _readingSnapshot = Task.Run(() => ReadSnapshot(arrived));
    }

    private void ReadSnapshot(SnapshotToRead<TState> arrived)
    {
        CutWithState<TState>? cut = null;
        var why = "";
        try
        {
            cut = arrived.Read();
        }
        catch (Exception exception)
        {
            // The constructors and migrations of users' types may throw anything.
            why = exception.Message;
        }

        using (_gate.Enter())
        {
            if (cut is not null) _replica.Cuts.Adopt(cut);
            else _replica.Cuts.ReportUndecodable(arrived.Chain, why);
        }

        _wakeup.Set();
    }
}
