using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Reads from the attributes and the code of a reducer or guard how it depends on versions of the application.</summary>
internal static class VersionUses
{
    public static VersionRange RangeOf(AttributeData? attribute) => new(
        attribute.Named("Since") is int since ? since : VersionRange.All.Since,
        attribute.Named("Until") is int until ? until : VersionRange.All.Until);

    /// <summary>Why the versions of a method make no sense, or <see langword="null"/>.</summary>
    /// <param name="attribute">The attribute that names the versions.</param>
    /// <param name="action">The type of the action that the method takes.</param>
    public static string? FindFault(AttributeData? attribute, ITypeSymbol action)
    {
        var (since, until) = RangeOf(attribute);
        return since < 1 ? $"its Since is {since}; versions begin with 1"
            : since > VersionRange.Latest ? $"its Since is {since}; the last version is {VersionRange.Latest}, so count up by 1"
            : until < since ? $"its Until, {until}, is before its Since, {since}; swap them"
            : RangeOf(attribute) == VersionRange.All ? null
            : HookExtractor.IsGenesis(action) ? "it reduces the genesis, which no version of the application writes; remove Since and Until"
            : HookExtractor.IsLocal(action) ? "its action is local, so no other version ever writes it; remove Since and Until"
            : null;
    }

    /// <summary>
    /// Whether a method may read <c>ReplayContext.Version</c>: it names the property, or uses its context as a whole.
    /// </summary>
    public static bool MayReadVersion(IMethodSymbol method)
    {
        if (method.Parameters.Length < 3) return false;
        var body = method.PartialImplementationPart ?? method;
        if (body.DeclaringSyntaxReferences.Length != 1
            || body.DeclaringSyntaxReferences[0].GetSyntax() is not MethodDeclarationSyntax declaration)
        {
            return MayReadVersionElsewhere(method);
        }

        var context = body.Parameters[2].Name;
        return declaration.DescendantNodes().OfType<IdentifierNameSyntax>().Any(identifier =>
            identifier.Identifier.ValueText == context
            && !(WithNames(identifier).Parent is MemberAccessExpressionSyntax { RawKind: (int)SyntaxKind.SimpleMemberAccessExpression } access
                && access.Name != identifier
                && access.Name.Identifier.ValueText != "Version"

                // An extension method may read the version.
                && !body.Parameters[2].Type.GetMembers(access.Name.Identifier.ValueText).IsEmpty));
    }

    /// <summary>Extends <c>context</c> to <c>context["card"]</c>, which is a context too.</summary>
    private static SyntaxNode WithNames(SyntaxNode context) =>
        context.Parent is ElementAccessExpressionSyntax named ? WithNames(named) : context;

    /// <summary>The same for a method of another assembly, whose code cannot be seen.</summary>
    public static bool MayReadVersionElsewhere(IMethodSymbol method) =>
        method.Parameters.Length == 3

        // Of the runtime's own methods, only those that raise the minimum version read it.
        && (method.ContainingAssembly.Name != "Scuttlegen.Runtime" || method.Parameters[1].Type.Name == "MinimumVersionRaised");
}
