using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Lets a store begin with a call of its struct's constructor.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(StructDefaultsFix))]
[Shared]
public sealed class StructDefaultsFix() : SinkFix(RuleIds.StructDefaults)
{
    private const string Title = "Begin with the default values " + ReplayNote.OfInitial;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        var type = model.GetDeclaredSymbol(sink, cancellation);
        foreach (var change in FirstStateEdits.AllIn(model.Compilation, cancellation))
        {
            if (!SymbolEqualityComparer.Default.Equals(change.State, type))
                continue;
            if (StructDefaults.FindSkipped(change.State, change.First) is not { } constructor)
                continue;

            // One argument is enough to select a constructor whose parameters are all optional.
            var values = constructor.Parameters
                .Where(static parameter => parameter.Ordinal == 0 || !parameter.IsOptional)
                .Select(parameter => ArgumentFor(parameter, change, cancellation))
                .ToList();
            if (values.Contains(null))
                continue;
            var arguments = string.Join(", ", values);
            var edits = change.Use(state => $"new {state}({arguments})");
            if (edits.Count == 0 && change.First.Asks(change.State))
                edits.Add(change.Declare($"new({arguments})"));
            if (edits.Count > 0)
                yield return new Offer(
                    Title, "Scuttlegen.UseDefaults", FixKind.NeedsChoice, [.. edits])
                { MustCompile = [change.State.Name] };
        }
    }

    private static string? ArgumentFor(IParameterSymbol parameter, FirstStateEdits change, CancellationToken cancellation)
    {
        if (parameter.DeclaringSyntaxReferences[0].GetSyntax(cancellation) is ParameterSyntax { Default.Value: var value })
            return $"{parameter.Name}: {value}";
        if (change.First.StaticOf(parameter.Type) is { } member)
            return $"{parameter.Name}: {change.NameInState(parameter.Type)}.{member.Name}";
        var hasDefault = parameter.Type.IsValueType || parameter.NullableAnnotation == NullableAnnotation.Annotated;
        return hasDefault ? $"{parameter.Name}: default" : null;
    }
}
