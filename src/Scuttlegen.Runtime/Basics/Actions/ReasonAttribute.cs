namespace Scuttlegen.Sync;

/// <summary>
/// Marks a <c>partial</c> record as a reason for refusing an update. A guard or a decision returns it. The update's author gets it from
/// <see cref="UnappliedCause.As"/>, and can show it in the user's language.
/// </summary>
/// <remarks>It is encoded and versioned like an action, in at most 1,024 bytes. New members may only be added at the end.</remarks>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class ReasonAttribute : Attribute
{
    /// <summary>Uses the type's simple name as its name on the wire.</summary>
    public ReasonAttribute()
    {
    }

    /// <summary>Uses <paramref name="kind"/> as the name on the wire. That name then stays the same when the type is renamed.</summary>
    /// <param name="kind">The name: 1 to 255 UTF-8 bytes, not beginning with <c>$</c>.</param>
    public ReasonAttribute(string kind) => Kind = kind;

    /// <summary>The type's name on the wire; <see langword="null"/> if it is the type's simple name.</summary>
    public string? Kind { get; }

    /// <summary>Has the meaning of <see cref="GossipActionAttribute.AllMembers"/>.</summary>
    public bool AllMembers { get; init; }
}
