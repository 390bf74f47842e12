namespace Scuttlegen;

/// <summary>
/// Marks a <c>partial</c> record, class or struct as an action that is gossiped to every peer of a store.
/// The generator writes its deterministic CBOR codec (<see cref="IGossipAction{TSelf}"/>).
/// </summary>
/// <remarks>
/// Members are encoded in declared order. New members may only be added at the end. An older peer skips members at the end that it does not
/// know. If an older peer wrote the action, a newer peer uses the declared default of each missing member.
/// </remarks>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct, Inherited = false)]
public sealed class GossipActionAttribute : Attribute
{
    /// <summary>Uses the type's simple name as the action's kind, which is its name on the wire.</summary>
    public GossipActionAttribute()
    {
    }

    /// <summary>Uses <paramref name="kind"/> as the action's kind. The kind then stays the same when the type is renamed.</summary>
    /// <param name="kind">
    /// The action's name on the wire, for example <c>"cart.added"</c>: 1 to 255 UTF-8 bytes, not beginning with <c>$</c>.
    /// </param>
    public GossipActionAttribute(string kind) => Kind = kind;

    /// <summary>The action's name on the wire; <see langword="null"/> if it is the type's simple name.</summary>
    public string? Kind { get; }

    /// <summary>
    /// Whether all public auto-properties and fields are sent and restored exactly, also those without a setter in the types of other
    /// projects. This changes the layout, so never change it under a released name. SCUT3029 says where it is needed.
    /// </summary>
    public bool AllMembers { get; init; }
}
