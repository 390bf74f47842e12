using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Rules;

/// <summary>Rules on reducers and guards that are missing.</summary>
internal static partial class Descriptors
{
    public static readonly DiagnosticDescriptor UnreducedDispatch = Error(
        RuleIds.UnreducedDispatch, Usage,
        "No reducer takes the dispatched action",
        "No reducer of '{0}' takes '{1}': {2}",
        "A store dispatches only the actions that its reducers take. Outside of its class, the compiler reports the call too.");

    public static readonly DiagnosticDescriptor UnmarkedMethod = Error(
        RuleIds.UnmarkedMethod, Usage,
        "Method lacks [Reducer] or [Guard]",
        "No store calls '{0}' for '{1}', because it is not marked: add [{2}]",
        "The method has the signature of a reducer or a guard, and no code of the project uses it.");
}
