using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// Finds the rights whose roles another generator declares. A generated class beside the attribute creates such a right again.
/// </summary>
internal static class LateRights
{
    /// <summary>The analyzer sees the values. It finds the generated class, and so gets the same answer as the generator.</summary>
    /// <param name="attribute">The declaration of the right.</param>
    /// <param name="owner">The type or table that has it.</param>
    /// <param name="compilation">The compilation.</param>
    public static LateRight? Of(AttributeData attribute, ISymbol owner, Compilation compilation)
    {
        if (attribute.ApplicationSyntaxReference is not { } reference || !compilation.ContainsSyntaxTree(reference.SyntaxTree)) return null;
        var type = owner as INamedTypeSymbol ?? owner.ContainingType;
        var scope = ScopeOf(type);
        var name = FormattableString.Invariant($"GossipRight{StableHash.Fnv1A($"{TypeNames.Metadata(type)}.{owner.Name}"):X8}");
        if ((!LateArguments.AreInConstructor(attribute) && scope.GetTypeMembers(name).IsEmpty)
            || LateArguments.Of(attribute, type, scope) is not { } arguments) return null;

        var since = arguments.Find("Since") is { } given ? compilation.GetSemanticModel(given.SyntaxTree).GetConstantValue(given).Value : 1;
        if (since is not int version) return null;
        var headers = scope is INamedTypeSymbol outer ? TypeNames.Declaration(outer).Headers : default;
        var container = scope is INamespaceSymbol { IsGlobalNamespace: true }
            ? "global::"
            : scope.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat) + ".";
        return new LateRight(
            new DeclarationModel($"{HintNames.Of(type)}.{name}", TypeNames.NamespaceInCode(type), headers, Usings: arguments.Usings),
            name, container + name, TypeNames.InCode(attribute.AttributeClass!), string.Join(", ", arguments.Positional), version);
    }

    /// <summary>The innermost type or namespace around the attribute to which a class can be added that stores can name.</summary>
    private static INamespaceOrTypeSymbol ScopeOf(INamedTypeSymbol type) =>
        !type.IsGenericType && TypeNames.IsInternal(type) && ActionExtractor.IsPartial(type, "", Problems.Ignored) ? type
        : type.ContainingType is { } outer ? ScopeOf(outer)
        : type.ContainingNamespace;
}
