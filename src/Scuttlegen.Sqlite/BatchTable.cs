using System.Runtime.CompilerServices;
using Scuttlegen.Wire;

namespace Scuttlegen.Sqlite;

/// <summary>The batches of a log, in the order of appending.</summary>
internal sealed class BatchTable
{
    /// <summary>Selects the batches of a source that begin in a range of sequences, for <see cref="ReadRow"/>.</summary>
    public const string SelectRange =
        "SELECT id, source, first_sequence, chain_before, header, body, signature, checksum FROM batch "
        + "WHERE source = ?1 AND first_sequence BETWEEN ?2 AND ?3 ORDER BY first_sequence, id";

    // How much is read at once: until there are as many bytes, or as many batches.
    private const int BytesPerRead = 1024 * 1024;
    private const int BatchesPerRead = 1024;

    // A store asks for this many batches at once, or fewer.
    private const int BatchesPerSegment = 256;

    // An entry has up to about 16 bytes. It is written to the write-ahead log, and later to the file.
    private const int IndexBytesPerBatch = 32;

    private readonly LogFile _file;
    private readonly StoredSources _sources;
    private readonly Statement _begin;
    private readonly Statement _insert;
    private readonly Statement _commit;
    private readonly Statement _selectAfter;
    private readonly Statement _setSelf;
    private readonly Statement _replays;
    private readonly Statement _setReplays;
    private readonly ProofTable _proofs;
    private readonly LogHome _home;
    private readonly CutTable _cuts;
    private readonly SavedEnd _saved;
    private readonly WalToken _token;
    private readonly Statement _selectEnd;
    private readonly Statement _selectRange;

    // Whether all batches that an opening needs were read. Until then the file may be damaged, or its write-ahead log may be another's.
    private bool _wasRead;

    /// <exception cref="FeedStorageException">The file is not what it must be.</exception>
    public BatchTable(LogFile file)
    {
        _file = file;
        _sources = new StoredSources(file);
        _begin = file.Prepare("BEGIN IMMEDIATE");
        _commit = file.Prepare("COMMIT");
        _insert = file.Prepare(
            "INSERT INTO batch (id, source, first_sequence, chain_before, header, body, signature, checksum) "
            + "VALUES (max(?8, (SELECT coalesce(max(id), 0) FROM batch)) + 1, ?1, ?2, ?3, ?4, ?5, ?6, ?7)");

        _setSelf = file.Prepare("UPDATE log SET self = ?1");
        _replays = file.Prepare("SELECT replays FROM log");
        _setReplays = file.Prepare("UPDATE log SET replays = ?1");
        _proofs = new ProofTable(file, _sources);
        _home = new LogHome(file);
        _cuts = new CutTable(file);
        _saved = new SavedEnd(file);
        _token = new WalToken(file);
        _selectEnd = file.Prepare("SELECT coalesce(max(id), 0) FROM batch");
        _selectRange = file.Prepare(SelectRange);
        End = ReadEnd();
        _selectAfter = file.Prepare(
            "SELECT id, source, first_sequence, chain_before, header, body, signature, checksum FROM batch "
            + "WHERE id > ?1 AND id < ?2 ORDER BY id");
    }

    /// <summary>The row of the last batch.</summary>
    public long End { get; private set; }

    /// <summary>Whether the log is a copy, and nothing was done about that yet (<see cref="Record"/>).</summary>
    public bool IsCopy => _home.IsCopy;

    /// <summary>Whether the write-ahead log is known to belong to the file. Until then, the two must not be written together.</summary>
    /// <exception cref="FeedStorageException">The file is damaged there, or cannot be read.</exception>
    public bool MayRewrite => !_file.IsDamaged && (!_file.HadLog || _wasRead || End == 0 || _token.ProvesLog());

    private bool HasIndex => _file.HasInSchema("batch_by_sequence");

    /// <summary>Appends batches, all or none.</summary>
    /// <exception cref="ArgumentException">A batch's header is none.</exception>
    /// <exception cref="FeedStorageException">They could not be made durable.</exception>
    public void Append(IReadOnlyList<StoredBatch> batches)
    {
        if (batches.Count == 0) return;
        _file.BeginWritingBack();
        InTransaction(() =>
        {
            for (var i = 0; i < batches.Count; i++) Insert(batches[i]);
        });
        End = ReadEnd();
        _token.RenewIfDue();
    }

    /// <summary>Notes that a saved state belongs to the log up to a row.</summary>
    /// <exception cref="FeedStorageException">That could not be written.</exception>
    public void NoteSaved(ReadOnlyMemory<byte> state, long end)
    {
        if (!HasIndex) RequireSpaceForIndex();
        InTransaction(() => _saved.Write(state.Span, end));
        RenewToken();
    }

    /// <inheritdoc cref="SavedEnd.Find"/>
    /// <remarks>Without a proof, the write-ahead log may belong to another file. Only reading all batches shows that.</remarks>
    public long? FindEnd(ReadOnlyMemory<byte> state) => _file.HadLog && !_token.ProvesLog() ? null : _saved.Find(state.Span);

    /// <summary>Creates the index of lookups, unless it exists.</summary>
    /// <exception cref="FeedStorageException">The file is damaged, or the index could not be written.</exception>
    public void EnsureIndex()
    {
        if (HasIndex) return;
        RequireSpaceForIndex();

        // The batches were not read yet. In a damaged file, the new pages could overwrite some.
        LogStructure.CheckPages(_file);
        InTransaction(() => _file.Execute(SavedEnd.CreateIndex));
    }

    /// <summary>
    /// Records under which source this peer writes, and fork proofs, all or none. With a new source a copy becomes a log of its own.
    /// </summary>
    /// <exception cref="FeedStorageException">They could not be made durable.</exception>
    public void Record(Source self, IReadOnlyList<StoredProof> proofs) => InTransaction(() =>
    {
        _setSelf.Bind(1, _sources.GetOrAdd(self)).Run();
        if (self != _file.Self) _home.Settle();

        // Once for each source: a page that is taken and given back in one transaction would be written nowhere, and missed at the next
        // opening.
        foreach (var proof in proofs.GroupBy(static proof => proof.Source)) _proofs.Put(proof.Last());
    });

    /// <summary>Counts one more replay that has not ended.</summary>
    /// <returns>How many there were.</returns>
    /// <exception cref="FeedStorageException">That could not be written.</exception>
    public int BeginReplay()
    {
        _replays.Step();
        var before = (int)_replays.GetInt64(0);
        _replays.Reset();
        InTransaction(() =>
        {
            _setReplays.Bind(1, before + 1L).Run();
            if (!IsCopy) _home.Settle();
        });
        return before;
    }

    /// <exception cref="FeedStorageException">That could not be written.</exception>
    public void EndReplay()
    {
        InTransaction(() => _setReplays.Bind(1, 0L).Run());
        if (_wasRead && _cuts.HasRemains) _cuts.RemoveRemains();
        if (_saved.Exists) RenewToken();
    }

    /// <summary>Reads the cut.</summary>
    /// <exception cref="FeedStorageException">The file is damaged there, or cannot be read.</exception>
    public StoredCut? ReadCut() => _cuts.Read();

    /// <summary>
    /// Replaces the cut and deletes forgotten batches, both or neither. Then nothing of these batches is left in any file.
    /// </summary>
    /// <exception cref="FeedStorageException">That could not be made durable.</exception>
    public void WriteCut(StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten)
    {
        _file.BeginWritingBack();
        try
        {
            InTransaction(() =>
            {
                var passed = FindPassed(cut, forgotten);
                using var delete = new Statement(_file.Database, _file.Path, "DELETE FROM batch WHERE id BETWEEN ?1 AND ?2");
                foreach (var range in passed.Ranges.Where(static range => range.AreForgotten))
                    delete.Bind(1, range.First).Bind(2, range.Last).Run();
                _cuts.Write(cut, passed, leavesRemains: forgotten.Count > 0);
                _saved.Delete();
            });
        }
        catch
        {
            _cuts.RolledBack();
            throw;
        }

        if (_cuts.HasRemains) _cuts.RemoveRemains();
    }

    /// <summary>Reads the fork proofs.</summary>
    /// <exception cref="FeedStorageException">The file is damaged there, or cannot be read.</exception>
    public List<StoredProof> ReadProofs() => _proofs.ReadAll();

    public void InTransaction(Action write)
    {
        _begin.Run();
        try
        {
            write();
            _commit.Run();
            _sources.Committed();
        }
        catch
        {
            _file.Rollback();
            _sources.RolledBack();
            throw;
        }

        _file.CheckPresence();
    }

    /// <summary>Reads some batches after row <paramref name="row"/>, which becomes the last one's.</summary>
    /// <param name="row">The last row that was read.</param>
    /// <param name="passesCovered">Whether to leave out the batches that the cut covers.</param>
    /// <returns>They; none after the last.</returns>
    /// <exception cref="FeedStorageException">The file is damaged there, or cannot be read.</exception>
    public List<StoredBatch> ReadAfter(ref long row, bool passesCovered)
    {
        // Some at a time: between two calls nothing is open, and whoever stops reading leaves nothing behind.
        List<StoredBatch> batches = [];
        var bytes = 0;
        while (true)
        {
            (row, var end) = _cuts.Passed.NextAfter(row, passesCovered);
            try
            {
                _selectAfter.Bind(1, row).Bind(2, end);
                while (_selectAfter.Step())
                {
                    // Rows are numbered without gaps. Damaged pages may lead back to where they came from, or past others.
                    var next = _selectAfter.GetInt64(0);
                    if (next != row + 1) throw SqliteErrors.Damaged(_file.Path, $"batch {next} follows batch {row}");
                    row = next;
                    batches.Add(Read(_selectAfter, row));
                    bytes += batches[^1].Body.Length;
                    if (bytes >= BytesPerRead || batches.Count == BatchesPerRead) return batches;
                }
            }
            finally
            {
                _selectAfter.Reset();
            }

            if (end == long.MaxValue) break;
            if (row != end - 1) throw SqliteErrors.Damaged(_file.Path, $"batch {row + 1} is missing");
        }

        _wasRead |= batches.Count == 0;
        return batches;
    }

    /// <summary>Reads the batches of a source that begin in a range of sequences.</summary>
    /// <exception cref="FeedStorageException">The file is damaged there, or cannot be read.</exception>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public List<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence)
    {
        if (!_sources.TryGetId(source, out var id)) return [];
        var batches = new List<StoredBatch>(capacity: (int)Math.Min(lastSequence - firstSequence, BatchesPerSegment - 1) + 1);
        try
        {
            _selectRange.Bind(1, id).Bind(2, long.CreateSaturating(firstSequence)).Bind(3, long.CreateSaturating(lastSequence));
            while (_selectRange.Step()) batches.Add(ReadRow(_selectRange, _file.Path, source));
        }
        finally
        {
            _selectRange.Reset();
        }

        return batches;
    }

    /// <summary>Finds the rows of all batches that a new cut covers, or that are forgotten by now.</summary>
    private PassedRows FindPassed(StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten)
    {
        var covered = (cut.IsLost ? [] : cut.Covered).ToDictionary(static part => part.Source);
        var former = _cuts.Head?.Covered ?? [];

        // Cuts may be frequent. So the rows that the last one covered are read again only if this one may change them.
        var keepsCovered = forgotten.Count == 0 && former.All(part => covered.GetValueOrDefault(part.Source).Covers(part.Sequence));
        var passed = new PassedRows();
        var row = 0L;
        using var select = new Statement(
            _file.Database, _file.Path, "SELECT id, source, header FROM batch WHERE id > ?1 AND id < ?2 ORDER BY id");
        foreach (var range in _cuts.Passed.Ranges.Where(range => keepsCovered || range.AreForgotten))
        {
            ReadBefore(range.First);
            if (row != range.First - 1) throw SqliteErrors.Damaged(_file.Path, $"batch {row + 1} is missing");
            passed.Add(range.First, row = range.Last, range.AreForgotten);
        }

        ReadBefore(long.MaxValue);
        return passed;

        void ReadBefore(long limit)
        {
            for (select.Bind(1, row).Bind(2, limit); select.Step();)
            {
                var next = select.GetInt64(0);
                if (row != next - 1 || !_sources.TryGet(select.GetInt64(1), out var source))
                    throw SqliteErrors.Damaged(_file.Path, $"batch {next} follows batch {row}, or is by a source that is not in it");
                row = next;
                var (first, count) = RangeOf(select.GetBlob(2));
                var last = first + Math.Max(count, 1) - 1;
                if (forgotten.TryGetValue(source, out var end) && last <= end) passed.Add(row, row, areForgotten: true);
                else if (covered.GetValueOrDefault(source).Covers(last)) passed.Add(row, row, areForgotten: false);
            }

            select.Reset();
        }
    }

    private void RequireSpaceForIndex() => LogSpace.Require(_file.Path, IndexBytesPerBatch * End, "The index of the batches");

    private void RenewToken()
    {
        if (_wasRead && !_file.IsDamaged) _token.Renew();
    }

    private long ReadEnd()
    {
        _selectEnd.Step();
        var end = _selectEnd.GetInt64(0);
        _selectEnd.Reset();
        return end;
    }

    private void Insert(in StoredBatch batch)
    {
        var first = FirstSequenceOf(batch);
        _insert
            .Bind(1, _sources.GetOrAdd(batch.Source))
            .Bind(2, unchecked((long)first))
            .Bind(3, unchecked((long)batch.ChainBefore))
            .Bind(4, batch.Header.Span)
            .Bind(5, batch.Body.Span)
            .Bind(6, batch.Signature.Span)
            .Bind(7, BatchChecksum.Of(batch, first))
            .Bind(8, _cuts.Passed.LastForgotten)
            .Run();
    }

    private StoredBatch Read(Statement select, long row)
    {
        if (!_sources.TryGet(select.GetInt64(1), out var source))
            throw SqliteErrors.Damaged(_file.Path, $"batch {row} is by source {select.GetInt64(1)}, which is not in it");
        return ReadRow(select, _file.Path, source);
    }

    /// <summary>Reads the batch in the present row of a statement.</summary>
    /// <exception cref="FeedStorageException">The batch is damaged.</exception>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static StoredBatch ReadRow(Statement select, string path, Source source)
    {
        var header = select.GetBlob(4);
        var body = select.GetBlob(5);
        var signature = select.GetBlob(6);
        var bytes = GC.AllocateUninitializedArray<byte>(header.Length + body.Length + signature.Length);
        header.CopyTo(bytes);
        body.CopyTo(bytes.AsSpan(header.Length));
        signature.CopyTo(bytes.AsSpan(header.Length + body.Length));
        var batch = new StoredBatch(
            source,
            unchecked((ulong)select.GetInt64(3)),
            bytes.AsMemory(0, header.Length),
            bytes.AsMemory(header.Length, body.Length),
            bytes.AsMemory(header.Length + body.Length));

        var first = unchecked((ulong)select.GetInt64(2));
        if (BatchChecksum.Of(batch, first) != select.GetInt64(7))
        {
            throw SqliteErrors.Damaged(
                path, $"the checksum of batch {select.GetInt64(0)}, from sequence {first} of source {source} on, does not fit");
        }

        return batch;
    }

    /// <summary>Whether batches that were read for a range of sequences lack none of these.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static bool AreWhole(IReadOnlyList<StoredBatch> batches, ulong firstSequence, ulong lastSequence)
    {
        var next = firstSequence;
        foreach (var batch in batches)
        {
            // A batch may have been stored twice.
            var (first, count) = RangeOf(batch.Header.Span);
            if (first == next) next += count;
        }

        return next > lastSequence;
    }

    /// <summary>The first sequence of a batch and how many updates it says it holds; 0 for what it does not say.</summary>
    public static (ulong First, ulong Count) RangeOf(ReadOnlySpan<byte> header)
    {
        var first = 0UL;
        try
        {
            var reader = new CborReader(header);
            reader.ReadArrayHeader();
            first = reader.ReadUInt64();
            return (first, reader.ReadUInt64());
        }
        catch (WireFormatException)
        {
            // No header of ours, though the checksum fits: nothing to count.
            return (first, 0);
        }
    }

    private static ulong FirstSequenceOf(in StoredBatch batch)
    {
        try
        {
            var reader = new CborReader(batch.Header.Span);
            reader.ReadArrayHeader();
            return reader.ReadUInt64();
        }
        catch (WireFormatException malformed)
        {
            throw new ArgumentException($"A batch of source {batch.Source} has no header: {malformed.Message}", nameof(batch), malformed);
        }
    }
}
