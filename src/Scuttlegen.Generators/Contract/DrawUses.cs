using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Contract;

/// <summary>
/// Says whether a reducer or guard can draw from its <c>ReplayContext</c>. It cannot if it only reads properties of the context, and passes
/// it only to Scuttlegen or to methods of this project that do the same. Everything else counts as a draw. Named draws do not count,
/// because they do not depend on the method's name.
/// </summary>
internal sealed class DrawUses(Compilation compilation)
{
    private const int ContextParameter = 2;

    private readonly Dictionary<IMethodSymbol, bool> _known = new(SymbolEqualityComparer.Default);

    public bool CanDraw(DeclaredDraws draws)
    {
        if (draws.Symbol is not { } method) return !TypeNames.IsOfScuttlegen(draws.Assembly);
        if (!_known.TryGetValue(method, out var canDraw))
            _known[method] = canDraw = CanDraw(method, ContextParameter, new HashSet<ISymbol>(SymbolEqualityComparer.Default));
        return canDraw;
    }

    private bool CanDraw(IMethodSymbol method, int ordinal, HashSet<ISymbol> seen)
    {
        method = method.OriginalDefinition.PartialImplementationPart ?? method.OriginalDefinition;
        if (!SymbolEqualityComparer.Default.Equals(method.ContainingAssembly, compilation.Assembly))
            return !TypeNames.IsOfScuttlegen(method);
        var body = method.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() switch
        {
            MethodDeclarationSyntax declaration => (SyntaxNode?)declaration.Body ?? declaration.ExpressionBody,
            LocalFunctionStatementSyntax function => (SyntaxNode?)function.Body ?? function.ExpressionBody,
            _ => null,
        };
        if (body is null || method.IsVirtual || method.IsOverride) return true;

        var context = method.Parameters[ordinal];
        if (!seen.Add(context)) return false;
        var model = compilation.GetSemanticModel(body.SyntaxTree);
        return body.DescendantNodes().OfType<IdentifierNameSyntax>()
            .Where(name => name.Identifier.ValueText == context.Name && name.Parent is not NameColonSyntax)
            .Any(name => model.GetOperation(name)?.Parent switch
            {
                IPropertyReferenceOperation read => !read.Property.ContainingType.Is(Attributes.Namespace, "ReplayContext"),
                IArgumentOperation { Parameter: { ContainingSymbol: IMethodSymbol taker } parameter } =>
                    CanDraw(taker, parameter.Ordinal, seen),
                _ => true,
            });
    }
}
