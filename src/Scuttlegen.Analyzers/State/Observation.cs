using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.State;

/// <summary>The two steps that replace a write which observes its CRDT itself, such as <c>Remove(element)</c>.</summary>
/// <param name="Observe">The method that the author calls when it dispatches. It takes the first arguments of the write.</param>
/// <param name="Apply">The method that the reducer calls. It takes the first arguments too, if any, and then the observation.</param>
internal sealed record Observation(IMethodSymbol Observe, IMethodSymbol Apply)
{
    private const string Preparation = "Prepare";

    /// <summary>Whether the CRDT is a text or list, whose edits name places.</summary>
    public bool IsEdit => Observe.Name.StartsWith(Preparation, StringComparison.Ordinal);

    public static bool IsObserving(IMethodSymbol method) => CrdtTypes.IsInLibrary(method.ContainingType)
        && (method.Name == "Observe" || method.Name.StartsWith(Preparation, StringComparison.Ordinal));

    public static bool TakesObservation(IMethodSymbol write) =>
        write.Parameters.Any(static parameter => CrdtTypes.IsObservation(parameter.OriginalDefinition.Type));

    /// <summary>Returns <see langword="null"/> for a write that observes nothing, or that is given an observation.</summary>
    /// <param name="write">A method of a CRDT of the library.</param>
    public static Observation? For(IMethodSymbol write)
    {
        if (TakesObservation(write))
            return null;
        var type = write.ContainingType;
        if (MethodsOf(type, Preparation + write.Name).FirstOrDefault() is { } prepare)
            return new(prepare, MethodsOf(type, "Apply").First());
        if (MethodsOf(type, write.Name).FirstOrDefault(TakesObservation) is not { } apply)
            return null;

        var given = ContextForms.GivenTo(write).Count();
        var observe = MethodsOf(type, "Observe")
            .Where(method => method.Parameters.Length <= given)
            .OrderByDescending(static method => method.Parameters.Length)
            .First();
        return new(observe, apply);
    }

    private static IEnumerable<IMethodSymbol> MethodsOf(INamedTypeSymbol type, string name) => type.GetMembers(name)
        .OfType<IMethodSymbol>()
        .Where(static method => method.DeclaredAccessibility == Accessibility.Public && !ContextForms.Includes(method));
}
