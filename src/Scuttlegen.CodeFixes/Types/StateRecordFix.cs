using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Turns a state with slices from a class into a record, so that its store can copy it.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(StateRecordFix))]
[Shared]
public sealed class StateRecordFix() : SinkFix(StateCannotBeCopied)
{
    private const string StateCannotBeCopied = "SCUT0010";

    /// <summary>A record would turn the parameters of a class into further properties.</summary>
    internal static bool CanBeRecord(ITypeSymbol type, CancellationToken cancellation) =>
        Declarations.Of(type, cancellation).All(static part => part is not ClassDeclarationSyntax { ParameterList.Parameters.Count: > 0 });

    private protected override Location PlaceOf(Diagnostic diagnostic) => diagnostic.Location;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        var state = StoreSymbols.StateOf(model.GetDeclaredSymbol(sink, cancellation) as ITypeSymbol);
        if (state is null || !CanBeRecord(state, cancellation))
            yield break;

        var edits = Declarations.Of(state, cancellation)
            .OfType<ClassDeclarationSyntax>()
            .Select(static part => NodeEdit.Of(part, TypeForm.AsRecord))
            .ToList();
        if (edits.Count > 0)
            yield return new Offer(
                $"Make '{state.Name}' a record", "Scuttlegen.MakeRecord", FixKind.Safe, [.. edits])
            { MustCompile = [state.Name] };
    }
}
