using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Rules;

internal static partial class Descriptors
{
    /// <summary>The rule on members once more, in the words for data that no member on the wire shows.</summary>
    public static readonly DiagnosticDescriptor UnsentData = Error(
        RuleIds.UnsupportedMember, Wire,
        "Member of an action cannot be serialized",
        "'{0}' would not reach other peers: {1}; {2}",
        "Each member of an action must have the same value after it is serialized and read back.");

    public static readonly DiagnosticDescriptor IncompleteLayout = Error(
        RuleIds.IncompleteLayout, Wire,
        "Type of another project loses data when it is serialized",
        "'{0}' may not be read back as it was: {1}; {2}",
        "A type keeps the layout that stored updates have, even if that loses data. AllMembers chooses the complete layout.");

    public static readonly DiagnosticDescriptor UnverifiedLayout = Create(
        RuleIds.UnverifiedLayout, Wire, DiagnosticSeverity.Info,
        "Build cannot verify that a type is serialized whole",
        "'{0}' may not be read back as it was: the build cannot see {1}",
        "A build sees neither the code nor the private fields of another project. Stores check such actions and states at run time.");

    public static readonly DiagnosticDescriptor SkippedConstructor = Error(
        RuleIds.SkippedConstructor, Wire,
        "Record of another project loses its defaults or its order",
        "'{0}' of another project is read without its primary constructor, so {1}; {2}",
        "A record struct, or a record with a parameterless constructor, keeps the layout that stored updates have. "
        + "AllMembers reads it through its primary constructor.");
}
