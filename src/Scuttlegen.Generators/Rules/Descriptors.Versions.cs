using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Rules;

/// <content>Rules of reducing that begin and end with versions of an application.</content>
internal static partial class Descriptors
{
    public static readonly DiagnosticDescriptor VersionGap = Error(
        RuleIds.VersionGap, Usage,
        "A version has no reducer for an action",
        "No reducer takes '{0}' {1}, so such updates change {2}: correct Since or Until of '{3}', or write a reducer for them",
        "Each update is reduced by the methods of the version that wrote it. Since and Until say which versions these are. "
        + "An update of a version between them has no effect.");

    public static readonly DiagnosticDescriptor NotYetBegun = Error(
        RuleIds.NotYetBegun, Usage,
        "Rule begins with a version that the store has not reached",
        "'{0}' begins with version {1}, but '{2}' writes version {3}, so it does not apply to this build's updates: "
        + "write [GossipStore(…, Version = {1})]",
        "A method with Since serves what that version of the application and later ones write. "
        + "The store says with Version which one it is.");

    public static readonly DiagnosticDescriptor InvalidUpcast = Error(
        RuleIds.InvalidUpcast, Usage,
        "Invalid upcast",
        "'{0}' cannot be an upcast: {1}",
        "Generated code calls an upcast, TNew Method(TOld action), before it reduces an old action. "
        + "Each old action has one upcast, and in the end they lead to an action that is reduced.");

    public static readonly DiagnosticDescriptor DrawsDiffer = Error(
        RuleIds.DrawsDiffer, Usage,
        "Versions of a reducer draw under different names",
        "'{0}' takes the place of '{1}', but draws other ids, so an update would have one id before a peer's upgrade and another after "
        + "it: give both the name that your releases have used, for example with [DrawsAs({2})] on '{0}'",
        "A peer applies its newest reducer to the updates of later versions. After its upgrade, another reducer takes them. "
        + "The name of a reducer seeds its draws, so both need the same name.");
}
