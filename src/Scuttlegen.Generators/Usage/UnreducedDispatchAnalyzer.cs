using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Reuse;
using Scuttlegen.Generators.Rules;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Usage;

/// <summary>
/// SCUT0047: says why a call of <c>Dispatch</c> does not compile, and reports the wrong actions in calls that take any action.
/// Razor components are checked too.
/// </summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class UnreducedDispatchAnalyzer : DiagnosticAnalyzer
{
    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = [Descriptors.UnreducedDispatch];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.Analyze | GeneratedCodeAnalysisFlags.ReportDiagnostics);
        context.RegisterSyntaxNodeAction(Analyze, SyntaxKind.InvocationExpression);
    }

    private static void Analyze(SyntaxNodeAnalysisContext context)
    {
        var call = (InvocationExpressionSyntax)context.Node;
        if (!StoreSymbols.IsDispatch(call) || call.ArgumentList.Arguments is not [var argument, ..])
            return;

        var model = context.SemanticModel;
        var cancellation = context.CancellationToken;
        var bound = model.GetSymbolInfo(call, cancellation);
        if (bound.Symbol is IMethodSymbol method && IsOwnGenericMethod(method))
            AnalyzeOwnCall(context, method, ResultOf(argument.Expression));
        if (StoreSymbols.ReceiverOf(call, model, cancellation) is not { } store)
            return;

        if (bound is { Symbol: null, CandidateReason: not CandidateReason.LateBound })
            ReportIfUnreduced(context, store, ResultOf(argument.Expression));
        else if (TakesAnyAction(bound.Symbol) && store.GetTypeMembers(DispatchEmitter.Calls).Length > 0)
            AnalyzeUntypedCall(context, store, call.ArgumentList);
    }

    /// <summary>Whether it is a method of <c>Store</c> itself, or its generated twin. Those take the actions of any store.</summary>
    private static bool TakesAnyAction(ISymbol? method) =>
        method?.ContainingType is { MetadataName: "Store`1", ContainingNamespace.Name: "Scuttlegen" }
        || (method is IMethodSymbol { Arity: 0, IsStatic: false, Locations: [{ SourceTree: { } tree }] } && OwnOutput.Includes(tree));

    private static void AnalyzeUntypedCall(SyntaxNodeAnalysisContext context, ITypeSymbol store, ArgumentListSyntax list)
    {
        foreach (var value in list.Arguments.SelectMany(static argument => ItemsOf(ResultOf(argument.Expression))))
        {
            // Any other type may stand for an action of this store at run time.
            var type = context.SemanticModel.GetTypeInfo(value, context.CancellationToken).Type;
            if (type is INamedTypeSymbol { IsSealed: true } action && IsGossiped(action) && !HasActionAsBase(action, store))
                ReportIfUnreduced(context, store, value);
        }

        static bool IsGossiped(INamedTypeSymbol type) => type.AllInterfaces.Any(static contract => contract.Name == "IGossipAction");
    }

    private static bool HasActionAsBase(ITypeSymbol action, ITypeSymbol store) =>
        action.BaseType is { } parent && (IsGeneratedFor(parent, store) || HasActionAsBase(parent, store));

    private static IEnumerable<ExpressionSyntax> ItemsOf(ExpressionSyntax value) => value is CollectionExpressionSyntax list
        ? list.Elements.OfType<ExpressionElementSyntax>().Select(static item => item.Expression)
        : [value];

    private static void ReportIfUnreduced(SyntaxNodeAnalysisContext context, ITypeSymbol store, ExpressionSyntax value)
    {
        if (StoreSymbols.StateOf(store) is not { } state)
            return;
        if (context.SemanticModel.GetTypeInfo(value, context.CancellationToken).Type is not INamedTypeSymbol action)
            return;
        if (AdviceFor(action, state) is not { } advice || IsGeneratedFor(action, store) || HasReducerInSource(action, state, context))
            return;

        context.ReportDiagnostic(
            Diagnostic.Create(Descriptors.UnreducedDispatch, value.GetLocation(), store.Name, TypeNames.Short(action), advice));
    }

    private static bool IsOwnGenericMethod(IMethodSymbol method) =>
        method is { Arity: 1, IsStatic: false, Locations: [{ SourceTree: { } tree }] }
        && OwnOutput.Includes(tree)
        && method.ContainingType.GetTypeMembers(DispatchEmitter.Calls).Length > 0;

    private static void AnalyzeOwnCall(SyntaxNodeAnalysisContext context, IMethodSymbol method, ExpressionSyntax value)
    {
        var (store, action) = (method.ContainingType, method.TypeArguments[0]);
        if (Dispatches(DispatchMode.Gossiped) || StoreSymbols.StateOf(store) is not { } state)
            return;
        var isSigned = Dispatches(DispatchMode.Signed);
        if (!isSigned && action is INamedTypeSymbol { IsAbstract: false } && HasReducerInSource(action, state, context))
            return;

        var advice = isSigned ? "its signer is asynchronous, so pass the action itself to DispatchAsync"
            : action is INamedTypeSymbol named && AdviceFor(named, state) is { } known ? known
            : "write 'Dispatch([action])' if its type is known only at run time";
        context.ReportDiagnostic(
            Diagnostic.Create(Descriptors.UnreducedDispatch, value.GetLocation(), store.Name, TypeNames.Short(action), advice));

        bool Dispatches(DispatchMode mode) => store.GetTypeMembers(DispatchEmitter.NameOf(mode)) is [var contract]
            && context.Compilation.HasImplicitConversion(store, contract.Construct(action));
    }

    private static ExpressionSyntax ResultOf(ExpressionSyntax argument) => argument switch
    {
        LambdaExpressionSyntax { ExpressionBody: { } result } => result,
        LambdaExpressionSyntax { Block.Statements: [.., ReturnStatementSyntax { Expression: { } result }] } => result,
        _ => argument,
    };

    private static string? AdviceFor(INamedTypeSymbol action, ITypeSymbol state)
    {
        if (TableTypes.IsEdit(action))
        {
            return TableTypes.RowOf(action) is { } row
                ? $"'{state.Name}' needs a table of '{row.Name}' that says who may edit it, such as [EditedBy(AccessRole.Writer)]"
                : null;
        }

        var write = $"write '[Reducer] public static {state.Name} On{action.Name}({state.Name} state, {action.Name} action)'";
        var isInSource = !action.DeclaringSyntaxReferences.IsEmpty;
        if (HookExtractor.IsLocal(action))
            return $"write a [Reducer] for it that takes a [LocalSlice] of '{state.Name}'";
        if (HookExtractor.IsAction(action))
            return isInSource ? write : $"give '{state.Name}' the slice that the action's library has for it, or {write}";

        var canBeAction = isInSource
            && action is { TypeKind: TypeKind.Class or TypeKind.Struct, IsAbstract: false, CanBeReferencedByName: true };
        return canBeAction && !StoreSymbols.IsPartOf(action, state) ? $"mark it with [GossipAction], and {write}" : null;
    }

    // Then the call has another fault, such as DispatchAsync of a local action.
    private static bool IsGeneratedFor(ITypeSymbol action, ITypeSymbol store)
    {
        var ofOverloads = store.GetMembers("Dispatch").Concat(store.GetMembers("DispatchAsync"))
            .OfType<IMethodSymbol>()
            .Select(static method => method.Parameters.FirstOrDefault()?.Type);
        var ofInterfaces = store.Interfaces.SelectMany(static contract => contract.TypeArguments);
        return ofOverloads.Concat(ofInterfaces).Contains(action, SymbolEqualityComparer.Default);
    }

    // The reducer has an error of its own, or the editor has not run the generator since it was written.
    private static bool HasReducerInSource(ITypeSymbol action, ITypeSymbol state, SyntaxNodeAnalysisContext context)
    {
        return Mentions.Any(action.Name, context.SemanticModel, IsInReducer, context.CancellationToken);

        bool IsInReducer(SyntaxNode name, SemanticModel model) =>
            name.FirstAncestorOrSelf<ParameterListSyntax>()?.Parent is MethodDeclarationSyntax declaration
            && model.GetDeclaredSymbol(declaration, context.CancellationToken) is { } method
            && Attributes.Find(method, Attributes.Reducer) is not null
            && method.Parameters.Any(parameter => SymbolEqualityComparer.Default.Equals(parameter.Type, action))
            && method.Parameters.Any(parameter => StoreSymbols.IsPartOf(parameter.Type, state));
    }
}
