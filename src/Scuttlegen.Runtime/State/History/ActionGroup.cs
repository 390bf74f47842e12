using System.Collections;
using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Several actions that were dispatched as one update. They take effect one directly after the other. If a guard refuses one of them, or a
/// reducer throws, none of them has an effect.
/// </summary>
/// <remarks>
/// The <see cref="Update.Action"/> of such an update is this group. To dispatch the same actions again, pass the group to <c>Dispatch</c>.
/// </remarks>
public sealed class ActionGroup : IReadOnlyList<IGossipAction>
{
    /// <summary>The <see cref="Update.Kind"/> of an update with several actions.</summary>
    public const string Kind = "$group";

    /// <summary>Stands for <see cref="Kind"/> where the index of a kind is expected. No kind of the store has this index.</summary>
    internal const int KindIndex = LogEntry.GroupKind;

    /// <param name="parts">The actions with their kinds.</param>
    /// <param name="facts">All slices that the actions read and write. Only needed once the group is in the log.</param>
    internal ActionGroup(ImmutableArray<GroupPart> parts, KindFacts facts = default) => (Parts, Facts) = (parts, facts);

    /// <summary>Creates a group that is dispatched like another one.</summary>
    internal ActionGroup(ActionGroup other, ImmutableArray<GroupPart> parts)
        : this(parts)
    {
        Tag = other.Tag;
        Logged = other.Logged;
    }

    /// <summary>The number of actions.</summary>
    public int Count => Parts.Length;

    internal ImmutableArray<GroupPart> Parts { get; }

    internal KindFacts Facts { get; }

    /// <summary>The extensions for the batch of this update, while it is being dispatched.</summary>
    internal BatchTag Tag { get; init; }

    /// <summary>Is called under the store's lock when this update has entered the log.</summary>
    internal Action? Logged { get; init; }

    /// <summary>The action with this index, in the order in which they were given to <c>Dispatch</c>.</summary>
    /// <exception cref="IndexOutOfRangeException">There is no such action.</exception>
    public IGossipAction this[int index] => Parts[index].Action;

    /// <summary>Enumerates the actions in the order in which they were given to <c>Dispatch</c>.</summary>
    public IEnumerator<IGossipAction> GetEnumerator() => Parts.Select(static part => part.Action).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>The actions in brackets, separated by commas.</summary>
    public override string ToString() => $"[{string.Join(", ", this)}]";

    /// <summary>
    /// The position of the first entry with several actions from <paramref name="position"/> on; the number of entries if there is none.
    /// </summary>
    internal static int FindNext(ReadOnlySpan<LogEntry> entries, int position)
    {
        while (position < entries.Length && entries[position].Kind != LogEntry.GroupKind) position++;
        return position;
    }
}

/// <summary>One action of an <see cref="ActionGroup"/>.</summary>
/// <param name="Kind">
/// The index of its kind in <see cref="ReplayTable{TState}.Kinds"/>. But a kind may have different reducers or guards for different
/// versions of the application. The replay table then has extra indices for the kind, and this is the index for the version that wrote the
/// action (<see cref="KindVersions"/>).
/// </param>
/// <param name="KindName">The name of its kind.</param>
/// <param name="Action">The action.</param>
internal readonly record struct GroupPart(int Kind, string KindName, IGossipAction Action);
