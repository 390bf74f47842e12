namespace Scuttlegen;

/// <summary>
/// Lets a reducer or guard draw the same random values from its <see cref="ReplayContext"/> as before a rename. Use it when you rename the
/// method, a type around it, its namespace or its slice.
/// </summary>
/// <remarks>
/// Random values are seeded by a name such as <c>BoardReducers.Add(CardAdded)Cards</c>. It consists of the type and method, the action's
/// kind, and the slice if the method belongs to one. Under another name, every update draws other values. An item that got its id from
/// <see cref="ReplayContext.NewGuid"/> then has another id, and later updates that name the old id no longer find the item.
/// If <c>WireContract.Shipped.txt</c> lists the names that a release used, the rule SCUT3022 reports such a rename, and its code fix adds
/// this attribute.
/// </remarks>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true, Inherited = false)]
public sealed class DrawsAsAttribute : Attribute
{
    /// <summary>Creates the attribute.</summary>
    /// <param name="name">
    /// The whole former name, as it stands in <c>WireContract.Shipped.txt</c>. The attribute applies only to updates of the kind that this
    /// name contains. A method that serves several kinds needs one attribute for each.
    /// </param>
    public DrawsAsAttribute(string name) => Name = name;

    /// <summary>The former name, which seeds the random values.</summary>
    public string Name { get; }

    /// <summary>
    /// The slice (a property of the root state) for which the method uses <see cref="Name"/>. Needed only if the method serves several
    /// slices. If the slice was renamed, too, give its new name.
    /// </summary>
    public string? Slice { get; init; }
}
