using Scuttlegen.Wire;

namespace Scuttlegen.Sqlite;

/// <summary>
/// The cut of a log. The table is missing until the log is cut for the first time, and the file has format 1 until then. The snapshot is
/// stored in pieces, because it may be longer than a value in SQLite (10^9 bytes).
/// </summary>
internal sealed class CutTable
{
    /// <summary>The longest piece, in bytes.</summary>
    public const int PieceSize = 64 * 1024;

    // number tells the pieces of one cut from those of an earlier one. That matters when a damaged log is recovered.
    private const string Schema =
        "CREATE TABLE IF NOT EXISTS cut (id INTEGER PRIMARY KEY, number INTEGER NOT NULL, kind INTEGER NOT NULL, "
        + "bytes BLOB NOT NULL, checksum INTEGER NOT NULL) STRICT";

    private readonly LogFile _file;
    private CutHead? _head;
    private long _number;

    /// <exception cref="FeedStorageException">The table is damaged, or cannot be read.</exception>
    public CutTable(LogFile file)
    {
        _file = file;
        Load();
    }

    /// <summary>All of the cut but its snapshot; <see langword="null"/> if the log was not cut.</summary>
    public CutHead? Head => _head;

    /// <summary>The rows of batches that reading passes over.</summary>
    public PassedRows Passed => _head?.Passed ?? new PassedRows();

    /// <summary>Whether forgotten batches are deleted, but parts of them may still be in the file.</summary>
    public bool HasRemains { get; private set; }

    /// <summary>Reads the cut.</summary>
    /// <exception cref="FeedStorageException">It is damaged, or cannot be read.</exception>
    public StoredCut? Read()
    {
        if (_head is null) return null;
        var snapshot = ReadPieces(CutPiece.Snapshot, _head.SnapshotLength);
        return snapshot.Length == _head.SnapshotLength
            ? new StoredCut(_head.Record, snapshot, _head.Covered)
            : throw SqliteErrors.Damaged(_file.Path, $"its snapshot has {snapshot.Length} of {_head.SnapshotLength} bytes");
    }

    /// <summary>Replaces the cut, in the running transaction. If that fails, call <see cref="RolledBack"/>.</summary>
    /// <param name="cut">The cut.</param>
    /// <param name="passed">The rows of batches that reading passes over from now on.</param>
    /// <param name="leavesRemains">Whether to note that deleted data may still be in the file (<see cref="HasRemains"/>).</param>
    /// <exception cref="FeedStorageException">It cannot be written.</exception>
    public void Write(StoredCut cut, PassedRows passed, bool leavesRemains)
    {
        _file.Execute($"{Schema}; PRAGMA user_version = {LogFile.CutFormatVersion}; DELETE FROM cut");
        _head = new CutHead(cut.Snapshot.Length, cut.Record, cut.Covered, passed);
        _number++;
        HasRemains |= leavesRemains;
        using var insert = new Statement(
            _file.Database, _file.Path, "INSERT INTO cut (id, number, kind, bytes, checksum) VALUES (?1, ?2, ?3, ?4, ?5)");
        var row = 0L;
        Insert(insert, ref row, CutPiece.Head, _head.ToBytes());
        Insert(insert, ref row, CutPiece.Snapshot, cut.Snapshot.Span);
        if (HasRemains) Insert(insert, ref row, CutPiece.Remains, [0]);
    }

    /// <summary>Goes back to the cut in the file after a transaction has failed.</summary>
    /// <exception cref="FeedStorageException">The table cannot be read.</exception>
    public void RolledBack() => Load();

    /// <summary>
    /// Removes all that is left of deleted batches and earlier cuts from the file and from the files beside it. SQLite writes the file
    /// anew: deleted data is in free pages, and may also be in unused parts of the other pages.
    /// </summary>
    /// <exception cref="FeedStorageException">There is no room for that, or the disk fails. The next opening tries again.</exception>
    public void RemoveRemains()
    {
        try
        {
            new StateFile(_file.Path).Delete();
            new LogRewrite(_file).Run();
            _file.Execute($"DELETE FROM cut WHERE kind = {(int)CutPiece.Remains}");
            HasRemains = false;
        }
        catch (FeedStorageException failure)
        {
            throw SqliteErrors.NotForgotten(failure);
        }
    }

    private void Load()
    {
        (_head, _number, HasRemains) = (null, 0, false);
        if (_file.Query("SELECT count(*) FROM sqlite_schema WHERE name = 'cut'", static row => row.GetInt64(0)) == 0) return;
        _number = _file.Query("SELECT coalesce(max(number), 0) FROM cut", static row => row.GetInt64(0));
        HasRemains = _file.Query($"SELECT max(kind) = {(int)CutPiece.Remains} FROM cut", static row => row.GetInt64(0)) > 0;
        try
        {
            _head = CutHead.Read(ReadPieces(CutPiece.Head, 0));
        }
        catch (WireFormatException malformed)
        {
            throw SqliteErrors.Damaged(_file.Path, $"its cut cannot be read: {malformed.Message}", malformed);
        }
    }

    private void Insert(Statement insert, ref long row, CutPiece kind, ReadOnlySpan<byte> bytes)
    {
        for (; bytes.Length > 0; bytes = bytes[Math.Min(PieceSize, bytes.Length)..])
        {
            var piece = bytes[..Math.Min(PieceSize, bytes.Length)];
            insert.Bind(1, ++row).Bind(2, _number).Bind(3, (long)kind).Bind(4, piece);
            insert.Bind(5, BatchChecksum.OfPiece(row, _number, (long)kind, piece)).Run();
        }
    }

    private byte[] ReadPieces(CutPiece kind, int expectedLength)
    {
        using var select = new Statement(
            _file.Database, _file.Path, "SELECT id, number, bytes, checksum FROM cut WHERE kind = ?1 ORDER BY id");

        // Pinned, because the garbage collector lets garbage in the large object heap grow with what survives there.
        var (bytes, length) = (GC.AllocateUninitializedArray<byte>(expectedLength, pinned: true), 0);
        select.Bind(1, (long)kind);
        while (select.Step())
        {
            var piece = select.GetBlob(2);
            if (select.GetInt64(1) != _number
                || BatchChecksum.OfPiece(select.GetInt64(0), _number, (long)kind, piece) != select.GetInt64(3))
                throw SqliteErrors.Damaged(_file.Path, "the checksum of its cut does not fit");
            if (bytes.Length - length < piece.Length) Array.Resize(ref bytes, checked(length + piece.Length));
            piece.CopyTo(bytes.AsSpan(length));
            length += piece.Length;
        }

        return length == bytes.Length ? bytes : bytes[..length];
    }
}

/// <summary>What a row of the table <c>cut</c> holds.</summary>
internal enum CutPiece
{
    /// <summary>A piece of the <see cref="CutHead"/>.</summary>
    Head = 0,

    /// <summary>A piece of the snapshot.</summary>
    Snapshot = 1,

    /// <summary>Nothing. The row is there while deleted data may still be in the file.</summary>
    Remains = 2,
}
