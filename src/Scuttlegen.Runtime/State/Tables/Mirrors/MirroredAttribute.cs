namespace Scuttlegen.Tables;

/// <summary>
/// Lets a host keep a table of the root state equal to a query of its database, with <c>Mirror</c> of the package
/// <c>Scuttlegen.EntityFrameworkCore</c>. The state needs an <see cref="AccessControl"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Property | AttributeTargets.Parameter, Inherited = false)]
public sealed class MirroredAttribute : Attribute
{
    /// <summary>
    /// Whether a patch or removal of a row that the table lacks is passed to its decision. By default it is refused. Each handler of such
    /// edits must then check that the key belongs to its room, and your guards and reducers must expect a missing row.
    /// </summary>
    public bool AllowsMissingRows { get; init; }
}
