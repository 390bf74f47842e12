using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// The source that the build of one assembly sees. An editor also has the source of other projects, but a build has only their reference
/// assemblies. Both must choose the same layout.
/// </summary>
internal readonly struct SourceView(IAssemblySymbol assembly)
{
    public bool Shows(ISymbol symbol) => symbol.DeclaringSyntaxReferences.Length > 0 && IsOwn(symbol);

    public bool IsOwn(ISymbol symbol) => SymbolEqualityComparer.Default.Equals(symbol.ContainingAssembly, assembly);

    /// <summary>Whether a build knows of the member at all.</summary>
    public bool Has(ISymbol? member) => member is not null
        && (IsOwn(member) || member.ContainingType.DeclaringSyntaxReferences.Length == 0 || member.DeclaredAccessibility switch
        {
            Accessibility.Private => false,
            Accessibility.Internal or Accessibility.ProtectedAndInternal => member.ContainingAssembly.GivesAccessTo(assembly),
            _ => true,
        });

    /// <summary>Whether the compiler wrote the method, be it known from source or from metadata.</summary>
    public static bool IsCompilerWritten(IMethodSymbol method) => method.ContainingType.DeclaringSyntaxReferences.Length == 0
        ? AutoProperties.IsCompilerGenerated(method)
        : method is { IsAbstract: false, IsExtern: false, AssociatedSymbol: not IPropertySymbol { IsPartialDefinition: true } }
            && (method.IsImplicitlyDeclared || method.DeclaringSyntaxReferences.All(static part => part.GetSyntax() is
                ParameterSyntax or AccessorDeclarationSyntax { Body: null, ExpressionBody: null }));

    /// <summary>The type and its base types, the most basic one first, without those that all types have.</summary>
    public static List<INamedTypeSymbol> HierarchyOf(INamedTypeSymbol type)
    {
        var parts = new List<INamedTypeSymbol>();
        foreach (var part in type.WithBases())
        {
            if (part.SpecialType is not (SpecialType.System_Object or SpecialType.System_ValueType)) parts.Insert(0, part);
        }

        return parts;
    }
}
