namespace Scuttlegen.Tables;

/// <summary>
/// Declares an index of a row: with <c>[SortedBy("Name")]</c>, <c>table.ByName()</c> returns the sorted rows. The table itself and its
/// <c>Rows</c> stay in the order of their keys. Text is compared ordinally, so "Z" comes before "a"; for alphabetical order, use a
/// <see cref="TableView{TRow}"/>.
/// </summary>
/// <remarks><see langword="null"/> comes first, and ties go by key. Adding or removing an index needs no migration.</remarks>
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
