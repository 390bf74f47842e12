using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.State;

/// <summary>Finds the members that are always <see langword="null"/> in the objects which a compilation makes.</summary>
internal sealed class UnsetMembers(Compilation compilation)
{
    // For each name, the members of that name to which some code assigns. A null stands for a name that does not bind.
    private readonly ConcurrentDictionary<string, HashSet<ISymbol?>> _written = new(StringComparer.Ordinal);

    /// <summary>Whether the member is a property without an initial value, and neither code nor a serializer sets it.</summary>
    public bool IsNeverSet(ISymbol member)
    {
        if (member is not IPropertySymbol { Type.IsReferenceType: true, IsVirtual: false, IsOverride: false, IsRequired: false } property
            || !property.ContainingType.AllInterfaces.All(static contract => contract.Name == "IEquatable")
            || property.DeclaringSyntaxReferences is not [var declaration]
            || declaration.GetSyntax() is not PropertyDeclarationSyntax { Initializer: null }
            || !AutoProperties.HasNoBodies(property))
            return false;
        var written = _written.GetOrAdd(member.Name, FindWritten);
        return !written.Contains(member) && !written.Contains(null) && !NamesOf(property.ContainingType.Name).Any(IsGivenToMethod);
    }

    private HashSet<ISymbol?> FindWritten(string name) => new(
        ProjectSearch.Limit(NamesOf(name).Where(Statics.IsAssignedAt))?
            .Select(place => Bodies.For(compilation).ModelOf(place.SyntaxTree).GetSymbolInfo(place).Symbol?.OriginalDefinition) ?? [null],
        SymbolEqualityComparer.Default);

    private IEnumerable<IdentifierNameSyntax> NamesOf(string name) =>
        compilation.SyntaxTrees.SelectMany(tree => Statics.NamesIn(tree, name));

    // Deserialize<Lobby>(text), Deserialize(text, typeof(Lobby))
    private static bool IsGivenToMethod(IdentifierNameSyntax type) =>
        (type.Parent is QualifiedNameSyntax qualified ? qualified.Parent : type.Parent)
            is TypeArgumentListSyntax { Parent.Parent: InvocationExpressionSyntax or MemberAccessExpressionSyntax }
            or TypeOfExpressionSyntax { Parent: ArgumentSyntax };
}
