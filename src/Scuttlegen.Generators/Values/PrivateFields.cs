using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Values;

/// <summary>
/// Counts the fields of a type of another project, as its generated codec does at run time. A build has only the project's reference
/// assembly, so this reads the assembly itself.
/// </summary>
internal sealed class PrivateFields(Compilation compilation, AnalyzerOptions options)
{
    private const string Libraries = "ScuttlegenLibraries.txt";

    private readonly ConcurrentDictionary<string, IAssemblySymbol?> _assemblies = new(StringComparer.Ordinal);

    /// <summary>The reason and its way out, if the type has more fields than its codec writes.</summary>
    public string? FindLoss(ForeignType foreign)
    {
        var type = compilation.GetTypesByMetadataName(foreign.MetadataName)
            .FirstOrDefault(found => found.ContainingAssembly.Name == foreign.Assembly);
        if (type is null) return null;
        var fields = SourceView.HierarchyOf(type).SelectMany(FieldsOf).Where(static field => !field.IsExempt).ToList();
        if (fields.Count <= foreign.Members) return null;
        var hidden = fields.FindLast(static field => field.Symbol?.DeclaredAccessibility != Accessibility.Public) ?? fields.Last();
        return $"a generated codec would lose '{type.Name}.{hidden.DisplayName}', which is not public; make it a public property, "
            + $"mark it [NonSerialized] if it is computed, or {CodecAdvice.For(type)}";
    }

    private IEnumerable<StoredField> FieldsOf(INamedTypeSymbol part)
    {
        var built = part.DeclaringSyntaxReferences.IsEmpty ? _assemblies.GetOrAdd(part.ContainingAssembly.Name, Open) : null;
        var whole = built?.GetTypeByMetadataName(TypeNames.Metadata(part)) ?? part;
        return InstanceStorage.Of(whole).Fields.Where(field => SymbolEqualityComparer.Default.Equals(field.Owner, whole));
    }

    private IAssemblySymbol? Open(string assembly)
    {
        var path = options.AdditionalFiles.Where(static file => Path.GetFileName(file.Path) == Libraries)
            .SelectMany(static file => file.GetText()?.Lines.Select(static line => line.ToString()) ?? [])
            .FirstOrDefault(line => line.Replace('\\', '/').EndsWith($"/{assembly}.dll", StringComparison.OrdinalIgnoreCase));
        if (path is null) return null;
        try
        {
            var reference = MetadataReference.CreateFromFile(path);
            return compilation.RemoveAllSyntaxTrees().WithReferences(reference).GetAssemblyOrModuleSymbol(reference) as IAssemblySymbol;
        }
        catch (IOException)
        {
            // The project is not built yet. The check at run time remains.
            return null;
        }
    }
}
