namespace Scuttlegen.Tables;

/// <summary>
/// Gives a table of the root state the actions <see cref="RowAdded{TRow}"/>, <see cref="RowPatched{TKey, TRow}"/> and
/// <see cref="RowRemoved{TKey, TRow}"/>, with reducers, guards and undo, and says who may dispatch them. Owners always may.
/// </summary>
[AttributeUsage(AttributeTargets.Property | AttributeTargets.Parameter, Inherited = false)]
public sealed class EditedByAttribute : Attribute
{
    /// <summary>Allows authors with at least this access.</summary>
    /// <param name="access">
    /// <see cref="AccessRole.Writer"/> for every writer. <see cref="AccessRole.Owner"/> for owners: in a hosted room, only the server.
    /// </param>
    public EditedByAttribute(AccessRole access) => Access = access;

    /// <summary>Allows writers whose person has one of these <see cref="People.Person.Roles"/>.</summary>
    /// <param name="roles">One or more of the application's roles. Letter case matters.</param>
    public EditedByAttribute(params string[] roles) => Roles = roles;

    /// <summary>The least access that an author needs.</summary>
    public AccessRole Access { get; } = AccessRole.Writer;

    /// <summary>The roles of which an author needs one; empty if it needs none.</summary>
    public IReadOnlyList<string> Roles { get; } = [];
}
