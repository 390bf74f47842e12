using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>The parts of a call that writes to a CRDT of the library, whether it passes the context or a dot.</summary>
/// <param name="Syntax">The call.</param>
/// <param name="Method">The CRDT's own method.</param>
/// <param name="Receiver">The CRDT.</param>
/// <param name="Arguments">The arguments that the author has written, without those that identify the change.</param>
/// <param name="Context">The context, if the call passes it, or makes its dot from it.</param>
/// <param name="Number">The number of the change, if the call has one.</param>
internal sealed record CrdtWriteCall(
    InvocationExpressionSyntax Syntax, IMethodSymbol Method, ExpressionSyntax Receiver, IReadOnlyList<ExpressionSyntax> Arguments,
    ExpressionSyntax? Context, ExpressionSyntax? Number)
{
    /// <summary>Returns <see langword="null"/> for other calls, and for a dot that is not written as <c>Dot.From(…)</c>.</summary>
    public static CrdtWriteCall? Of(IOperation? operation)
    {
        if (operation is not IInvocationOperation { Syntax: InvocationExpressionSyntax syntax } call || !CrdtTypes.IsMutation(call.Type))
            return null;
        var method = ContextForms.Resolve(call.TargetMethod);
        if (!CrdtTypes.IsInLibrary(method.ContainingType) || call.Instance?.Syntax is not ExpressionSyntax receiver)
            return null;
        var dot = ContextForms.ArgumentOf(call, "dot");
        if (dot is not (null or IInvocationOperation { TargetMethod: { Name: "From", ContainingType.Name: "Dot" } }))
            return null;

        var identified = dot as IInvocationOperation ?? call;
        var given = ContextForms.GivenTo(call.TargetMethod).Select(parameter => Written(call, parameter.Name)).OfType<ExpressionSyntax>();
        return new(syntax, method, receiver, [.. given], Written(identified, "context"), Written(identified, ContextForms.Number));
    }

    private static ExpressionSyntax? Written(IInvocationOperation call, string parameter) => call.Arguments
        .Where(argument => argument.ArgumentKind == ArgumentKind.Explicit && argument.Parameter?.Name == parameter)
        .Select(static argument => argument.Written()?.Expression)
        .FirstOrDefault();
}
