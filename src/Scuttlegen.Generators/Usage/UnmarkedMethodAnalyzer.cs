using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Usage;

/// <summary>SCUT0049: an unused method in a store or beside reducers has the signature of a reducer or a guard.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class UnmarkedMethodAnalyzer : DiagnosticAnalyzer
{
    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = [Descriptors.UnmarkedMethod];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterSyntaxNodeAction(Analyze, SyntaxKind.MethodDeclaration);
    }

    private static void Analyze(SyntaxNodeAnalysisContext context)
    {
        var declaration = (MethodDeclarationSyntax)context.Node;
        if (declaration.ParameterList.Parameters.Count is not (2 or 3) || !declaration.Modifiers.Any(SyntaxKind.StaticKeyword))
            return;
        if (context.ContainingSymbol is not IMethodSymbol method || method.GetAttributes().Any(static data => HasRole(data)))
            return;
        if (MissingAttributeOf(method) is not { } attribute || !IsBesideReducers(method) || IsUsed(method, context))
            return;

        context.ReportDiagnostic(Diagnostic.Create(
            Descriptors.UnmarkedMethod, declaration.Identifier.GetLocation(), method.Name, method.Parameters[1].Type.Name, attribute));
    }

    // An attribute of another library, such as Fluxor's, may also be the reason why the method is called.
    private static bool HasRole(AttributeData data) => data.AttributeClass is not { } type
        || type.Name is Attributes.Reducer or Attributes.Guard or "ObsoleteAttribute"
        || !TypeNames.Assembly(type).IsPlatform;

    private static string? MissingAttributeOf(IMethodSymbol method)
    {
        if (method is not { Arity: 0, Parameters: [{ Type: var state }, { Type: var action }, ..] })
            return null;
        if (!HookExtractor.IsAction(action) || HookExtractor.IsAction(state))
            return null;
        if (method.Parameters is [_, _, var third] && !third.Type.Is(Attributes.Namespace, "ReplayContext"))
            return null;
        if (SymbolEqualityComparer.Default.Equals(method.ReturnType, state))
            return ReducersBeside(method).Any(reducer => TakeTheSame(reducer, method)) ? null : "Reducer";

        var isVerdict = method.ReturnType.SpecialType == SpecialType.System_Boolean || GuardExtractor.IsReason(method.ReturnType);
        return isVerdict ? "Guard" : null;
    }

    private static bool TakeTheSame(IMethodSymbol reducer, IMethodSymbol method) => reducer.Parameters is [var state, var action, ..]
        && SymbolEqualityComparer.Default.Equals(state.Type, method.Parameters[0].Type)
        && SymbolEqualityComparer.Default.Equals(action.Type, method.Parameters[1].Type);

    private static IEnumerable<IMethodSymbol> ReducersBeside(IMethodSymbol method) => method.ContainingType.GetMembers()
        .OfType<IMethodSymbol>()
        .Where(static other => Attributes.Find(other, Attributes.Reducer) is not null);

    private static bool IsBesideReducers(IMethodSymbol method) => StoreSymbols.StateOf(method.ContainingType) is not null
        || ReducersBeside(method).Any()
        || method.ContainingType.GetMembers().Any(static other => Attributes.Find(other, Attributes.Guard) is not null);

    private static bool IsUsed(IMethodSymbol method, SyntaxNodeAnalysisContext context)
    {
        return Mentions.Any(method.Name, context.SemanticModel, MeansMethod, context.CancellationToken);

        bool MeansMethod(SyntaxNode name, SemanticModel model)
        {
            var found = model.GetSymbolInfo(name, context.CancellationToken);
            return found.CandidateSymbols.Append(found.Symbol)
                .OfType<IMethodSymbol>()
                .Any(used => SymbolEqualityComparer.Default.Equals((used.ReducedFrom ?? used).OriginalDefinition, method));
        }
    }
}
