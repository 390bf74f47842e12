namespace Scuttlegen.Tables;

/// <summary>
/// Marks a <c>sealed partial record</c> as the row of a <see cref="Table{TKey, TRow}"/>. Its first member is its key. The generator adds
/// its codec, its indexes, the checks of its validation attributes, and a model for forms.
/// </summary>
/// <param name="name">
/// Names the edits on the wire: <c>name.added</c>, <c>name.patched</c> and <c>name.removed</c>. The default is the type's simple name.
/// </param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class RowAttribute(string? name = null) : Attribute
{
    /// <summary>The name that was given, if any.</summary>
    public string? Name { get; } = name;

    /// <summary>Has the meaning of <see cref="GossipActionAttribute.AllMembers"/>.</summary>
    public bool AllMembers { get; init; }
}
