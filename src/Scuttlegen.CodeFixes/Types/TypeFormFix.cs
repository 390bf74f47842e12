using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Corrects the modifiers and the keyword of a store, an action, a row or a <c>[CrdtState]</c>.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(TypeFormFix))]
[Shared]
public sealed class TypeFormFix() : SinkFix("SCUT0011", "SCUT0032", "SCUT3002", "SCUT4011")
{
    private protected override Location PlaceOf(Diagnostic diagnostic) => diagnostic.Location;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (model.GetDeclaredSymbol(sink, cancellation) is not INamedTypeSymbol { TypeKind: TypeKind.Class } type)
            yield break;

        var hasWrongModifier = type.IsStatic || type.IsAbstract || type.IsFileLocal;
        if (StoreSymbols.StateOf(type) is { } state)
        {
            if (hasWrongModifier || type.IsRecord)
                yield return Change(type, "a sealed partial class", static old => TypeForm.SealedPartial(TypeForm.AsClass(old)));

            if (Visibility.IsPublic(type) && !Visibility.IsPublic(state))
            {
                if (state is { ContainingType: null, DeclaredAccessibility: Accessibility.Internal })
                    yield return Change(state, "public", static old => Visibility.Set(old, SyntaxKind.PublicKeyword));
                yield return Change(type, "internal", static old => Visibility.Set(old, SyntaxKind.InternalKeyword));
            }

            if (Visibility.IsHidden(state))
                yield return Change(state, "internal", static old => Visibility.Set(old, SyntaxKind.InternalKeyword));
        }
        else if (ActionMark.IsAction(type))
        {
            if (hasWrongModifier)
                yield return Change(type, "sealed and partial", TypeForm.SealedPartial);
        }
        else if (type.GetAttributes().Any(NeedsRecord))
        {
            var isRight = type is { IsRecord: true, IsSealed: true, IsFileLocal: false };
            if (!isRight && StateRecordFix.CanBeRecord(type, cancellation))
                yield return Change(type, "a sealed partial record", static old => TypeForm.SealedPartial(TypeForm.AsRecord(old)));
        }

        Offer Change(ITypeSymbol changed, string form, Func<TypeDeclarationSyntax, SyntaxNode> change)
        {
            var edits = Declarations.Of(changed, cancellation).OfType<TypeDeclarationSyntax>().Select(part => NodeEdit.Of(part, change));
            return new Offer(
                $"Make '{changed.Name}' {form}", $"Scuttlegen.Make {form}", FixKind.Safe, [.. edits])
            { MustCompile = [changed.Name] };
        }
    }

    private static bool NeedsRecord(AttributeData data) => data.AttributeClass?.Name is Attributes.CrdtState or Attributes.Row;
}
