namespace Scuttlegen.Tables;

/// <summary>
/// Declares an index of a row. Its tables get methods that return ranges of the index: <c>products.ByGroup(7)</c>. Text is compared
/// ordinally, <see langword="null"/> comes first, and ties go by key. Adding or removing an index needs no migration.
/// </summary>
/// <param name="members">The names of the members to sort by, the most significant first.</param>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true, Inherited = false)]
public sealed class SortedByAttribute(params string[] members) : Attribute
{
    /// <summary>The names of the members to sort by.</summary>
    public IReadOnlyList<string> Members { get; } = members;

    /// <summary>The name of the generated methods. The default is <c>By</c> and the name of the first member.</summary>
    public string? Name { get; init; }

    /// <summary>
    /// Whether the store refuses an action that would give a row the values of another one. As in SQL, rows with a
    /// <see langword="null"/> among these values never clash. Duplicates that exist already stay.
    /// </summary>
    public bool IsUnique { get; init; }
}
