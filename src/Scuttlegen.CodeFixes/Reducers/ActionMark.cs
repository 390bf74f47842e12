using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Makes a plain type a gossiped action: <c>[GossipAction]</c>, <c>partial</c>, and <c>sealed</c> if nothing derives from it.</summary>
internal static class ActionMark
{
    private static readonly ConditionalWeakTable<Compilation, HashSet<string>> BaseNames = new();

    /// <summary>The changes of the type and of those around it; none if it is an action already, or cannot be one.</summary>
    public static IEnumerable<NodeEdit> EditsFor(ITypeSymbol? type, SemanticModel model, CancellationToken cancellation)
    {
        if (type is not INamedTypeSymbol { Arity: 0, IsAbstract: false, IsStatic: false, DeclaringSyntaxReferences: [var reference, ..] } action
            || action.TypeKind is not (TypeKind.Class or TypeKind.Struct)
            || !SymbolEqualityComparer.Default.Equals(action.ContainingAssembly, model.Compilation.Assembly)
            || IsAction(action)
            || reference.GetSyntax(cancellation) is not TypeDeclarationSyntax declaration)
        {
            yield break;
        }

        var there = model.Compilation.GetSemanticModel(declaration.SyntaxTree);
        var attribute = TypeReference.At(declaration.SpanStart, "Scuttlegen", Attributes.Action, there);
        var isSealable = action is { TypeKind: TypeKind.Class, IsSealed: false }
            && !BaseNames.GetValue(model.Compilation, ReadBaseNames).Contains(action.Name);
        var kind = DistinctKindOf(action, model.Compilation, cancellation);
        yield return NodeEdit.Of(declaration, old =>
        {
            var marked = isSealable ? Modifiers.Added(old, SyntaxKind.SealedKeyword) : old;
            marked = marked.Modifiers.Any(SyntaxKind.PartialKeyword) ? marked : Modifiers.Added(marked, SyntaxKind.PartialKeyword);
            return AttributeMark.Add(marked, attribute.Name, kind);
        }).With(attribute);
        foreach (var outer in declaration.Ancestors().OfType<TypeDeclarationSyntax>())
        {
            if (!outer.Modifiers.Any(SyntaxKind.PartialKeyword))
                yield return Modifiers.Add(outer, SyntaxKind.PartialKeyword);
        }
    }

    /// <summary>
    /// A qualified kind, such as <c>Items.Saved</c>; <see langword="null"/> if no other type has the name of the action.
    /// </summary>
    private static string? DistinctKindOf(INamedTypeSymbol action, Compilation compilation, CancellationToken cancellation)
    {
        var others = compilation.GetSymbolsWithName(action.Name, SymbolFilter.Type, cancellation)
            .Where(other => !SymbolEqualityComparer.Default.Equals(other, action))
            .Select(static other => other.ToDisplayString().Split('.'))
            .ToList();

        // For each namesake, the first part of the full name that differs.
        var parts = action.ToDisplayString().Split('.');
        var differing = others.ConvertAll(other => parts.Zip(other, string.Equals).TakeWhile(static isSame => isSame).Count());
        var kept = parts.Where((_, index) => differing.Contains(index) || index == parts.Length - 1);
        return others.Count == 0 ? null : string.Join(".", kept);
    }

    public static bool IsAction(ITypeSymbol type) => type.GetAttributes().Any(IsActionAttribute);

    private static bool IsActionAttribute(AttributeData data) => data.Is(Attributes.Action) || data.Is(Attributes.LocalAction);

    /// <summary>The simple names of all types that others derive from.</summary>
    private static HashSet<string> ReadBaseNames(Compilation compilation)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var tree in compilation.SyntaxTrees)
        {
            foreach (var parent in tree.GetRoot().DescendantNodes(static node => node is not StatementSyntax).OfType<BaseTypeSyntax>())
                names.Add((parent.Type is QualifiedNameSyntax qualified ? qualified.Right : parent.Type as SimpleNameSyntax)?.Identifier.ValueText ?? "");
        }

        return names;
    }
}
