namespace Scuttlegen;

/// <summary>A peer that is present: it has sent a heartbeat within <see cref="GossipOptions.PeerTimeout"/>, and has not left.</summary>
/// <param name="Source">The source under which the peer writes.</param>
/// <param name="Name">
/// The name that the peer gives itself (<see cref="StoreOptions.PeerName"/>); <see langword="null"/> if it has none. Any peer can take any
/// name.
/// </param>
/// <remarks>
/// Two values are equal if their sources and names are equal. The other properties are not compared.
/// </remarks>
public readonly record struct PeerInfo(Source Source, string? Name)
{
    /// <summary>
    /// The build that the peer runs; <see langword="null"/> if its application does not set <see cref="StoreOptions.Build"/>. Any peer can
    /// claim any build.
    /// </summary>
    public ApplicationBuild? Build { get; init; }

    /// <summary>Whether the peer runs the same rules as this one, and so reaches the same state from the same updates.</summary>
    public PeerRules Rules { get; init; }

    /// <summary>
    /// Whether the peer keeps the updates that others delete after a cut of the log (<see cref="StoreOptions.KeepsHistory"/>).
    /// </summary>
    public bool KeepsHistory { get; init; }

    /// <summary>Whether source and name are equal.</summary>
    /// <param name="other">The other peer.</param>
    public bool Equals(PeerInfo other) => Source == other.Source && Name == other.Name;

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Source, Name);
}

/// <summary>
/// Whether a peer runs the same rules as this one. The rules are its reducers, guards and verifiers, and all code that they call.
/// </summary>
public enum PeerRules
{
    /// <summary>
    /// The peer does not say which rules it runs, for example because it is a relay. Or this peer's build does not know its own rules.
    /// </summary>
    Unknown,

    /// <summary>The rules are the same.</summary>
    Equal,

    /// <summary>The rules differ: the peer may reach another state from the same updates.</summary>
    Different,
}
