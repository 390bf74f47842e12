using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Emission;

namespace Scuttlegen.Generators.Outlines;

/// <summary>Turns errors into the texts that a program shows if it was built without the analyzers.</summary>
internal static class Reasons
{
    private const int MostShown = 5;
    private const string Constant = "ScuttlegenOutlineReason";

    public static string? OfFirstError(List<Diagnostic> found) =>
        found.Find(static diagnostic => diagnostic.Severity == DiagnosticSeverity.Error) is { } error ? Of(error) : null;

    public static string Of(DiagnosticDescriptor rule, params object?[] arguments) => Of(Diagnostic.Create(rule, null, arguments));

    public static string OfUnknownType(ISymbol symbol) =>
        $"'{symbol.Name}' names a type that is missing, or that only another generator declares.";

    /// <summary>The order of the files must not change the generated code, so the reasons are sorted.</summary>
    public static string Join(IEnumerable<string> reasons) =>
        string.Join(" ", reasons.Distinct().OrderBy(static reason => reason, StringComparer.Ordinal).Take(MostShown));

    /// <summary>The expression that throws a reason, with its semicolon.</summary>
    public static string Throw(string reason) => $"throw new global::System.NotSupportedException({TableEmitter.Literal(reason)});";

    /// <summary>The member by which analyzers and other projects tell an outline from working code.</summary>
    public static string Declare(string reason) =>
        $"{Boilerplate.Hidden} public const string {Constant} = {TableEmitter.Literal(reason)};";

    /// <summary>The reason why an action or store is only an outline; <see langword="null"/> if it is complete.</summary>
    public static string? DeclaredIn(INamedTypeSymbol type) =>
        (type.GetMembers(Constant).FirstOrDefault() as IFieldSymbol)?.ConstantValue as string;

    private static string Of(Diagnostic error) => $"{error.Id}: {error.GetMessage(CultureInfo.InvariantCulture)}.";
}
