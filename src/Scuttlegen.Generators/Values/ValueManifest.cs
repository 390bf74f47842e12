using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Values;

/// <summary>A codec that a referenced assembly generates or provides.</summary>
/// <param name="AnyType">A type by which generated code finds the assembly's module.</param>
/// <param name="Text">The signature of its generated codec, or the word for a provided one.</param>
internal sealed record ManifestEntry(string Assembly, string AnyType, string Text)
{
    public bool IsGenerated => Text is not (ValueManifest.ProvidedItself or ValueManifest.ProvidedCodec);
}

/// <summary>
/// The attributes by which an assembly tells other projects which codecs it generates and provides. Built libraries have them, so their
/// form must not change.
/// </summary>
internal static class ValueManifest
{
    public const string ProvidedItself = "provided itself";
    public const string ProvidedCodec = "provided codec";

    private const string Prefix = "Scuttlegen.CrdtValue ";

    private static readonly ConditionalWeakTable<Compilation, ILookup<string, ManifestEntry>> Known = new();

    public static string TextOf(ValueRole provided) => provided == ValueRole.ProvidedItself ? ProvidedItself : ProvidedCodec;

    public static string Print(string key, string text) =>
        $"[assembly: global::System.Reflection.AssemblyMetadata({TableEmitter.Literal(Prefix + key)}, {TableEmitter.Literal(text)})]";

    /// <summary>The entries of referenced assemblies for a result of <see cref="RuntimeTypes"/>.</summary>
    public static IEnumerable<ManifestEntry> Of(ITypeSymbol type, Compilation compilation)
    {
        // A type of this project can only share its name with one of theirs.
        var isOwn = RuntimeTypes.PartsOf(type).Any(new SourceView(compilation.Assembly).IsOwn);
        return isOwn ? [] : Known.GetValue(compilation, ReadReferences)[RuntimeTypes.KeyOf(type)];
    }

    public static IEnumerable<(string Key, string Text)> Read(IAssemblySymbol assembly)
    {
        foreach (var attribute in assembly.GetAttributes())
        {
            if (attribute.AttributeClass?.Name != "AssemblyMetadataAttribute") continue;
            if (attribute.ConstructorArguments is not [{ Value: string key }, { Value: string text }]) continue;
            if (key.StartsWith(Prefix, StringComparison.Ordinal)) yield return (key.Substring(Prefix.Length), text);
        }
    }

    private static ILookup<string, ManifestEntry> ReadReferences(Compilation compilation) => (
        from assembly in LibraryCrdts.UsersIn(compilation).OrderBy(static assembly => assembly.Name, StringComparer.Ordinal)
        let entries = Read(assembly).ToList()
        where entries.Count > 0
        from type in TypesIn(assembly.GlobalNamespace).Where(type => CanBeNamed(type, compilation)).Take(1)
        from entry in entries
        select (entry.Key, Entry: new ManifestEntry(assembly.Name, NameOf(type), entry.Text)))
        .ToLookup(static found => found.Key, static found => found.Entry, StringComparer.Ordinal);

    private static string NameOf(INamedTypeSymbol type) =>
        TypeNames.InSignature(type.Arity > 0 ? type.ConstructUnboundGenericType() : type);

    private static bool CanBeNamed(INamedTypeSymbol type, Compilation compilation) => type.CanBeReferencedByName
        && new ValueLimits(compilation).FindUnnamed(type) is null
        && compilation.GetTypesByMetadataName(TypeNames.Metadata(type)).Length == 1;

    private static IEnumerable<INamedTypeSymbol> TypesIn(INamespaceSymbol space) => space.GetMembers()
        .OrderBy(static member => member.MetadataName, StringComparer.Ordinal)
        .SelectMany(static member => member is INamespaceSymbol inner ? TypesIn(inner) : [(INamedTypeSymbol)member]);
}
