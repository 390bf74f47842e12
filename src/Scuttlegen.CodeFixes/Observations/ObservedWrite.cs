using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>A write in a reducer that observes the state, split into the author's part and the reducer's.</summary>
/// <param name="Write">The call.</param>
/// <param name="Steps">The methods that replace it.</param>
/// <param name="Observed">The CRDT that is observed.</param>
/// <param name="Arguments">The arguments of the observation.</param>
/// <param name="Reducer">The reducer.</param>
/// <param name="Model">The model of its file.</param>
internal sealed record ObservedWrite(
    CrdtWriteCall Write, Observation Steps, ExpressionSyntax Observed, IReadOnlyList<ExpressionSyntax> Arguments, IMethodSymbol Reducer,
    SemanticModel Model)
{
    private const string AnyState = "__state";

    /// <summary>The arguments that the reducer still passes, before the observation.</summary>
    public IEnumerable<ExpressionSyntax> Kept => Write.Arguments.Take(ContextForms.GivenTo(Steps.Apply).Count() - 1);

    public bool NeedsContext => Write.Context is not null || Steps.Apply.Parameters.Any(ContextForms.IdentifiesChange);

    /// <summary>Returns <see langword="null"/> if the call observes nothing, or needs more than the state and the action.</summary>
    public static ObservedWrite? Of(IInvocationOperation call, IMethodSymbol reducer, SemanticModel model)
    {
        if (CrdtWriteCall.Of(call) is not { } write || ContextForms.IsRange(call.TargetMethod))
            return null;
        var found = Observation.For(write.Method) is { } steps
            ? new(write, steps, write.Receiver, [.. write.Arguments.Take(steps.Observe.Parameters.Length)], reducer, model)
            : OfInnerObservation(write, reducer, model);
        return found?.Observe(AnyState, static _ => "default")?.Contains(AnyState) == true ? found : null;
    }

    /// <summary>The code with which the author observes; <see langword="null"/> if it needs a value that only the reducer has.</summary>
    /// <param name="state">The code for the reducer's state.</param>
    /// <param name="valueOf">Gives the code for a member of the action, or <see langword="null"/>.</param>
    public string? Observe(string state, Func<string, string?> valueOf)
    {
        var parts = Arguments.Prepend(Observed).Select(part => Move(part, state, valueOf)).ToList();
        return parts.Contains(null) ? null : $"{parts[0]}.{Steps.Observe.Name}({string.Join(", ", parts.Skip(1))})";
    }

    /// <summary>The reducer's call, which takes the observation from a member of the action.</summary>
    public ExpressionSyntax Apply(ExpressionSyntax receiver, string member, string context)
    {
        List<string> arguments = [.. Kept.Select(static kept => kept.ToString()), $"{Reducer.Parameters[1].Name}.{member}"];
        if (NeedsContext)
            arguments.Add(Write.Context?.ToString() ?? context);
        if (Write.Number is not null)
            arguments.Add(Write.Number.ToString());
        return SyntaxFactory.ParseExpression($"{receiver}.{Steps.Apply.Name}({string.Join(", ", arguments)})");
    }

    /// <summary>Reads <c>set.Remove(set.Observe(…))</c>.</summary>
    private static ObservedWrite? OfInnerObservation(CrdtWriteCall write, IMethodSymbol reducer, SemanticModel model)
    {
        if (write.Arguments is not [.., InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } inner]
            || model.GetSymbolInfo(inner).Symbol is not IMethodSymbol observe || !Observation.IsObserving(observe))
            return null;
        var arguments = inner.ArgumentList.Arguments.Select(static argument => argument.Expression);
        return new(write, new(observe, write.Method), access.Expression, [.. arguments], reducer, model);
    }

    /// <summary>An expression of the reducer, as it is written where the action is made.</summary>
    private string? Move(ExpressionSyntax code, string state, Func<string, string?> valueOf)
    {
        var replacements = new Dictionary<SyntaxNode, string?>();
        foreach (var name in code.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>())
        {
            var variable = Model.GetSymbolInfo(name).Symbol;
            if (variable is not (ILocalSymbol or IParameterSymbol) || name.Parent is NameColonSyntax || IsDeclaredIn(code, variable))
                continue;
            if (IsParameter(variable, 1) && name.Parent is MemberAccessExpressionSyntax member)
                replacements[member] = valueOf(member.Name.Identifier.ValueText);
            else
                replacements[name] = IsParameter(variable, 0) ? state : MoveEntry(variable, state, valueOf);
        }

        return replacements.Values.Any(value => value is null || IsCaptured(value, code)) ? null : code
            .ReplaceNodes(replacements.Keys, (old, _) => InPlaceOf(old, replacements[old]!).WithTriviaFrom(old))
            .ToString();
    }

    /// <summary>Whether a lambda in the reducer's code would hide a variable of the value that is put into it.</summary>
    private static bool IsCaptured(string value, ExpressionSyntax code) => code.DescendantNodes().OfType<ParameterSyntax>()
        .Any(parameter => SyntaxFactory.ParseTokens(value).Any(token => token.ValueText == parameter.Identifier.ValueText));

    private static ExpressionSyntax InPlaceOf(SyntaxNode old, string code)
    {
        var value = SyntaxFactory.ParseExpression(code);
        return old.Parent is ArgumentSyntax ? value : value.Operand();
    }

    /// <summary>In <c>map.Update(key, value => …)</c>, the lambda's parameter is <c>map[key]</c>.</summary>
    private string? MoveEntry(ISymbol variable, string state, Func<string, string?> valueOf)
    {
        var lambda = variable.ContainingSymbol.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax();
        if (variable is not IParameterSymbol || lambda?.Parent?.Parent?.Parent is not InvocationExpressionSyntax call
            || CrdtWriteCall.Of(Model.GetOperation(call)) is not { Method.Name: "Update", Arguments: [var key, ..] } update)
            return null;
        return (Move(update.Receiver, state, valueOf), Move(key, state, valueOf)) is ({ } map, { } index) ? $"{map}[{index}]" : null;
    }

    private static bool IsDeclaredIn(SyntaxNode code, ISymbol variable) =>
        variable.Locations.Any(place => place.SourceTree == code.SyntaxTree && code.Span.Contains(place.SourceSpan));

    private bool IsParameter(ISymbol variable, int ordinal) => SymbolEqualityComparer.Default.Equals(variable, Reducer.Parameters[ordinal]);
}
