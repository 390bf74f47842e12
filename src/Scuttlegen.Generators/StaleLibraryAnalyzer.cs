using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators;

/// <summary>
/// Reports references that hold generated code of another release: SCUT0056. Such code may call members that are gone, and leaves new
/// virtual members at their defaults.
/// </summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class StaleLibraryAnalyzer : DiagnosticAnalyzer
{
    private const string Runtime = "Scuttlegen.Runtime";

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = [Descriptors.StaleLibrary];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.EnableConcurrentExecution();
        context.RegisterCompilationAction(static end =>
        {
            if (FindRelease(end.Compilation.ReferencedAssemblyNames) is not { } own) return;
            foreach (var library in end.Compilation.SourceModule.ReferencedAssemblySymbols)
            {
                var used = FindRelease(library.Modules.SelectMany(static module => module.ReferencedAssemblies));
                if (used is null || used == own || !HasGeneratedCode(library.GlobalNamespace)) continue;
                end.ReportDiagnostic(Diagnostic.Create(Descriptors.StaleLibrary, Location.None, library.Name, used, own));
            }
        });
    }

    /// <summary>The major and minor version of the runtime among some references.</summary>
    private static string? FindRelease(IEnumerable<AssemblyIdentity> references) =>
        references.FirstOrDefault(static reference => reference.Name == Runtime)?.Version.ToString(2);

    private static bool HasGeneratedCode(ISymbol symbol) => symbol.GetAttributes().Any(IsGeneratorMark)
        || (symbol is INamespaceOrTypeSymbol container && container.GetMembers().Any(HasGeneratedCode));

    // The generated members of an action are private, so another project sees only its attribute.
    private static bool IsGeneratorMark(AttributeData attribute) => attribute
        is { AttributeClass.Name: Attributes.Action }
        or { AttributeClass.Name: "GeneratedCodeAttribute", ConstructorArguments: [{ Value: "Scuttlegen.Generators" }, _] };
}
