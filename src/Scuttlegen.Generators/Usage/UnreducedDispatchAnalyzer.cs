using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Rules;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Usage;

/// <summary>SCUT0047: says why a call of <c>Dispatch</c> does not compile. Razor components are checked too.</summary>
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
        if (model.GetSymbolInfo(call, cancellation) is { Symbol: not null } or { CandidateReason: CandidateReason.LateBound })
            return;

        var store = StoreSymbols.ReceiverOf(call, model, cancellation);
        if (store is null || StoreSymbols.StateOf(store) is not { } state)
            return;

        var value = ResultOf(argument.Expression);
        if (model.GetTypeInfo(value, cancellation).Type is not INamedTypeSymbol action || AdviceFor(action, state) is not { } advice)
            return;
        if (IsGeneratedFor(action, store) || HasReducerInSource(action, state, context))
            return;

        context.ReportDiagnostic(
            Diagnostic.Create(Descriptors.UnreducedDispatch, value.GetLocation(), store.Name, TypeNames.Short(action), advice));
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
