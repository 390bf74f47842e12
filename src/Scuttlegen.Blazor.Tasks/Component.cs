using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;

namespace Scuttlegen.Blazor.Tasks;

/// <summary>A Blazor component, as far as it is known before the compiler runs.</summary>
/// <param name="Namespace">Its namespace.</param>
/// <param name="Name">Its name, without type parameters.</param>
/// <param name="Members">The names of its parameters and type parameters, among other words.</param>
internal sealed record Component(string Namespace, string Name, HashSet<string> Members)
{
    public static Component FromSource(string @namespace, string name, string source) =>
        new(@namespace, name, [.. Regex.Matches(source, @"\w+").Cast<Match>().Select(static word => word.Value)]);

    /// <summary>The components that a C# file declares under one of these names.</summary>
    public static IEnumerable<Component> FindInCSharp(string source, IEnumerable<string> names) =>
        from name in names
        where Regex.IsMatch(source, $@"\bclass\s+{name}\b") && Regex.IsMatch(source, @"\b(ComponentBase|BuildRenderTree)\b")
        select FromSource(Regex.Match(source, @"^\s*namespace\s+([\w.]+)", RegexOptions.Multiline).Groups[1].Value, name, source);

    /// <summary>The public components that an assembly has under one of these names.</summary>
    public static List<Component> FindInAssembly(string path, IReadOnlyCollection<string> names)
    {
        using var file = new PEReader(File.OpenRead(path));
        if (!file.HasMetadata) return [];
        var metadata = file.GetMetadataReader();
        return
        [
            .. from type in metadata.TypeDefinitions.Select(metadata.GetTypeDefinition)
               where (type.Attributes & TypeAttributes.VisibilityMask) == TypeAttributes.Public && names.Contains(NameOf(type, metadata))
               where type.GetMethods().Any(method => metadata.GetString(metadata.GetMethodDefinition(method).Name) == "BuildRenderTree")
               let properties = type.GetProperties().Select(property => metadata.GetPropertyDefinition(property).Name)
               let typeParameters = type.GetGenericParameters().Select(parameter => metadata.GetGenericParameter(parameter).Name)
               select new Component(
                   metadata.GetString(type.Namespace),
                   NameOf(type, metadata),
                   [.. properties.Concat(typeParameters).Select(metadata.GetString)]),
        ];
    }

    public static string NameOf(TypeDefinition type, MetadataReader metadata) => metadata.GetString(type.Name).Split('`')[0];
}
