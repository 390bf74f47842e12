using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Language;

/// <summary>Finds the constructs of a C# that is newer than the analyzers. The compiler may add any code for them.</summary>
internal static class NewerSyntax
{
    private const string Advice = "use the syntax of C# 14 here, or a newer version of the analyzers";

    public static IEnumerable<Effect> In(IOperation root, ISymbol member)
    {
        if (!KnownSyntax.MayBeNewer(root.Syntax.SyntaxTree))
            return [];

        var syntax = root.Syntax.DescendantNodes().Where(static node => !KnownSyntax.Contains(node.RawKind))
            .Select(static node => (Node: node, Name: node.Kind().ToString()));
        var operations = root.DescendantsAndSelf().Select(static operation => (Node: operation.Syntax, Name: NameIfNewer(operation)));
        return
            from use in syntax.Concat(operations!)
            where use.Name is not null
            group use.Node by use.Name into same
            select new Effect(EffectCategory.UnverifiedCall, member, member, Advice, same.First(), same.Key) { IsNewerSyntax = true };
    }

    private static string? NameIfNewer(IOperation operation) => operation switch
    {
        // An operation that the compiler adds for new syntax is reported as that syntax.
        { Kind: > OperationKind.Spread, IsImplicit: false } => operation.Kind.ToString(),
        IConversionOperation { OperatorMethod.MethodKind: MethodKind.Constructor, Type: { } made } => made.Name,
        IPatternOperation { InputType: var tested } when IsNewer(tested) => tested.Name,
        IIsTypeOperation { ValueOperand.Type: { } tested } when IsNewer(tested) => tested.Name,
        _ => null,
    };

    // Patterns look into the value that a union holds.
    private static bool IsNewer(ITypeSymbol type) => KnownSyntax.IsNewer(type)
        || (type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T, TypeArguments: [var held] }
            && IsNewer(held))
        || type.GetAttributes().Any(static mark =>
            mark.AttributeClass is { Name: "UnionAttribute", ContainingNamespace.Name: nameof(System.Runtime.CompilerServices) });
}
