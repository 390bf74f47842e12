using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Gives a get-only property an init accessor, so that receivers can set it.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(InitAccessorFix))]
[Shared]
public sealed class InitAccessorFix() : SinkFix("SCUT3001")
{
    private protected override bool Concerns(Diagnostic diagnostic) => diagnostic.AdditionalLocations.Count > 0;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink is not PropertyDeclarationSyntax { AccessorList.Accessors.Count: 1 } property || InitOnly.Open(property) is not { } edit)
            yield break;

        var name = property.Identifier.ValueText;

        // The member becomes a part of the bytes.
        yield return new Offer($"Give '{name}' an init accessor", "Scuttlegen.InitAccessor", FixKind.NeedsChoice, [edit])
        {
            MustCompile = [name],
        };
    }
}
