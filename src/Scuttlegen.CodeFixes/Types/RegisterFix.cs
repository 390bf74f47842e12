using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// A plain member of a <c>[CrdtState]</c> becomes the CRDT for its shape, or an <c>LWWRegister</c> of its whole value. Reads of a register
/// get the member's initial value until the first write.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(RegisterFix))]
[Shared]
public sealed class RegisterFix() : SinkFix(RuleIds.CrdtStateMember)
{
    private protected override Location PlaceOf(Diagnostic diagnostic) => diagnostic.Location;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink.FirstAncestorOrSelf<RecordDeclarationSyntax>() is not { } record)
            return [];
        var members = model.GetDeclaredSymbol(record, cancellation)?.GetMembers() ?? [];
        if (members.OfType<IPropertySymbol>().FirstOrDefault(member => IsDeclaredBy(member, sink)) is not { } property)
            return [];
        return ChoicesFor(property.Type)
            .Select(choice => new CrdtMemberChange(choice, property, sink, model, cancellation).Offer())
            .Append(PlainRecord.OfferFor(property.ContainingType, model.Compilation, cancellation))
            .OfType<Offer>();
    }

    internal static bool IsDeclaredBy(ISymbol member, SyntaxNode declaration) =>
        member.DeclaringSyntaxReferences.Any(reference => reference.GetSyntax() == declaration);

    private static IEnumerable<CrdtChoice> ChoicesFor(ITypeSymbol type)
    {
        if (CrdtChoice.For(type) is not { } best)
            yield break;
        if (best.Name != CrdtChoice.Register)
            yield return best;
        if (best.Name == CrdtChoice.Set)
            yield return best with { Name = CrdtChoice.GrowingSet };
        if (FitsRegister(type))
            yield return new CrdtChoice(CrdtChoice.Register, [type]);
    }

    /// <summary>A register cannot hold a mutable collection, and would keep the CRDTs inside its value from merging.</summary>
    private static bool FitsRegister(ITypeSymbol type)
    {
        if (type is not INamedTypeSymbol { SpecialType: not SpecialType.System_Object, ContainingNamespace.Name: not "Generic" } named)
            return false;
        var parts = named.GetMembers().OfType<IPropertySymbol>().Select(static member => member.Type).Concat(named.TypeArguments);
        return !parts.SelectMany(static part => part.AllInterfaces).Any(CrdtTypes.IsInLibrary);
    }
}
