using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Analyzers.Values;

/// <summary>A function that is called for the elements of a sequence, as by <c>Select</c>, <c>Aggregate</c> or <c>Update</c>.</summary>
/// <param name="Function">The argument that gives the function.</param>
/// <param name="Sequence">The sequence.</param>
/// <param name="Element">The type parameter that stands for the elements in the method's declaration.</param>
/// <param name="Seed">For <c>Aggregate</c>, the first value of the function's first parameter.</param>
internal sealed record Callback(IArgumentOperation Function, IOperation Sequence, ITypeSymbol Element, IOperation? Seed)
{
    public static bool MayBeIn(IInvocationOperation call) =>
        call.Arguments.Any(IsFunction) && (call.TargetMethod.IsOfDotNet() || KnownCollections.IsUpdate(call.TargetMethod));

    public static IEnumerable<Callback> In(IInvocationOperation call)
    {
        if (!MayBeIn(call))
            return [];
        var declared = call.TargetMethod.OriginalDefinition;
        var (sequence, type) = call.Instance is null
            ? (call.Arguments.FirstOrDefault(static given => given.Parameter?.Ordinal == 0)?.Value, declared.Parameters[0].Type)
            : (call.Instance, declared.ContainingType);
        var element = KnownCollections.IsUpdate(declared) ? declared.TypeParameters.Last() : Flow.FlowTypes.ElementTypeOf(type);
        if (sequence is null || element is null || !Flow.FlowTypes.IsSequence(type))
            return [];

        var seed = call.Arguments.FirstOrDefault(static given => given.Parameter?.Name == "seed")?.Value;
        return call.Arguments.Where(IsFunction)
            .Select(function => new Callback(function, sequence, element, function.Parameter!.Name == "func" ? seed : null));
    }

    /// <summary>The function of an <c>Aggregate</c> whose last result is that of the call.</summary>
    public static Callback? FoldIn(IOperation operation) =>
        operation is IInvocationOperation { TargetMethod: { Name: "Aggregate", Parameters.Length: 3 } } call
            ? In(call).FirstOrDefault(static callback => callback.Seed is not null)
            : null;

    public bool TakesElement(int ordinal) =>
        Function.Parameter!.OriginalDefinition.Type is INamedTypeSymbol { DelegateInvokeMethod.Parameters: var parameters }
        && ordinal < parameters.Length
        && SymbolEqualityComparer.Default.Equals(parameters[ordinal].Type, Element);

    private static bool IsFunction(IArgumentOperation argument) => argument.Parameter?.Type.TypeKind == TypeKind.Delegate;
}
