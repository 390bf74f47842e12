using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// Takes the diagnostics of an extraction, with real locations. The generator passes none: it only needs to know that there is no
/// model, and keeps its pipeline free of locations. The analyzer runs the same extraction and reports.
/// </summary>
internal sealed class Problems(Action<Diagnostic>? report)
{
    public static readonly Problems Ignored = new(null);

    public void Add(Diagnostic diagnostic) => report?.Invoke(diagnostic);

    public void Add(DiagnosticDescriptor rule, Location? location, params object?[] arguments) =>
        report?.Invoke(Diagnostic.Create(rule, location, arguments));

    /// <summary>Adds a problem of a type, whose message ends with the way out.</summary>
    /// <param name="cause">The declaration that a code fix may change.</param>
    public void AddForType(DiagnosticDescriptor rule, Location? location, ITypeSymbol type, ISymbol? cause, params string[] arguments) =>
        report?.Invoke(Diagnostic.Create(
            rule, location, cause?.Locations, CodecAdvice.PropertiesOf(type, arguments[arguments.Length - 1]), [.. arguments]));
}
