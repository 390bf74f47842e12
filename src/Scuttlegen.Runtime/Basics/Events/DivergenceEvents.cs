using System.Collections.Immutable;

namespace Scuttlegen;

/// <summary>
/// Names the update after which this peer and another one have different states, although they hold the same updates and run the same code.
/// Follows <see cref="DivergenceDetected"/> on both peers. The states before the update were equal. So one of its reducers or guards is not
/// deterministic.
/// </summary>
/// <param name="Peer">The other peer.</param>
/// <param name="Stamp">The stamp of the update; <see langword="null"/> if the initial states already differ.</param>
/// <param name="Kind">
/// The kind of the update. <see langword="null"/> if this peer does not know it, or if the initial states already differ.
/// </param>
/// <param name="Reducers">The methods that reduce the update, as <c>Type.Method</c>; empty if there are none.</param>
/// <param name="Differences">
/// The parts of the states that differ after the update; at most 128. If very many parts differ, the peers compare only the first ones, and
/// this may be empty.
/// </param>
public sealed record DivergenceTraced(
    Source Peer, Stamp? Stamp, string? Kind, string Reducers, ImmutableArray<StateDifference> Differences) : StoreEvent
{
    private const int PartsInMessage = 3;

    /// <summary>
    /// Whether the peers still get different states when they apply the update again. If not, a reducer has read something that has
    /// changed since, such as a clock or a static field, or has changed an object of the state in place. <see cref="Stamp"/> then names the
    /// last update that changed a differing part. If none of the replayed updates changes such a part, <see cref="Stamp"/> names the update
    /// after which the states were first found to differ. The cause may be an earlier update. Default <see langword="true"/>.
    /// </summary>
    public bool IsReproducible { get; init; } = true;

    /// <summary>This peer's version of .NET and its platform, such as <c>.NET 11.0.0 on linux-x64</c>.</summary>
    public string? RuntimeHere { get; init; }

    /// <summary>The other peer's version of .NET and its platform.</summary>
    public string? RuntimeThere { get; init; }

    /// <summary>
    /// Describes the event for people. It names the parts that differ, but not their values, because stores log the messages of all events.
    /// </summary>
    public override string Message
    {
        get
        {
            var update = $"update {Stamp:S}{(Kind is null ? "" : $" ('{Kind}')")}";
            var reducers = Reducers.Length == 0 ? "" : $" ({Reducers})";
            var cause = Stamp is null
                ? $"The states here and on peer {Peer:S} differ before the first update: the store's initial state or a reducer of its "
                    + "genesis is not deterministic, or a reducer changes an object of the initial state in place."
                : IsReproducible
                ? $"The states here and on peer {Peer:S} were equal, and differ since {update}: its reducer{reducers} or a guard is not "
                    + "deterministic."
                : $"The states here and on peer {Peer:S} differ in a part that {update} was the last to change. Applied again, the "
                    + $"updates give equal states. So its reducer{reducers} depends on something that has changed since, such as a clock, "
                    + "or changes an object of the state in place.";
            if (RuntimeThere is not null && RuntimeThere != RuntimeHere)
                cause += $" The runtimes differ, which may be the cause (see SCUT1020): {RuntimeHere} here, and {RuntimeThere} there.";
            if (Differences.IsEmpty) return cause;
            var parts = Differences.Take(PartsInMessage).Select(static part => part.Path.Length == 0 ? "the whole state" : part.Path);
            var more = Differences.Length > PartsInMessage ? $" and {Differences.Length - PartsInMessage} more" : "";
            return $"{cause} What differs: {string.Join(", ", parts)}{more}.";
        }
    }
}

/// <summary>A part in which the states of two peers differ.</summary>
/// <param name="Path">
/// The names that lead to the part, such as <c>Cards[3].Title</c>. Keys and indices are in brackets. Empty for the whole state.
/// </param>
/// <param name="Here">The part's value on this peer as text, perhaps shortened; <see langword="null"/> if the part is missing here.</param>
/// <param name="There">
/// The part's value on the other peer as text, perhaps shortened; <see langword="null"/> if the part is missing there.
/// </param>
public sealed record StateDifference(string Path, string? Here, string? There);

/// <summary>
/// The search for the update after which the states of two peers differ has ended without a result. After the next
/// <see cref="DivergenceDetected"/>, the store searches again.
/// </summary>
/// <param name="Peer">The other peer.</param>
/// <param name="Reason">A sentence that says why.</param>
public sealed record DivergenceNotTraced(Source Peer, string Reason) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message => $"The update after which the states here and on peer {Peer:S} differ was not found. {Reason}";
}
