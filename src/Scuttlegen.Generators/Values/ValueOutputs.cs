using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace Scuttlegen.Generators.Values;

/// <summary>The steps of the pipeline for the elements, keys and values of CRDTs.</summary>
internal static class ValueOutputs
{
    public static IncrementalValueProvider<ProjectValues> Register(IncrementalGeneratorInitializationContext context)
    {
        var values = context.CompilationProvider.Select(new ValueReader().Read).WithTrackingName(TrackingNames.Values);
        context.RegisterSourceOutput(values, static (output, project) =>
        {
            if (ValueEmitter.Emit(project) is { } source) output.AddSource(ValueEmitter.FileName, SourceText.From(source, Encoding.UTF8));

            // An analyzer would come too late: a build stops at the compiler's own error in such a declaration.
            foreach (var map in project.InvalidMaps) output.ReportDiagnostic(map.ToDiagnostic());
        });
        return values;
    }
}
