using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// Where the latest terms of a chain begin. A snapshot keeps this list in place of its confirmations, so that a peer can tell whether the
/// snapshot continues its own chain. It is the CBOR array <c>[first 8 bytes of the hash of the term's first confirmation, position, …]</c>.
/// </summary>
internal sealed class Terms
{
    /// <summary>How many terms the list holds at most.</summary>
    public const int MaxCount = 256;

    private readonly ImmutableArray<(ulong Id, ulong Position)> _starts;

    private Terms(ImmutableArray<(ulong Id, ulong Position)> starts) => _starts = starts;

    public static Terms Empty { get; } = new([]);

    public ulong LastId => _starts.LastOrDefault().Id;

    /// <summary>Where a term ends in a chain of some length; 0 if the list lacks that term.</summary>
    public ulong EndOf(ulong id, ulong length) => EndsOf((this, length)).FirstOrDefault(term => term.Id == id).End;

    /// <summary>The terms after one more confirmation.</summary>
    /// <param name="before">The end of the chain before it.</param>
    /// <param name="next">The confirmation.</param>
    public Terms After(ChainEnd before, Confirmation next) =>
        next.End.Term == before.Term ? this : new([.. _starts.TakeLast(MaxCount - 1), ((ulong)(next.End.Hash >> 64), next.Position)]);

    /// <summary>How many updates two chains can have decided in the same confirmations, at most.</summary>
    /// <param name="x">The terms of one chain, and the number of its decided updates.</param>
    /// <param name="y">The same of the other chain.</param>
    public static ulong CountShared((Terms Terms, ulong Length) x, (Terms Terms, ulong Length) y)
    {
        var ends = EndsOf(y).ToDictionary();
        foreach (var (id, end) in EndsOf(x).Reverse())
        {
            if (ends.TryGetValue(id, out var other)) return Math.Min(end, other);
        }

        // A term that both chains have is too old for one of the lists.
        return Math.Max(x.Terms._starts.FirstOrDefault().Position, y.Terms._starts.FirstOrDefault().Position);
    }

    public void Write(ref CborWriter writer)
    {
        writer.WriteArrayHeader(2 * _starts.Length);
        foreach (var (id, position) in _starts)
        {
            writer.WriteHash64(id);
            writer.WriteUInt64(position);
        }
    }

    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static Terms Read(ref CborReader reader)
    {
        var (offset, count) = (reader.Position, reader.ReadArrayHeader());
        if (count % 2 != 0 || count > 2 * MaxCount)
            throw new WireFormatException(WireFormatError.OutOfRange, offset, "A snapshot has a malformed list of terms");
        var starts = ImmutableArray.CreateBuilder<(ulong, ulong)>(count / 2);
        for (; count > 0; count -= 2) starts.Add((reader.ReadHash64(), Confirmation.ReadNumber(ref reader)));
        return new Terms(starts.MoveToImmutable());
    }

    private static IEnumerable<(ulong Id, ulong End)> EndsOf((Terms Terms, ulong Length) chain) => chain.Terms._starts
        .Zip([.. chain.Terms._starts.Skip(1).Select(static next => next.Position), chain.Length], static (start, end) => (start.Id, end))
        .DistinctBy(static term => term.Id);
}
