using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Analyzers.State;

/// <summary>Which calls are operations of a CRDT, as its members or as extension methods of the library.</summary>
internal static class CrdtCalls
{
    public static bool IsOperation(IMethodSymbol method) => CrdtTypes.IsCrdt(method.ContainingType) || IsExtension(method);

    /// <summary>Whether a method is one of the library's extension methods that write to a CRDT.</summary>
    public static bool IsExtension(IMethodSymbol method) => IsContextWrite(method) || ContextForms.Includes(method);

    /// <summary>Whether a method writes to a last-writer-wins type with the context, as <c>Set(value, context)</c> does.</summary>
    public static bool IsContextWrite(IMethodSymbol method) => method.ContainingType.Is(CrdtTypes.Namespace, "ContextWriteExtensions");

    /// <summary>The instance of a call. For the library's extension methods, that is the CRDT in the first argument.</summary>
    public static IOperation? ReceiverOf(IInvocationOperation call)
    {
        if (!IsExtension(call.TargetMethod))
            return call.Instance;
        var first = call.Arguments.FirstOrDefault(static argument => argument.Parameter?.Ordinal == 0)?.Value;
        return first is IConversionOperation { IsImplicit: true } conversion ? conversion.Operand : first;
    }
}
