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
}
