namespace Scuttlegen;

/// <summary>
/// Asserts that a member, or every member of a type or assembly, gives the same result for the same arguments on every peer and in every
/// replay, so that reducers may use it.
/// </summary>
/// <remarks>
/// The analyzers check the assertion where the source is visible: there they report code that could make peers differ, as they do in a
/// reducer. They also check members that implement or override a marked member. If an assembly is marked, they check the members that other
/// assemblies can call. In a project that uses a library without its source, the analyzers trust the assertion. The assertion covers only
/// results: a marked member may still change its own object. If a reducer uses such a member to change the state, the analyzers report the
/// reducer.
/// </remarks>
[AttributeUsage(
    AttributeTargets.Method | AttributeTargets.Property | AttributeTargets.Constructor
    | AttributeTargets.Class | AttributeTargets.Struct | AttributeTargets.Interface | AttributeTargets.Assembly,
    Inherited = false)]
public sealed class DeterministicAttribute : Attribute;
