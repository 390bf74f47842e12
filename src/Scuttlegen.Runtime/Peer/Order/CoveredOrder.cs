using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// What a snapshot or a saved state keeps of the confirmations that it contains: the end of their chain, and their rejections. It is the
/// CBOR array <c>[term, position, hash, writer or null, terms, [[wall clock, confirmation], …]]</c>. Each of these confirmations holds only
/// consecutive rejections, and is part of no chain.
/// </summary>
/// <param name="End">The end of the chain.</param>
/// <param name="Terms">Where its terms begin.</param>
/// <param name="Rejections">The rejections in their order, each with the time when a cut first covered it.</param>
internal sealed record CoveredOrder(ChainEnd End, Terms Terms, ImmutableArray<(long CoveredAt, Rejection Rejection)> Rejections)
{
    /// <summary>Stands in a snapshot in place of the state's version. Builds that know no authority then refuse the snapshot.</summary>
    public const int Marker = int.MaxValue;

    private const int Fields = 6;

    /// <summary>The beginning of a chain: after the cut that was made before the store had an authority, or else with the store.</summary>
    public static CoveredOrder Empty(StoreId store, SignedCut? cut)
    {
        Span<byte> bytes = stackalloc byte[ChainHash.Size];
        if (cut is null) store.CopyTo(bytes);
        else cut.Hash.CopyTo(bytes);
        var start = new ChainEnd(BinaryPrimitives.ReadUInt128BigEndian(bytes), Term: 0, Position: 0, Writer: null);
        return new CoveredOrder(start, Terms.Empty, []);
    }

    /// <summary>The places that the rejected updates have left.</summary>
    /// <param name="first">The position of the history's first update.</param>
    public RejectedPlaces GetPlaces(ulong first)
    {
        var places = RejectedPlaces.Empty;
        foreach (var (_, (position, decision)) in Rejections.Where(static item => !item.Rejection.Decision.Places.IsEmpty))
            places = places.Add(decision.Stamp.Source, decision.Sequence, position < first ? -1 : (int)(position - first), decision.Places);
        return places;
    }

    public void Write(ref CborWriter writer)
    {
        var stretches = new List<(long CoveredAt, ulong Position, List<Decision> Decisions)>();
        foreach (var (coveredAt, (position, decision)) in Rejections)
        {
            if (stretches is [.., var last] && (last.CoveredAt, last.Position + (uint)last.Decisions.Count) == (coveredAt, position))
                last.Decisions.Add(decision);
            else stretches.Add((coveredAt, position, [decision]));
        }

        var payloads = new List<(long CoveredAt, byte[] Bytes)>();
        foreach (var (coveredAt, position, decisions) in stretches)
        {
            var before = default(ChainEnd) with { Position = position };
            foreach (var payload in ConfirmationWriter.Write(ref before, term: 0, CollectionsMarshal.AsSpan(decisions)))
                payloads.Add((coveredAt, payload));
        }

        writer.WriteArrayHeader(Fields);
        writer.WriteUInt64(End.Term);
        writer.WriteUInt64(End.Position);
        writer.WriteUInt128(End.Hash);
        if (End.Writer is { } source) writer.WriteSource(source);
        else writer.WriteNull();
        Terms.Write(ref writer);
        writer.WriteArrayHeader(payloads.Count);
        foreach (var (coveredAt, bytes) in payloads)
        {
            writer.WriteArrayHeader(2);
            writer.WriteUInt64((ulong)coveredAt);
            writer.WriteBytes(bytes);
        }
    }

    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static CoveredOrder Read(ref CborReader reader)
    {
        reader.ReadArrayHeader(Fields);
        var (term, position) = (Confirmation.ReadNumber(ref reader), Confirmation.ReadNumber(ref reader));
        if (position > Confirmation.MaxNumber / 2)
            throw new WireFormatException(WireFormatError.OutOfRange, reader.Position, "A snapshot leaves no room for more confirmations");
        var end = new ChainEnd(reader.ReadUInt128(), term, position, reader.TryReadNull() ? null : reader.ReadSource());
        var terms = Terms.Read(ref reader);
        var rejections = ImmutableArray.CreateBuilder<(long, Rejection)>();
        for (var count = reader.ReadArrayHeader(); count > 0; count--)
        {
            var offset = reader.Position;
            reader.ReadArrayHeader(2);
            var coveredAt = BatchHeader.ReadWallClock(ref reader);
            var stretch = new Confirmation(reader.ReadBytes(), writer: default, coveredAt);
            foreach (var (index, decision) in stretch.ReadDecisions().Index())
            {
                if (decision.Cause is null || stretch.End.Position > position)
                    throw new WireFormatException(WireFormatError.NotAllowed, offset, "A snapshot lists a false rejection");
                rejections.Add((coveredAt, new Rejection(stretch.Position + (uint)index, decision)));
            }
        }

        return new CoveredOrder(end, terms, rejections.DrainToImmutable());
    }
}
