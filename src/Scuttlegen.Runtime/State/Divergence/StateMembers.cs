using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Says where two states differ, for messages that are logged.</summary>
internal static class StateMembers
{
    /// <summary>Names the members in which two states differ, as the end of a sentence; <see langword="null"/> if they are equal.</summary>
    public static string? FindDifferences<TState>(ReplayTable<TState> table, TState one, TState other)
    {
        // Compare the hashes first, so that equal states are never in memory as bytes at the same time.
        if (StateHash.Of(table, one) == StateHash.Of(table, other)) return null;
        using GrowingBuffer oneBuffer = new(), otherBuffer = new();
        CborWriter oneWriter = new(oneBuffer) { IsState = true }, otherWriter = new(otherBuffer) { IsState = true };
        table.WriteState(one, ref oneWriter);
        table.WriteState(other, ref otherWriter);

        // Leave out values and the keys of maps: they are users' data, which a cut may have been made to erase.
        var members = StateDiff.Between(StateLayout.Of(table.Contract), oneWriter.Written.ToArray(), otherWriter.Written.ToArray())
            .Select(static change => change.Path.Split('[')[0])
            .Where(static member => member.Length > 0)
            .Distinct()
            .ToList();
        return members.Count == 0 ? "" : $", in {string.Join(", ", members)}";
    }
}
