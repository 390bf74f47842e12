using System.Collections.Immutable;

namespace Scuttlegen.Sqlite;

/// <summary>
/// Reads a closed log of any store, for tools. Meanwhile no store can open the log. Nothing in its files changes. Only one thread at a time
/// may use it, and only one enumeration at a time may run.
/// </summary>
internal sealed class LogReader : IDisposable
{
    private const string Columns = "SELECT id, source, first_sequence, chain_before, header, body, signature, checksum FROM batch ";

    private readonly LogFile _file;
    private readonly StoredSources _sources;
    private readonly CutTable? _cuts;

    // Why the cut's head cannot be read, if _cuts is null. The batches can be read without it.
    private readonly FeedStorageException? _cutDamage;
    private readonly ProofTable _proofs;
    private readonly Statement _selectOne;

    private LogReader(LogFile file)
    {
        _file = file;
        _sources = new StoredSources(file);
        try
        {
            _cuts = new CutTable(file);
        }
        catch (FeedStorageException damaged) when (damaged.Error == FeedStorageError.Damaged)
        {
            _cutDamage = damaged;
        }

        _proofs = new ProofTable(file, _sources);
        _selectOne = file.Prepare(Columns + "WHERE id = ?1");
    }

    /// <summary>The file, without symbolic links.</summary>
    public string Path => _file.Path;

    /// <summary>The store and room that the log holds.</summary>
    public StoreId Store => _file.Store;

    /// <summary>The source under which the log's peer writes.</summary>
    public Source Self => _file.Self;

    /// <summary>Whether the log was recovered without its cut (<see cref="StoredCut.IsLost"/>).</summary>
    public bool IsCutLost => _cuts?.Head is { Record.IsEmpty: true };

    /// <summary>The parts of the feeds that the cut covers, even if its snapshot is damaged or lost; empty if they are not known.</summary>
    public ImmutableArray<CoveredPart> Covered => _cuts?.Head?.Covered ?? [];

    /// <exception cref="FeedStorageException">There is no log at the path, a store has it open, or it is damaged.</exception>
    public static LogReader Open(string path)
    {
        var file = LogFile.OpenToRead(LogPath.Resolve(System.IO.Path.GetFullPath(path)));
        try
        {
            return new LogReader(file);
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Reads the cut with which the log begins; <see langword="null"/> if it was not cut, or the cut is lost.</summary>
    /// <exception cref="FeedStorageException">It is damaged.</exception>
    public StoredCut? ReadCut() => IsCutLost ? null : (_cuts ?? throw _cutDamage!).Read();

    /// <summary>Reads the fork proofs.</summary>
    /// <exception cref="FeedStorageException">One of them is damaged.</exception>
    public List<StoredProof> ReadProofs() => _proofs.ReadAll();

    /// <inheritdoc cref="KeyValueTable.Check"/>
    public void CheckValues(CancellationToken cancellationToken) => new KeyValueTable(_file).Check(cancellationToken);

    /// <inheritdoc cref="LogStructure.FindDamage"/>
    public StructuralDamage? FindStructuralDamage() => LogStructure.FindDamage(_file);

    /// <summary>Reads everything in a complete file, and deletes the file that has locked it meanwhile.</summary>
    /// <exception cref="FeedStorageException">It is damaged, or cannot be read.</exception>
    public static void CheckCopy(string path, CancellationToken cancellationToken)
    {
        try
        {
            using var reader = Open(path);
            reader.ReadCut();
            reader.ReadProofs();
            reader.CheckValues(cancellationToken);
            foreach (var _ in reader.ReadBatches()) cancellationToken.ThrowIfCancellationRequested();
            if (reader.FindStructuralDamage() is { } damage) throw SqliteErrors.Damaged(path, damage.Description);
        }
        finally
        {
            File.Delete(path + "-lock");
        }
    }

    /// <summary>Counts the batches.</summary>
    /// <exception cref="FeedStorageException">The log is damaged.</exception>
    public long CountBatches() => _file.Query("SELECT count(*) FROM batch NOT INDEXED", static row => row.GetInt64(0));

    /// <summary>Reads all batches, in the order in which they were stored.</summary>
    /// <exception cref="FeedStorageException">A batch is damaged or missing.</exception>
    public IEnumerable<StoredBatch> ReadBatches()
    {
        using var select = new Statement(_file.Database, _file.Path, Columns + "ORDER BY id");
        for (var row = 0L; select.Step();)
        {
            row = Follow(row, select.GetInt64(0));
            yield return BatchTable.ReadRow(select, _file.Path, SourceIn(select, row));
        }
    }

    /// <summary>Reads only the headers of all batches, each with the row for <see cref="ReadBatch"/>.</summary>
    /// <exception cref="FeedStorageException">A batch is missing.</exception>
    public IEnumerable<(long Row, Source Source, byte[] Header)> ReadHeaders()
    {
        using var select = new Statement(_file.Database, _file.Path, "SELECT id, source, header FROM batch ORDER BY id");
        for (var row = 0L; select.Step();)
        {
            row = Follow(row, select.GetInt64(0));
            yield return (row, SourceIn(select, row), select.GetBlob(2).ToArray());
        }
    }

    /// <summary>Reads one batch.</summary>
    /// <exception cref="FeedStorageException">The batch is damaged.</exception>
    public StoredBatch ReadBatch(long row)
    {
        try
        {
            return _selectOne.Bind(1, row).Step()
                ? BatchTable.ReadRow(_selectOne, _file.Path, SourceIn(_selectOne, row))
                : throw SqliteErrors.Damaged(_file.Path, $"batch {row} is missing");
        }
        finally
        {
            _selectOne.Reset();
        }
    }

    public void Dispose() => _file.Dispose();

    /// <summary>Rows are numbered without gaps, except where forgotten batches were deleted. Only the cut lists those.</summary>
    private long Follow(long row, long next) =>
        (_cuts is null ? next > row : _cuts.Passed.NextAfter(row, passesCovered: false).Before == next - 1)
            ? next
            : throw SqliteErrors.Damaged(_file.Path, $"batch {next} follows batch {row}");

    private Source SourceIn(Statement select, long row) => _sources.TryGet(select.GetInt64(1), out var source)
        ? source
        : throw SqliteErrors.Damaged(_file.Path, $"batch {row} is by source {select.GetInt64(1)}, which is not in it");
}
