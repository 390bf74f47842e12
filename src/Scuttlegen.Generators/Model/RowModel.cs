namespace Scuttlegen.Generators.Model;

/// <summary>A <c>[Row]</c> record.</summary>
/// <param name="Parts">What is generated; <see langword="null"/> if the row is reported, and only gets its interface.</param>
internal sealed record RowModel(DeclarationModel Declaration, string Type, RowParts? Parts);

/// <param name="Name">The beginning of the kinds of its edits.</param>
/// <param name="LayoutHash">Empty if its blocks must be decoded at once.</param>
/// <param name="Members">The key comes first.</param>
/// <param name="KeyOrder">As <see cref="IndexColumn.Order"/>.</param>
internal sealed record RowParts(
    string Name,
    bool IsPublic,
    string FormClass,
    string ExtensionClass,
    StateCodecModel Codec,
    string LayoutHash,
    bool HasCompactForm,
    EquatableArray<RowMember> Members,
    EquatableArray<string> KeyOrder,
    EquatableArray<RowIndex> Indexes);

/// <param name="AreSame">Compares the values <c>x</c> and <c>y</c>, if that is quicker than comparing their bytes.</param>
/// <param name="Initial">The only value that an added row may have, if there is one.</param>
/// <param name="FormAttributes">The attributes that the form's property repeats.</param>
internal sealed record RowMember(
    MemberModel Model,
    bool IsEditable,
    string? AreSame,
    string? Initial,
    EquatableArray<ValidationRule> Rules,
    EquatableArray<string> FormAttributes);

/// <param name="Name">The attribute's name.</param>
/// <param name="Text">The attribute with the arguments that decide, for contracts.</param>
/// <param name="IsMet">The condition on <c>value</c>.</param>
/// <param name="Field">The declaration of a field that the condition needs.</param>
internal sealed record ValidationRule(string Name, string Text, string IsMet, string? Field = null);

/// <param name="Columns">The indexed members, and then the key.</param>
internal sealed record RowIndex(string Name, bool IsUnique, EquatableArray<IndexColumn> Columns);

/// <param name="Order">The comparisons, of which the first that is not 0 decides. Each is a format for the two values.</param>
internal sealed record IndexColumn(MemberModel Member, EquatableArray<string> Order);

/// <summary>A slice that is a table.</summary>
/// <param name="Edits">Its generated actions.</param>
/// <param name="ResultGuard">Checks its rules after each action that may change it.</param>
/// <param name="Rules">Its rules and rights, for the wire contract.</param>
internal sealed record TableModel(string Slice, EquatableArray<ActionFacts> Edits, GuardModel? ResultGuard, string Rules);

/// <summary>Who may dispatch an action.</summary>
/// <param name="Name">The name of its guard.</param>
/// <param name="Access">The name of the least <c>AccessRole</c>.</param>
/// <param name="Roles">The application's roles, of which the author needs one.</param>
internal sealed record RightModel(string Name, string Access, EquatableArray<string> Roles, int Since)
{
    public bool NeedsAccessControl => Roles.Count > 0 || Access == "Owner";

    public string Text => Roles.Count == 0 ? Access : string.Join(" or ", Roles.Select(static role => $"'{role}'"));
}
