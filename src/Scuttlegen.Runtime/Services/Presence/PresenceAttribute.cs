namespace Scuttlegen.Sync;

/// <summary>
/// Marks a <c>partial</c> record, class or struct as a value of presence, such as a pointer or "is typing". Peers show such values to each
/// other while they are present (<see cref="IGossipStore.Join"/>). The values are never stored, and no reducer can read them.
/// </summary>
/// <remarks>
/// The type is encoded and versioned like an action: new members may only be added at the end, and the wire contract lists it.
/// </remarks>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct, Inherited = false)]
public sealed class PresenceAttribute : Attribute
{
    /// <summary>Uses the type's simple name as its name on the wire.</summary>
    public PresenceAttribute()
    {
    }

    /// <summary>Uses <paramref name="kind"/> as the name on the wire. That name then stays the same when the type is renamed.</summary>
    /// <param name="kind">The name, for example <c>"board.pointer"</c>: 1 to 255 UTF-8 bytes, not beginning with <c>$</c>.</param>
    public PresenceAttribute(string kind) => Kind = kind;

    /// <summary>The type's name on the wire; <see langword="null"/> if it is the type's simple name.</summary>
    public string? Kind { get; }

    /// <summary>Has the meaning of <see cref="GossipActionAttribute.AllMembers"/>.</summary>
    public bool AllMembers { get; init; }
}
