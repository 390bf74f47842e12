using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.State;

/// <summary>Finds the initializers whose values the generated <c>Empty</c> of a <c>[CrdtState]</c> overwrites.</summary>
internal sealed class CrdtInitializers(Compilation compilation, CancellationToken cancellation)
{
    // Static members may refer to each other in a circle.
    private const int MaxAliases = 4;

    private readonly Bodies _bodies = Bodies.For(compilation);

    public static IEnumerable<IPropertySymbol> MembersOf(ITypeSymbol state) =>
        Storage.Of((INamedTypeSymbol)state).Select(static held => held.Member).OfType<IPropertySymbol>();

    /// <summary>The definitions of a <c>[CrdtState]</c> and of those inside it, which are all empty in its <c>Empty</c>.</summary>
    public static IEnumerable<ITypeSymbol> StatesIn(ITypeSymbol state) => HeldTypes
        .In(state, static outer => MembersOf(outer).Select(static member => member.Type).Where(CrdtTypes.IsState))
        .Select(static inner => inner.OriginalDefinition);

    public static bool Fills(IParameterSymbol parameter, ISymbol member) =>
        string.Equals(parameter.Name, member.Name, StringComparison.OrdinalIgnoreCase);

    public EqualsValueClauseSyntax? Of(IPropertySymbol member) =>
        (member.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(cancellation) as PropertyDeclarationSyntax)?.Initializer;

    public bool IsOverwritten(IPropertySymbol member)
    {
        if (Of(member) is not { } initializer || !compilation.ContainsSyntaxTree(initializer.SyntaxTree))
            return false;

        // Empty passes such a member to the constructor, and does not assign it afterwards.
        var parameters = member.ContainingType.InstanceConstructors.Where(Bodies.IsPrimaryConstructor).SelectMany(static c => c.Parameters);
        if (parameters.Any(parameter => Fills(parameter, member)))
            return false;
        return !IsEmpty(_bodies.ModelOf(initializer.SyntaxTree).GetOperation(initializer, cancellation), aliases: 0);
    }

    private bool IsEmpty(IOperation? value, int aliases) => value switch
    {
        null or IInvalidOperation or IDefaultValueOperation or ILiteralOperation or IParameterReferenceOperation => true,
        ISymbolInitializerOperation or IConversionOperation or IArgumentOperation or IBlockOperation or IReturnOperation
            or IObjectCreationOperation => value.ChildOperations.All(part => IsEmpty(part, aliases)),
        ICollectionExpressionOperation collection => collection.Elements.All(element => IsEmpty(element, aliases)),
        IMemberReferenceOperation { Instance: null, Member.Name: "Empty" } => true,
        IMemberReferenceOperation { Instance: null, Member: var alias } when aliases < MaxAliases =>
            FirstValues.CodeOf(alias, _bodies, cancellation).Any(code => IsEmpty(code, aliases + 1)),
        _ => false,
    };
}
