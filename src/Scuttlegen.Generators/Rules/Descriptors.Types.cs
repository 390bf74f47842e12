using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Rules;

/// <summary>Rules on types that other generators or other libraries declare.</summary>
internal static partial class Descriptors
{
    public static readonly DiagnosticDescriptor LateDeclaration = AtEnd(
        RuleIds.LateDeclaration,
        "Data from another source generator is not serialized",
        "{0} adds {1} in the same build, where Scuttlegen's generator does not see it, so {2}: {3}",
        "Source generators of one build do not see what the others add. "
        + "What another one adds to actions, states, reducers and the types that they hold would be neither sent nor compared.");

    public static readonly DiagnosticDescriptor UnusableCodec = AtEnd(
        RuleIds.UnusableCodec,
        "Declared codec cannot be used",
        "The codec '{0}' is never used for '{1}': {2}; {3}",
        "[assembly: GossipCodec<T, TCodec>] declares the one codec of a type that has no wire form of its own.");

    // These take the finished compilation: editors show them after a build.
    private static DiagnosticDescriptor AtEnd(string id, string title, string message, string description) => new(
        id, title, message, Wire, DiagnosticSeverity.Error, isEnabledByDefault: true, description,
        $"{SourceLinks.Files}docs/rules/{id}.md", WellKnownDiagnosticTags.CompilationEnd);
}
