using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>The code that answers HTTP requests: the lambdas of minimal APIs, and the actions of controllers.</summary>
internal static class Endpoints
{
    public static bool MayBeIn(Compilation compilation) =>
        compilation.GetTypeByMetadataName("Microsoft.AspNetCore.Http.IResult") is not null;

    /// <summary>Whether an operation of this member stands directly in an endpoint.</summary>
    public static bool Contain(IOperation operation, ISymbol member)
    {
        for (var outer = operation.Parent; outer is not null; outer = outer.Parent)
        {
            if (outer is IAnonymousFunctionOperation or ILocalFunctionOperation)
                return IsPassedAsHandler(outer);
        }

        return IsControllerAction(member);
    }

    private static bool AreMappedBy(IMethodSymbol method) => method.ContainingType.Name == "EndpointRouteBuilderExtensions";

    private static bool IsControllerAction(ISymbol member) =>
        member.GetAttributes().Any(static data => data.AttributeClass?.BaseType?.Name == "HttpMethodAttribute");

    private static bool IsPassedAsHandler(IOperation function)
    {
        var outer = function.Parent;
        while (outer is IDelegateCreationOperation or IConversionOperation)
            outer = outer.Parent;
        return outer is IArgumentOperation { Parent: IInvocationOperation call } && AreMappedBy(call.TargetMethod);
    }
}
