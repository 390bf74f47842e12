using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The earlier ranges of a saved state: <c>[end, last stamp, state, …]</c>. A range without a state has empty bytes. They follow the state
/// in its record.
/// </summary>
internal static class SavedRanges
{
    private const int Fields = 3;
    private const long LeastBudget = 8 << 20;

    /// <summary>Writes the ranges with their newest states, as far as these fit into 8 MiB or twice the present state.</summary>
    public static void Write<TState>(
        ImmutableArray<UnloadedRange<TState>> ranges, ReplayTable<TState> table, int stateBytes, ref CborWriter writer)
    {
        var states = new byte[]?[ranges.Length];
        var budget = Math.Max(LeastBudget, 2L * stateBytes);
        for (var i = ranges.Length - 1; i >= 0 && budget >= stateBytes; i--)
        {
            var bytes = ranges[i].State?.Encode(table) ?? [];
            budget -= bytes.Length;
            if (budget >= 0) states[i] = bytes;
        }

        writer.WriteArrayHeader(Fields * ranges.Length);
        for (var i = 0; i < ranges.Length; i++)
        {
            writer.WriteUInt32((uint)ranges[i].End);
            writer.WriteStamp(ranges[i].Last);
            writer.WriteBytes(states[i]);
        }
    }

    public static ImmutableArray<UnloadedRange<TState>> Read<TState>(ReplayTable<TState> table, ref CborReader reader)
    {
        var ranges = new UnloadedRange<TState>[reader.ReadArrayHeader() / Fields];
        foreach (ref var range in ranges.AsSpan())
        {
            var (end, last) = ((int)reader.ReadUInt32(), reader.ReadStamp());
            var state = reader.ReadBytes();
            range = new UnloadedRange<TState>(end, last, state.IsEmpty ? null : new EarlierState<TState>(table, state.ToArray()));
        }

        return [.. ranges];
    }
}
