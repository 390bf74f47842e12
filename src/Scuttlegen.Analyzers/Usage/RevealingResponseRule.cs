using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>SCUT0052: an endpoint of ASP.NET Core returns a CRDT, and the project does not limit its JSON to the value.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class RevealingResponseRule : DiagnosticAnalyzer
{
    private const string Converter = "CrdtValueJsonConverter";
    private const string OfControllers = "AddJsonOptions";
    private const string OfMinimalApis = "ConfigureHttpJsonOptions";

    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.RevealingResponse,
        "Response reveals the bytes of a CRDT",
        "This response has the bytes of '{0}', which reveal removed elements and members with [JsonIgnore]; to write only values, add "
            + "'new Scuttlegen.Crdt.Json." + Converter + "()' to the converters in '{1}'",
        RuleDescriptor.Usage,
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true,
        description: "By default, the JSON of a CRDT has its whole state in Base64, so that it can be read back.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.RevealingResponse));

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = [Descriptor];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(static start =>
        {
            if (!Endpoints.MayBeIn(start.Compilation) || !CrdtTypes.AreIn(start.Compilation))
                return;

            var mentions = new Mentions(start.Compilation);
            start.RegisterOperationAction(found => Analyze(found, mentions), OperationKind.Invocation, OperationKind.Return);
        });
    }

    private static void Analyze(OperationAnalysisContext context, Mentions mentions)
    {
        foreach (var (value, type) in ResponsesOf(context.Operation, context.ContainingSymbol))
        {
            var revealed = HeldTypes.In(type, SerializedPartsOf).Where(CrdtTypes.IsInLibrary).FirstOrDefault(CrdtTypes.IsCrdt);
            if (revealed is null)
                continue;

            // Controllers and minimal APIs each have their own options.
            var isController = Endpoints.IsControllerAction(context.ContainingSymbol);
            var (setup, other) = isController ? (OfControllers, OfMinimalApis) : (OfMinimalApis, OfControllers);
            if (mentions.Has(Converter) && (mentions.Has(setup) || !mentions.Has(other)))
                continue;

            var name = revealed.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat);
            context.Report(Diagnostic.Create(Descriptor, value.Syntax.GetLocation(), name, setup));
        }
    }

    private static IEnumerable<(IOperation Value, ITypeSymbol Type)> ResponsesOf(IOperation operation, ISymbol member)
    {
        IEnumerable<IOperation> values = operation switch
        {
            IInvocationOperation call when TakesResponse(call.TargetMethod) => call.Arguments.Select(static argument => argument.Value),
            IReturnOperation { ReturnedValue: { } returned } when Endpoints.Contain(operation, member) => [returned],
            _ => [],
        };
        foreach (var value in values.Select(Unconverted))
        {
            // The returns of a lambda are found by themselves.
            var named = (value as IDelegateCreationOperation)?.Target as IMethodReferenceOperation;
            var type = named?.Method.ReturnType ?? value.Type;
            if (type is { TypeKind: not TypeKind.Delegate })
                yield return (value, type);
        }
    }

    private static bool TakesResponse(IMethodSymbol method) => IsOfAspNetCore(method.ContainingType) && method.ContainingType.Name switch
    {
        "Results" or "TypedResults" or "HttpResponseJsonExtensions" or "ControllerBase" => true,
        _ => Endpoints.AreMappedBy(method),
    };

    private static IOperation Unconverted(IOperation value) => value is IConversionOperation cast ? Unconverted(cast.Operand) : value;

    private static IEnumerable<ITypeSymbol> SerializedPartsOf(ITypeSymbol type) => type switch
    {
        IArrayTypeSymbol array => [array.ElementType],

        // A result is reported where it is made.
        _ when IsOfAspNetCore(type) => [],
        INamedTypeSymbol named when HeldTypes.HoldsOnlyItsArguments(named) && !named.IsAnonymousType => named.TypeArguments,
        _ => type.GetMembers().OfType<IPropertySymbol>().Where(IsSerialized).Select(static property => property.Type)
            .Concat(type.BaseType is { } parent ? [parent] : []),
    };

    private static bool IsSerialized(IPropertySymbol property) =>
        property is { IsStatic: false, IsIndexer: false, DeclaredAccessibility: Accessibility.Public }
        && !property.GetAttributes().Any(static data => data is { AttributeClass.Name: "JsonIgnoreAttribute", NamedArguments: [] });

    private static bool IsOfAspNetCore(ITypeSymbol type) =>
        type.ContainingAssembly?.Name.StartsWith("Microsoft.AspNetCore.", StringComparison.Ordinal) == true;
}
