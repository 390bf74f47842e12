using System.Collections.Immutable;

namespace Scuttlegen;

/// <summary>One update of a store's history.</summary>
/// <param name="Stamp">The update's place in the order of all updates. It is the same on every peer.</param>
/// <param name="Sequence">The update's number in the feed of its source, from 1; 0 for a local action, which is in no feed.</param>
/// <param name="Timestamp">
/// The wall-clock time at which the author wrote the update, in UTC, to the millisecond. It comes from the author's clock, which may be
/// wrong. It is 1970-01-01 if the update is encrypted with a key that this peer lacks.
/// </param>
/// <param name="Kind">
/// The action's kind; <see cref="ActionGroup.Kind"/> if several actions were dispatched as one; <see langword="null"/> if this peer ignores
/// the update (see <paramref name="Action"/>).
/// </param>
/// <param name="Action">
/// The action; an <see cref="ActionGroup"/> if several actions were dispatched as one (see also <see cref="GetParts"/>);
/// <see langword="null"/> if this peer ignores the update. A peer ignores an update that it cannot read: this version of the application
/// does not know the kind, the payload is not an action of its kind, the room key is missing, or memory ran out. It also ignores an update
/// that a verifier refuses, and one that only repeats another update (<see cref="UnappliedReason.Repeated"/>).
/// </param>
public readonly record struct Update(Stamp Stamp, ulong Sequence, DateTimeOffset Timestamp, string? Kind, object? Action)
{
    private readonly object? _action = Action;

    /// <summary>
    /// The action, an <see cref="ActionGroup"/>, or <see langword="null"/> if this peer ignores the update. A gossiped action with mutable
    /// parts is a copy, so changing it does not change the log.
    /// </summary>
    public object? Action
    {
        get => _action is ActionCopy copy ? copy.Value : _action;
        init => _action = value;
    }

    /// <summary>The source that wrote the update.</summary>
    public Source Source => Stamp.Source;

    private object? Logged => _action is ActionCopy copy ? copy.Logged : _action;

    /// <summary>Whether all members are equal. Two reads of one logged update are equal, even if a reader has changed its copy.</summary>
    public bool Equals(Update other) =>
        (Stamp, Sequence, Timestamp, Kind) == (other.Stamp, other.Sequence, other.Timestamp, other.Kind)
        && (Equals(Logged, other.Logged) || Equals(Action, other.Action));

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Stamp, Sequence, Kind);

    /// <summary>
    /// One update for each action, if several were dispatched as one (<see cref="ActionGroup"/>); else the update itself. All of them have
    /// the same stamp, sequence and timestamp.
    /// </summary>
    public ImmutableArray<Update> GetParts()
    {
        if (Logged is not ActionGroup || Action is not ActionGroup group) return [this];
        var parts = ImmutableArray.CreateBuilder<Update>(group.Count);
        foreach (var part in group.Parts) parts.Add(this with { Kind = part.KindName, Action = part.Action });
        return parts.MoveToImmutable();
    }
}
