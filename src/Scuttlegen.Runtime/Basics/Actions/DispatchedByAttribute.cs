namespace Scuttlegen.People;

/// <summary>
/// Declares who may dispatch an action. The generator adds a guard, which refuses all other authors as <c>Action.DispatchedBy</c>. On an
/// interface or a base class it holds for all actions of that type. If an action has several declarations, its author must satisfy each.
/// </summary>
/// <remarks>
/// The state needs an <see cref="AccessControl"/>, unless every writer may dispatch the action. Owners satisfy every declaration.
/// </remarks>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct | AttributeTargets.Interface)]
public sealed class DispatchedByAttribute : Attribute
{
    /// <summary>Allows authors with at least this access.</summary>
    /// <param name="access">
    /// <see cref="AccessRole.Writer"/> for every writer. <see cref="AccessRole.Owner"/> for owners: in a hosted room, only the server.
    /// Less than a writer's access needs an <see cref="IOpenAction"/>.
    /// </param>
    public DispatchedByAttribute(AccessRole access) => Access = access;

    /// <summary>Allows writers whose person has one of these <see cref="Person.Roles"/>.</summary>
    /// <param name="roles">One or more of the application's roles. Letter case matters.</param>
    public DispatchedByAttribute(params string[] roles) => Roles = roles;

    /// <summary>The least access that an author needs.</summary>
    public AccessRole Access { get; } = AccessRole.Writer;

    /// <summary>The roles of which an author needs one; empty if it needs none.</summary>
    public IReadOnlyList<string> Roles { get; } = [];

    /// <summary>
    /// The first <see cref="GossipStoreAttribute.Version"/> whose updates are checked. Set it when you restrict a released action of a
    /// store without an authority, so that logged updates keep their effect.
    /// </summary>
    public int Since { get; init; } = 1;
}
