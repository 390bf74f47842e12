namespace Scuttlegen.Tables;

/// <summary>
/// Lets a host keep a table of the root state equal to a query of its database, with <c>Mirror</c> of the package
/// <c>Scuttlegen.EntityFrameworkCore</c>. The state needs an <see cref="AccessControl"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Property | AttributeTargets.Parameter, Inherited = false)]
public sealed class MirroredAttribute : Attribute;
