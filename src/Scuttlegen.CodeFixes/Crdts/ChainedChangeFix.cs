using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace Scuttlegen.CodeFixes;

/// <summary>Turns <c>state.With(tags: chain)</c> into <c>state with { Tags = chain }</c>, which keeps all changes of the chain.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ChainedChangeFix))]
[Shared]
public sealed class ChainedChangeFix() : SinkFix(RuleIds.ChainedChange)
{
    private const string Title = "Use a 'with' expression (changes how old logs replay; see 'Since')";

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        // The expression has no delta, so the caller must need only the new state.
        if (sink is not InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax } syntax
            || model.GetOperation(syntax, cancellation) is not IInvocationOperation { TargetMethod.Name: "With" } call
            || call.Parent is not IConversionOperation { IsImplicit: true, OperatorMethod: not null })
            yield break;

        var members = call.Arguments.Where(static argument => argument.ArgumentKind == ArgumentKind.Explicit).Select(MemberOf).ToList();
        if (members.Contains(null)) yield break;
        yield return new Offer(
            Title, nameof(ChainedChangeFix), FixKind.NeedsChoice, [NodeEdit.Of(syntax, current => Rewrite(current, members))]);
    }

    /// <summary>Returns <see langword="null"/> if the argument may be null, or is a value that <c>With</c> merges.</summary>
    private static string? MemberOf(IArgumentOperation argument)
    {
        if (argument is not { Value: IConversionOperation { Operand.Type.Name: "Mutation" }, Parameter: { } parameter }) return null;
        return parameter.ContainingType.GetMembers().OfType<IPropertySymbol>().Select(static member => member.Name)
            .FirstOrDefault(name => string.Equals(name, parameter.Name, StringComparison.OrdinalIgnoreCase));
    }

    internal static ExpressionSyntax Rewrite(InvocationExpressionSyntax call, List<string?> members)
    {
        var state = ((MemberAccessExpressionSyntax)call.Expression).Expression;
        var assignments = members.Zip(call.ArgumentList.Arguments, static (member, argument) => $"{member} = {argument.Expression}");
        return ParseExpression($"{state} with {{ {string.Join(", ", assignments)} }}").WithTriviaFrom(call);
    }
}
