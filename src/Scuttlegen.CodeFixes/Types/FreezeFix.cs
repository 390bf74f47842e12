using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Freezes a collection on its way into a member that is typed as an interface: <c>ToList()</c> becomes <c>ToImmutableArray()</c>.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(FreezeFix))]
[Shared]
public sealed class FreezeFix() : SinkFix(MutableEscapes)
{
    private const string MutableEscapes = "SCUT2005";

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        var value = sink switch
        {
            AssignmentExpressionSyntax assignment => assignment.Right,
            ArgumentSyntax argument => argument.Expression,
            ExpressionSyntax expression => expression,
            _ => null,
        };
        if (value is null
            || model.GetTypeInfo(value, cancellation).Type is not { } type
            || CollectionTypes.Frozen.NewNameOf(type) is not { } name)
        {
            yield break;
        }

        if (value is IdentifierNameSyntax && !FilledCopy.IsFinished(value, model, cancellation))
            yield break;
        if (FilledCopy.HasOwnComparer(value, model, cancellation))
            yield break;

        var creation = new CollectionCreation(name, type, CollectionTypes.Frozen);

        // A sorted set or dictionary may enumerate in another order than the original.
        var kind = CollectionTypes.IsSorted(name) ? FixKind.NeedsChoice : FixKind.Safe;
        yield return new Offer($"Freeze it as an '{name}'", "Scuttlegen.Freeze", kind,
            [creation.EditOf(value, model, cancellation) ?? creation.Frozen(value, model)])
        {
            MustCompile = [value.FirstAncestorOrSelf<BaseTypeDeclarationSyntax>()!.Identifier.ValueText],
        };
    }
}
