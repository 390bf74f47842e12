namespace Scuttlegen;

/// <summary>
/// Marks a static method <c>TNew Method(TOld state)</c> of a store's class as a migration. The method gets a state that an earlier version
/// of the application has saved, and returns the state for a later version.
/// </summary>
/// <remarks>
/// <para>
/// <c>TOld</c> is the former declaration of the state, kept under another name and without its local slices. <c>TNew</c> is the state of
/// the store, or the <c>TOld</c> of a later migration, which is then called next.
/// </para>
/// <para>
/// Each peer migrates the state by itself, and all must get the same result. So a migration must be as pure and deterministic as a reducer.
/// </para>
/// </remarks>
[AttributeUsage(AttributeTargets.Method, Inherited = false)]
public sealed class StateMigrationAttribute : Attribute
{
    /// <summary>The <see cref="GossipStoreAttribute.StateVersion"/> under which <c>TOld</c> was the state.</summary>
    public required int From { get; init; }
}
