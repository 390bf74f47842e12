using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace Scuttlegen.Generators;

/// <summary>
/// Adds the middleware that connects a store to Fluxor, if the project has both libraries. It is compiled with the project, so no package
/// of ours depends on a version of Fluxor.
/// </summary>
[Generator(LanguageNames.CSharp)]
public sealed class FluxorGenerator : IIncrementalGenerator
{
    /// <inheritdoc/>
    public void Initialize(IncrementalGeneratorInitializationContext context) => context.RegisterSourceOutput(
        context.CompilationProvider.Select(static (compilation, _) => HasBothLibraries(compilation)),
        static (output, hasBoth) =>
        {
            if (!hasBoth) return;
            using var source = new StreamReader(typeof(FluxorGenerator).Assembly.GetManifestResourceStream("FluxorBridge.cs")!);
            output.AddSource("Scuttlegen.FluxorBridge.g.cs", SourceText.From(source.ReadToEnd().Replace("\r", ""), Encoding.UTF8));
        });

    // Older versions of Fluxor give a middleware no dispatcher.
    private static bool HasBothLibraries(Compilation compilation) =>
        compilation.ReferencedAssemblyNames.Any(static assembly => assembly.Name == "Fluxor")
        && compilation.GetTypeByMetadataName("Fluxor.Middleware")?.GetMembers("InitializeAsync") is [IMethodSymbol { Parameters: [_, _] }]
        && compilation.GetTypeByMetadataName("Scuttlegen.Store`1") is not null;
}
