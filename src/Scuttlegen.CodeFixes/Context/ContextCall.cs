using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Rewrites a call of a CRDT's own method, such as <c>Add(source, by)</c>, to its form with the context.</summary>
internal static class ContextCall
{
    /// <summary>Returns <see langword="null"/> if the call has no such form, or if names or comments would have to move.</summary>
    /// <param name="id">The source, stamp or dot that the call is given.</param>
    /// <param name="context">The name of the context there.</param>
    /// <param name="model">The model of the call's file.</param>
    /// <param name="cancellation">Cancels the work.</param>
    public static NodeEdit? EditFor(ExpressionSyntax id, string context, SemanticModel model, CancellationToken cancellation)
    {
        if (id.Parent is not ArgumentSyntax { Parent: ArgumentListSyntax { Parent: { } syntax } list } argument
            || model.GetOperation(syntax, cancellation) is not IInvocationOperation call
            || ContextForms.FindFor(call) is not { } form)
            return null;

        var place = form.Parameters.First(ContextForms.IsContext).Ordinal;
        var ids = call.TargetMethod.Parameters.Where(IsId).Select(static parameter => parameter.Ordinal).ToList();
        if (ids is [var only] && only == place)
            return NodeEdit.Of(argument, old => Replace(old, context));

        // Of a dot and a stamp, the other one must come from the context, so that dropping it loses nothing.
        var dropsOnlyContext = call.Arguments.Where(other => IsId(other.Parameter!) && other.Value.Syntax != id).All(IsOfContext);
        return dropsOnlyContext && IsPlain(list) ? NodeEdit.Of(list, old => Reorder(old, ids, place, context)) : null;
    }

    private static bool IsId(IParameterSymbol parameter) =>
        ContextForms.IdentifiesChange(parameter) && parameter.Name != ContextForms.Number;

    private static bool IsOfContext(IArgumentOperation id) => id.Value
        is IInvocationOperation { TargetMethod: { Name: "From", ContainingType.Name: "Dot" } }
        or IPropertyReferenceOperation { Property: { Name: "Stamp", ContainingType.Name: "ReplayContext" } };

    private static bool IsPlain(ArgumentListSyntax list) => list.Arguments.All(static argument => argument.NameColon is null)
        && list.DescendantTrivia(list.Span).All(static one => one.Kind() is SyntaxKind.WhitespaceTrivia or SyntaxKind.EndOfLineTrivia);

    private static ArgumentSyntax Replace(ArgumentSyntax id, string context) => id
        .WithNameColon(id.NameColon?.WithName(SyntaxFactory.IdentifierName("context").WithTriviaFrom(id.NameColon.Name)))
        .WithExpression(SyntaxFactory.ParseExpression(context).WithTriviaFrom(id.Expression));

    private static ArgumentListSyntax Reorder(ArgumentListSyntax list, List<int> ids, int place, string context)
    {
        var values = list.Arguments.Where((_, index) => !ids.Contains(index)).Select(static argument => argument.Expression).ToList();
        values.Insert(place, SyntaxFactory.ParseExpression(context));
        var arguments = values.Zip(list.Arguments, static (value, old) => SyntaxFactory.Argument(value).WithTriviaFrom(old));
        return list.WithArguments(SyntaxFactory.SeparatedList(arguments, list.Arguments.GetSeparators().Take(values.Count - 1)));
    }
}
