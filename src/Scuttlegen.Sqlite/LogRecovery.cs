using System.Collections.Immutable;
using System.Globalization;

namespace Scuttlegen.Sqlite;

/// <summary>Writes what is intact of a damaged log into a new one, and puts that in its place.</summary>
/// <remarks>
/// The new log is complete and on disk before the old one is touched, and the old one is only renamed. A crash between the renames leaves no log at the path, but
/// the new one beside it: opening says so, and the next recovery first undoes the renames.
/// </remarks>
internal sealed class LogRecovery(string path, StoreId store)
{
    private const int BytesPerAppend = 4 * 1024 * 1024;

    private readonly string _new = NewPathOf(path);
    private readonly FeedContinuity _continuity = new(store);
    private readonly Dictionary<Source, (ulong Dropped, string Problem)> _broken = [];

    // The kept batches that follow a gap: the sequence before the first of them, the last sequence, and how many updates they hold.
    private readonly Dictionary<Source, (ulong Before, ulong Last, ulong Count)> _waiting = [];

    // Whether the intact beginning of a feed was refused: the chain of every feed begins with the store's id.
    private bool _hasOtherFeeds;
    private bool _keepsCut;

    // The cut of the new log: the intact one, or the mark of a lost one.
    private StoredCut? _cut;

    /// <summary>Whether a recovery was interrupted between its renames: there is no log, but there are parts of one.</summary>
    public static bool WasInterrupted(string path) => !File.Exists(path) && File.Exists(NewPathOf(path));

    /// <exception cref="FeedStorageException">The log is in use, is none, or of another store; or files cannot be read or written.</exception>
    /// <exception cref="OperationCanceledException">Cancelled; the log is as it was.</exception>
    public RecoveryReport Run(CancellationToken cancellationToken)
    {
        using var held = LogLock.Take(path);
        try
        {
            Undo();
            using var old = new DamagedLog(path, cancellationToken);
            Refuse(old);
            var self = Source.NewIncarnation(old.Peer ?? PeerId.NewRandom());
            Write(old, self, cancellationToken);
            if (File.Exists(_new + "-wal"))
                throw new IOException($"What was recovered could not be written to '{_new}'. That needs twice the log's size free.");
            Refuse(old, foundFeeds: Keeps(old));
            var covered = (_cut?.Covered ?? []).Select(static part => (part.Source, HasUnreadable: false));
            var feeds = old.Sources.Concat(covered).DistinctBy(static found => found.Source).Select(Describe).ToImmutableArray();
            var (before, unreadable, unreadableProofs, missing) = (old.Self, old.UnreadableBatches, old.UnreadableProofs, old.MissingPages);
            old.Dispose();
            return new RecoveryReport(path, PutInPlace(), self, before, feeds, unreadable, unreadableProofs)
            {
                MissingPages = missing,
                IsCutLost = _cut is { IsLost: true },
                UnreadableValues = old.Values.Unreadable,
            };
        }
        catch (Exception refused) when (refused is UnauthorizedAccessException or (IOException and not FeedStorageException))
        {
            throw new FeedStorageException(
                FeedStorageError.Unavailable, path, $"The log '{path}' cannot be recovered: {refused.Message} Nothing in it was changed; a new attempt goes on from there.", refused);
        }
        finally
        {
            // In place by now, or of no use.
            if (File.Exists(path)) DeleteNew();
        }
    }

    private static string NewPathOf(string path) => path + "-recovering";

    private static string BackupPathOf(string path, int number) => string.Create(CultureInfo.InvariantCulture, $"{path}-damaged-{number}");

    private static bool BackupExists(string path, int number) =>
        File.Exists(BackupPathOf(path, number)) || File.Exists(BackupPathOf(path, number) + "-wal");

    /// <summary>Takes back the renames of a recovery that was interrupted.</summary>
    private void Undo()
    {
        if (WasInterrupted(path))
        {
            var number = 1;
            while (BackupExists(path, number + 1)) number++;
            var backup = BackupPathOf(path, number);
            if (File.Exists(backup + "-wal")) File.Move(backup + "-wal", path + "-wal");
            File.Move(backup, path);
        }

        DeleteNew();
    }

    private void DeleteNew()
    {
        foreach (var suffix in (ReadOnlySpan<string>)["", "-wal", "-lock"]) File.Delete(_new + suffix);
    }

    private void Refuse(DamagedLog old)
    {
        if (old.FormatVersion is > LogFile.CutFormatVersion and < 1000) throw SqliteErrors.NewerFormat(path, old.FormatVersion);
        if (!old.HasHeader && old.Store is null && old.BatchCount == 0) throw SqliteErrors.NotALog(path, "holds nothing that a log would hold");
    }

    /// <summary>Feeds tell best whose the log is. What it says itself has no checksum, and counts only where no feed begins.</summary>
    private void Refuse(DamagedLog old, bool foundFeeds)
    {
        var namesOther = old.Store is { } held && held != store;
        if (!foundFeeds && (_hasOtherFeeds || namesOther)) throw SqliteErrors.OtherStore(path, old.Store, store);
    }

    private bool Keeps(DamagedLog old) => _keepsCut || old.Sources.Any(found => _continuity.LastSequenceOf(found.Source) > 0);

    private void Write(DamagedLog old, Source self, CancellationToken cancellationToken)
    {
        PrivateFiles.CreateIfMissing(_new, like: path);
        using var file = LogFile.Create(_new, store, self);
        var batches = new BatchTable(file);
        if (old.Cut is { } cut)
        {
            _keepsCut = _continuity.TryBeginAfter(cut, out _);
            _hasOtherFeeds |= !_keepsCut;
        }

        // The batches after a damaged cut follow gaps. They are kept, because other peers can give back the cut, but perhaps not them.
        if (old.DamagedCut is not null) _continuity.TryBeginAfter(MarkOfLoss([]), out _);

        // What counts of a feed depends on them.
        batches.Record(self, [.. old.Proofs.Where(proof => _continuity.TryFreeze(proof, out _))]);
        List<StoredBatch> kept = [];
        var bytes = 0;
        foreach (var batch in _continuity.InFeedOrder(old.ReadBatches()))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!IsKept(batch)) continue;
            kept.Add(batch);
            bytes += batch.Header.Length + batch.Body.Length + batch.Signature.Length + 128;
            if (bytes < BytesPerAppend) continue;
            batches.Append(kept);
            kept.Clear();
            bytes = 0;
        }

        batches.Append(kept);
        _cut = FindLoss(old) ?? (_keepsCut ? old.Cut : null);
        if (_cut is not null) batches.WriteCut(_cut, ImmutableDictionary<Source, ulong>.Empty);
        CopyValues(old, file, cancellationToken);
    }

    private static void CopyValues(DamagedLog old, LogFile file, CancellationToken cancellationToken)
    {
        var values = new KeyValueTable(file);
        var bytes = 0;
        file.Execute("BEGIN");
        foreach (var (key, value) in old.Values.Read())
        {
            cancellationToken.ThrowIfCancellationRequested();
            values.Write(key, value);
            if ((bytes += key.Length + value.Length) < BytesPerAppend) continue;
            file.Execute("COMMIT; BEGIN");
            bytes = 0;
        }

        file.Execute("COMMIT");
    }

    private static StoredCut MarkOfLoss(ImmutableArray<CoveredPart> covered) => new(Record: default, Snapshot: default, covered);

    /// <summary>Returns the mark of a lost cut, if the cut is damaged and the kept batches do not make up for it.</summary>
    private StoredCut? FindLoss(DamagedLog old)
    {
        if (old.DamagedCut is not { } damaged) return null;
        var ends = (damaged.Covered ?? old.Cut?.Covered ?? [])
            .Select(static part => (part.Source, part.Sequence))
            .Concat(_waiting.Select(static gap => (Source: gap.Key, Sequence: gap.Value.Before)))
            .Where(static end => end.Sequence > 0)
            .GroupBy(static end => end.Source, static end => end.Sequence)
            .Select(static ofSource => new CoveredPart(ofSource.Key, ofSource.Max(), Time: 0, ChainHash: default, HasBranches: false))
            .ToImmutableArray();
        if (ends.Any(end => _continuity.LastSequenceOf(end.Source) < end.Sequence)) return MarkOfLoss(ends);

        // If nothing says what the cut covered, then missing rows are a sign of forgotten batches. So is a log without any batch.
        var lacksBatches = old.UnreadableBatches > 0 || old.BatchCount == 0;
        return damaged.IsLoss || (damaged.Covered is null && lacksBatches) ? MarkOfLoss([]) : null;
    }

    private bool IsKept(in StoredBatch batch)
    {
        if (_continuity.TryContinue(batch, out var problem)) return true;

        var (first, count) = BatchTable.RangeOf(batch.Header.Span);
        if (_continuity.FollowsGap(batch))
        {
            // A batch may be stored twice. Count it once.
            var (before, last, updates) = _waiting.GetValueOrDefault(batch.Source, (first - 1, 0UL, 0UL));
            if (first > last) _waiting[batch.Source] = (before, first + count - 1, updates + count);
            return true;
        }

        _hasOtherFeeds |= first == 1;

        // The first problem is the cause of those that follow, unless they are of other branches.
        if (!_broken.TryGetValue(batch.Source, out var broken)) broken = (0, problem);
        _broken[batch.Source] = broken with { Dropped = broken.Dropped + count };
        return false;
    }

    private RecoveredFeed Describe((Source Source, bool HasUnreadable) found)
    {
        var (dropped, problem) = _broken.TryGetValue(found.Source, out var broken) ? broken : (0, found.HasUnreadable ? "what follows cannot be read" : null);
        return new RecoveredFeed(found.Source, _continuity.LastSequenceOf(found.Source), dropped, problem)
        {
            Waiting = _waiting.GetValueOrDefault(found.Source).Count,
        };
    }

    private string PutInPlace()
    {
        var number = 1;
        while (BackupExists(path, number)) number++;
        var backup = BackupPathOf(path, number);

        // The log before its write-ahead log: alone at its place it would open as a shorter one.
        File.Move(path, backup);
        if (File.Exists(path + "-wal")) File.Move(path + "-wal", backup + "-wal");
        File.Move(_new, path);
        return backup;
    }
}
