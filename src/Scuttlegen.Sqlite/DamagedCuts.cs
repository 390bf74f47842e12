using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.Sqlite;

/// <summary>
/// The cuts that can still be read from a damaged log: every piece of them whose checksum fits. Free pages may hold pieces of earlier cuts.
/// </summary>
internal sealed class DamagedCuts(DamagedRows rows)
{
    /// <summary>The number of columns of a piece. No other table has as many.</summary>
    public const int Columns = 5;

    private readonly Dictionary<long, SortedDictionary<long, Piece>> _cuts = [];

    /// <summary>Adds the present row, if it is an intact piece.</summary>
    public void Add(long page, int cell)
    {
        if (!TryRead(out var number, out var kind, out _)) return;
        if (!_cuts.TryGetValue(number, out var pieces)) _cuts.Add(number, pieces = []);
        pieces[rows.RowId] = new Piece(page, cell, kind);
    }

    /// <summary>Finds the newest cut of which no piece is missing, and what is left of a later one that is damaged.</summary>
    /// <param name="wasCut">Whether the file's header says that the log was cut.</param>
    /// <returns>The intact cut, what is left of the damaged one, and the rows that the newest readable head passes over.</returns>
    public (StoredCut? Intact, CutRemnant? Damaged, PassedRows Passed) FindNewest(bool wasCut)
    {
        (CutRemnant? damaged, PassedRows? passed) = (null, null);
        foreach (var (_, pieces) in _cuts.OrderByDescending(static cut => cut.Key))
        {
            var head = TryReadHead(pieces);
            var snapshot = Join(pieces, CutPiece.Snapshot);
            passed ??= head?.Passed;
            if (head is { Record.IsEmpty: false } && snapshot.Length == head.SnapshotLength)
                return (new StoredCut(head.Record, snapshot, head.Covered), damaged, passed!);

            // The mark of an earlier recovery has an empty record. If it names no parts, that recovery found a loss of unknown size.
            damaged ??= head is { Record.IsEmpty: true, Covered.IsEmpty: true }
                ? new CutRemnant(Covered: null, IsLoss: true)
                : new CutRemnant(head?.Covered ?? TryReadCovered(snapshot));
        }

        return (null, damaged ?? (wasCut ? new CutRemnant(Covered: null) : null), passed ?? new PassedRows());
    }

    /// <summary>Reads the list of feeds at the beginning of a snapshot. Each item begins with a source and its last sequence.</summary>
    /// <returns><see langword="null"/> if the snapshot is encrypted, or its first pieces are missing.</returns>
    private static ImmutableArray<CoveredPart>? TryReadCovered(ReadOnlySpan<byte> snapshot)
    {
        try
        {
            var reader = new CborReader(snapshot);
            var members = reader.ReadArrayHeader();
            if (members < 3) return null;
            List<CoveredPart> covered = [];
            for (var feeds = reader.ReadArrayHeader(); feeds > 0; feeds--)
            {
                var fields = reader.ReadArrayHeader();
                covered.Add(new CoveredPart(reader.ReadSource(), reader.ReadUInt64(), Time: 0, ChainHash: default, HasBranches: false));
                reader.SkipValues(Math.Max(0, fields - 2));
            }

            if (covered.Count > 0) return covered.ToImmutableArray();

            // Encrypted bytes may happen to begin like an empty list, so believe that only if the rest is well-formed.
            reader.SkipValues(members - 1);
            reader.EnsureEnd();
            return ImmutableArray<CoveredPart>.Empty;
        }
        catch (WireFormatException)
        {
            return null;
        }
    }

    /// <returns><see langword="null"/> if a piece of the head is missing.</returns>
    private CutHead? TryReadHead(SortedDictionary<long, Piece> pieces)
    {
        try
        {
            return CutHead.Read(Join(pieces, CutPiece.Head));
        }
        catch (WireFormatException)
        {
            return null;
        }
    }

    private bool TryRead(out long number, out CutPiece kind, out ReadOnlyMemory<byte> bytes)
    {
        (number, kind, bytes) = (0, default, default);
        if (!rows.TryGetInt64(1, out number) || !rows.TryGetInt64(2, out var kindNumber)) return false;
        kind = (CutPiece)kindNumber;
        return rows.TryGetBlob(3, out bytes)
            && rows.TryGetInt64(4, out var checksum)
            && checksum == BatchChecksum.OfPiece(rows.RowId, number, kindNumber, bytes.Span);
    }

    private byte[] Join(SortedDictionary<long, Piece> pieces, CutPiece kind)
    {
        using var joined = new MemoryStream();
        foreach (var piece in pieces.Values.Where(piece => piece.Kind == kind))
        {
            rows.GoTo(piece.Page);
            if (rows.TryRead(piece.Cell) && TryRead(out _, out _, out var bytes)) joined.Write(bytes.Span);
        }

        return joined.ToArray();
    }

    private readonly record struct Piece(long Page, int Cell, CutPiece Kind);
}

/// <summary>What is known of a damaged cut.</summary>
/// <param name="Covered">The parts of the feeds that it covered; <see langword="null"/> if they cannot be read.</param>
/// <param name="IsLoss">Whether an earlier recovery has found that updates are missing without it.</param>
internal sealed record CutRemnant(ImmutableArray<CoveredPart>? Covered, bool IsLoss = false);
