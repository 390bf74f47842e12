using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>SCUT0051: an action has a validation attribute, which stores check only on rows.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class ActionValidationRule : DiagnosticAnalyzer
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.ActionValidation,
        "Validation attribute on an action is not checked",
        "The store does not check [{0}] on the action '{1}'; replace it by a [Guard], which holds on all peers, or {2}",
        RuleDescriptor.Usage,
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true,
        description: "Stores enforce validation attributes on rows, but not on actions.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.ActionValidation));

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = [Descriptor];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(static start =>
        {
            var mentions = new Mentions(start.Compilation);
            start.RegisterSymbolAction(symbol => AnalyzeAction(symbol, mentions), SymbolKind.NamedType);
            if (Endpoints.MayBeIn(start.Compilation))
                start.RegisterOperationAction(creation => AnalyzeCreation(creation, mentions), OperationKind.ObjectCreation);
        });
    }

    private static void AnalyzeAction(SymbolAnalysisContext context, Mentions mentions)
    {
        var action = (INamedTypeSymbol)context.Symbol;
        foreach (var attribute in ValidationsOf(action).Where(_ => !IsValidatedAsRequest(action, mentions)))
        {
            var location = attribute.ApplicationSyntaxReference!.GetSyntax(context.CancellationToken).GetLocation();
            var silence = Endpoints.MayBeIn(context.Compilation) ? "" : ", and suppress this warning";
            context.Report(Finding(location, attribute, action, $"call 'services.AddValidation()' to check only HTTP requests{silence}"));
        }
    }

    // ASP.NET Core validates only the parameters of an endpoint.
    private static void AnalyzeCreation(OperationAnalysisContext context, Mentions mentions)
    {
        if (context.Operation.Type is not INamedTypeSymbol action || ValidationsOf(action).FirstOrDefault() is not { } attribute)
            return;
        if (Endpoints.Contain(context.Operation, context.ContainingSymbol) && IsValidatedAsRequest(action, mentions))
            context.Report(Finding(context.Operation.Syntax.GetLocation(), attribute, action, "bind the action from the request"));
    }

    private static bool IsValidatedAsRequest(INamedTypeSymbol action, Mentions mentions) =>
        mentions.Has("AddValidation") || mentions.HasTogether("ApiController", action.Name);

    private static Diagnostic Finding(Location location, AttributeData attribute, INamedTypeSymbol action, string advice) =>
        Diagnostic.Create(Descriptor, location, attribute.AttributeClass!.Name.Replace(nameof(Attribute), ""), action.Name, advice);

    private static IEnumerable<AttributeData> ValidationsOf(INamedTypeSymbol action) => !Attributes.Has(action, Attributes.Action)
        ? []
        : action.GetMembers().Concat(action.InstanceConstructors.SelectMany(static constructor => constructor.Parameters))
            .SelectMany(static member => member.GetAttributes())
            .Where(static attribute => IsValidation(attribute.AttributeClass));

    // DataType only says how to show a value.
    private static bool IsValidation(INamedTypeSymbol? type) => type is { Name: not "DataTypeAttribute" }
        && type.WithBases().Any(static part => part.Is("System.ComponentModel.DataAnnotations", "ValidationAttribute"));
}
