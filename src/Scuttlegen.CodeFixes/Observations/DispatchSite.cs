using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary>A place that makes an action, with the state that its author sees there.</summary>
/// <param name="State">The code for that state.</param>
/// <param name="StateType">Its type.</param>
/// <param name="NeedsLambda">Whether the creation must become the body of a lambda, whose parameter is the state.</param>
/// <param name="CallsHandler">Whether the action is passed straight to a reducer or guard, as in a test.</param>
internal sealed record DispatchSite(string State, ITypeSymbol StateType, bool NeedsLambda = false, bool CallsHandler = false)
{
    private static readonly string[] StateNames = ["state", "current", "latest", "seen"];

    /// <summary>Whether the call answers a reducer's exception with a refusal, so that its caller expects none.</summary>
    public bool ReturnsRefusal { get; private init; }

    /// <summary>Returns <see langword="null"/> if the state is unknown there, or if earlier actions of a group would change it.</summary>
    public static DispatchSite? Of(IObjectCreationOperation creation)
    {
        var user = UserOf(creation);
        if (user is IReturnOperation && LambdaAround(user) is { Symbol.Parameters: [var state] } lambda)
            return state.Name != "_" && CallOf(UserOf(lambda)) is { } outer && IsDispatch(outer) ? new(state.Name, state.Type) : null;
        if (CallOf(user) is not { } call)
            return null;
        if (IsHandlerCall(call, user!))
            return new(call.Arguments[0].Value.Syntax.ToString(), call.TargetMethod.Parameters[0].Type, CallsHandler: true);

        var store = call.Instance ?? call.Arguments.First(static argument => argument.Parameter!.Ordinal == 0).Value;

        // The generated methods extend an interface of the store.
        if (store is IConversionOperation { IsImplicit: true } receiver)
            store = receiver.Operand;
        if (StateOf(store.Type) is not { } root || call.Arguments.Count(static argument => IsAction(argument.Value)) > 1)
            return null;

        // These take no lambda.
        if (call.TargetMethod.Name is "CanDispatch" or "TryDispatch" or "TryDispatchAsync")
            return CurrentStateOf(store) is { } current ? new(current, root) { ReturnsRefusal = true } : null;
        var free = StateNames.FirstOrDefault(name => creation.SemanticModel!.LookupSymbols(creation.Syntax.SpanStart, name: name).IsEmpty);
        return IsDispatch(call) && free is not null ? new(free, root, NeedsLambda: true) : null;
    }

    /// <summary>The code for the state that a reducer takes: the whole state, or its only slice of that type.</summary>
    public string? PathTo(ITypeSymbol taken)
    {
        if (IsSame(StateType, taken))
            return State;
        var slices = StateType.GetMembers().OfType<IPropertySymbol>().Where(member => !member.IsStatic && IsSame(member.Type, taken));
        return slices.ToList() is [var slice] ? $"{State}.{slice.Name}" : null;
    }

    private static string? CurrentStateOf(IOperation store)
    {
        if (store is IInstanceReferenceOperation { IsImplicit: true })
            return "State";
        return store.Syntax is ExpressionSyntax code && ObservingMembers.CanRepeat(code) ? $"{code.Operand()}.State" : null;
    }

    private static bool IsSame(ITypeSymbol one, ITypeSymbol other) =>
        one.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat) == other.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat);

    private static IOperation? UserOf(IOperation value)
    {
        var user = value.Parent;
        while (user is IConversionOperation or IDelegateCreationOperation)
            user = user.Parent;
        return user;
    }

    private static IInvocationOperation? CallOf(IOperation? argument) => (argument as IArgumentOperation)?.Parent as IInvocationOperation;

    private static IAnonymousFunctionOperation? LambdaAround(IOperation statement) =>
        statement.Parent as IAnonymousFunctionOperation ?? (statement.Parent is { } outer ? LambdaAround(outer) : null);

    private static bool IsDispatch(IInvocationOperation call) => call.TargetMethod.Name is "Dispatch" or "DispatchAsync";

    // The code of the state is repeated, so it must be a plain name.
    private static bool IsHandlerCall(IInvocationOperation call, IOperation argument) =>
        ContextRoute.GetsContext(call.TargetMethod)
        && call.Arguments is [{ Value.Syntax: IdentifierNameSyntax or MemberAccessExpressionSyntax }, var second, ..] && second == argument;

    private static bool IsAction(IOperation argument) =>
        argument.Type is { } type && type.AllInterfaces.Append(type).Any(static contract => contract.Name == "IGossipAction");

    private static ITypeSymbol? StateOf(ITypeSymbol? dispatcher) =>
        dispatcher.WithBases().FirstOrDefault(IsDispatcher)?.TypeArguments.Last();

    private static bool IsDispatcher(INamedTypeSymbol type) => type is { Name: "Store" or "SimulatedNetwork" or "UndoStack", Arity: > 0 }
        && type.OutermostNamespace() == "Scuttlegen";
}
