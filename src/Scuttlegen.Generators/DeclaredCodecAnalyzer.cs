using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators;

/// <summary>
/// Reports codecs that are declared with <c>[assembly: GossipCodec&lt;T, TCodec&gt;]</c> and never used: SCUT3020. That a codec fits its
/// type, the compiler checks.
/// </summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class DeclaredCodecAnalyzer : DiagnosticAnalyzer
{
    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = [Descriptors.UnusableCodec];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.EnableConcurrentExecution();
        context.RegisterCompilationAction(static end =>
        {
            var known = new HashSet<ITypeSymbol>(SymbolEqualityComparer.Default);
            foreach (var (type, codec, attribute) in DeclaredCodecs.Of(end.Compilation.Assembly))
            {
                if (FindFault(type, codec, isFirst: known.Add(type)) is not { } fault) continue;
                end.ReportDiagnostic(Diagnostic.Create(
                    Descriptors.UnusableCodec, Attributes.LocationOf(attribute),
                    TypeNames.Short(codec), TypeNames.Short(type), fault.Reason, fault.WayOut));
            }
        });
    }

    private static Fault? FindFault(ITypeSymbol type, INamedTypeSymbol codec, bool isFirst)
    {
        if (!isFirst) return new Fault("another codec is declared for it before", "remove one of the two");
        if (codec.IsFileLocal)
            return new Fault("the codec is local to its file, and generated code stands in others", $"remove 'file' from '{codec.Name}'");
        if (type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable)
            return new Fault("null has a form already", $"declare the codec for '{TypeNames.Short(nullable.TypeArguments[0])}'");
        if (codec.OriginalDefinition.Is("Scuttlegen.Wire", "TypeConverterCodec`1") && !CodecAdvice.HasTypeConverter(type))
            return new Fault("the type has no [TypeConverter]", "write a codec that implements Scuttlegen.Wire.ICborCodecFor<T>");
        return LayoutExtractor.HasFixedForm(type)
            ? new Fault("it has a wire form of its own", "hold the value in a type of your own, and declare the codec for that")
            : null;
    }
}
