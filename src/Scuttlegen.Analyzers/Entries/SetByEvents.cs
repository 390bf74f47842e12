using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Entries;

/// <summary>Finds the members of an aggregate that get their values from events, so that their initial values do not last.</summary>
internal sealed class SetByEvents(Compilation compilation, Predicate<IMethodSymbol> isApplied)
{
    private static readonly ConditionalWeakTable<SyntaxTree, ILookup<string, SimpleNameSyntax>> TargetsInTrees = new();

    private readonly Bodies _bodies = Bodies.For(compilation);

    public IEnumerable<ISymbol> In(INamedTypeSymbol aggregate, CancellationToken cancellation)
    {
        var types = Subtypes.Bases(aggregate).Select(static type => type.OriginalDefinition).ToList();
        return types.SelectMany(static type => type.GetMembers())
            .Where(member => member is IPropertySymbol or IFieldSymbol && Bodies.AsksInitially(member, aggregate, cancellation))
            .Where(member => compilation.SyntaxTrees.SelectMany(tree => TargetsInTrees.GetValue(tree, TargetsIn)[member.Name])
                .Any(target => Sets(target, member)));

        // The aggregate's own methods count too, because an apply method may call them.
        bool Sets(SimpleNameSyntax target, ISymbol member) =>
            _bodies.ModelOf(target.SyntaxTree) is var model
            && SymbolEqualityComparer.Default.Equals(model.GetSymbolInfo(target, cancellation).Symbol?.OriginalDefinition, member)
            && target.FirstAncestorOrSelf<BaseMethodDeclarationSyntax>() is { } declaration
            && model.GetDeclaredSymbol(declaration, cancellation) is { } method
            && (types.Contains(method.ContainingType, SymbolEqualityComparer.Default) ? !method.Parameters.IsEmpty : isApplied(method));
    }

    private static ILookup<string, SimpleNameSyntax> TargetsIn(SyntaxTree tree) => tree.GetRoot().DescendantNodes()
        .OfType<AssignmentExpressionSyntax>()
        .Where(static assignment => assignment.IsKind(SyntaxKind.SimpleAssignmentExpression))
        .SelectMany(static assignment => NamesIn(assignment.Left))
        .ToLookup(static name => name.Identifier.ValueText);

    private static IEnumerable<SimpleNameSyntax> NamesIn(ExpressionSyntax target) => target switch
    {
        SimpleNameSyntax name => [name],
        MemberAccessExpressionSyntax access => [access.Name],
        TupleExpressionSyntax tuple => tuple.Arguments.SelectMany(static part => NamesIn(part.Expression)),
        _ => [],
    };
}
