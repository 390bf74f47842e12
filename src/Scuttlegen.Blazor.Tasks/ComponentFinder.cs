using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;

namespace Scuttlegen.Blazor.Tasks;

/// <summary>Finds the components with a name in a project and its references.</summary>
/// <param name="files">The project's Razor files.</param>
/// <param name="code">The texts of its C# files.</param>
/// <param name="references">The paths of the referenced assemblies.</param>
internal sealed class ComponentFinder(List<RazorFile> files, List<string> code, List<string> references)
{
    private const string Root = "ComponentBase";

    // The type parameters, a primary constructor, and the base type.
    private const string AfterClassName = @"\s*(<(\s*(?<parameter>\w+)\b\s*,?)+>)?\s*(\([^)]*\))?\s*:\s*(?<base>[\w.:]+)";

    private readonly ILookup<string, Component> _compiled = references.SelectMany(ReadAssembly).ToLookup(static type => type.Name);

    /// <summary>The classes with this name that derive from a component. Each also has the properties of its base types.</summary>
    public List<Component> Find(string name) => Find(name, derived: []);

    public static string NameOf(StringHandle name, MetadataReader metadata) => metadata.GetString(name).Split('`')[0];

    private List<Component> Find(string name, string[] derived) =>
    [
        .. from type in InRazor(name).Concat(InCSharp(name)).Concat(_compiled[name])
           let fullName = $"{type.Namespace}.{name}"
           where !derived.Contains(fullName)
           let isRoot = type.BaseName is Root or "IComponent"
           let bases = isRoot ? [] : Find(type.BaseName, [.. derived, fullName])
           where isRoot || bases.Count > 0
           select type with { Properties = [.. type.Properties, .. bases.SelectMany(static each => each.Properties)] },
    ];

    private IEnumerable<Component> InRazor(string name) =>
        from file in files
        where file.Name == name
        let codeBehind = code.Where(text => Regex.IsMatch(text, $@"\bpartial\s+class\s+{name}\b"))
        select new Component(
            file.Namespace,
            name,
            (file.Directives("inherits").FirstOrDefault() ?? Root).Split('.').Last(),
            [.. file.Directives("typeparam")],
            PropertiesIn(file.Text + string.Concat(codeBehind)));

    private IEnumerable<Component> InCSharp(string name) =>
        from text in code
        from Match type in Regex.Matches(text, $@"\bclass\s+{name}{AfterClassName}")
        select new Component(
            Regex.Match(text, @"^\s*namespace\s+([\w.]+)", RegexOptions.Multiline).Groups[1].Value,
            name,
            type.Groups["base"].Value.Split('.', ':').Last(),
            [.. type.Groups["parameter"].Captures.Cast<Capture>().Select(static parameter => parameter.Value)],
            PropertiesIn(text));

    private static string[] PropertiesIn(string source) =>
        [.. from Match property in Regex.Matches(source, @"\b(\w+)\s*\{\s*[gs]et\b") select property.Groups[1].Value];

    /// <summary>The public classes of an assembly that uses Blazor.</summary>
    private static List<Component> ReadAssembly(string path)
    {
        const string Blazor = "Microsoft.AspNetCore.Components";
        using var file = new PEReader(File.OpenRead(path));
        if (!file.HasMetadata) return [];
        var metadata = file.GetMetadataReader();
        var used = metadata.AssemblyReferences.Select(reference => metadata.GetString(metadata.GetAssemblyReference(reference).Name));
        if (Path.GetFileNameWithoutExtension(path) != Blazor && !used.Contains(Blazor)) return [];
        return
        [
            .. from type in metadata.TypeDefinitions.Select(metadata.GetTypeDefinition)
               where (type.Attributes & TypeAttributes.VisibilityMask) == TypeAttributes.Public
               select new Component(
                   metadata.GetString(type.Namespace),
                   NameOf(type.Name, metadata),
                   NameOf(type.BaseType, metadata),
                   [.. type.GetGenericParameters().Select(parameter => metadata.GetString(metadata.GetGenericParameter(parameter).Name))],
                   [.. type.GetProperties().Select(property => metadata.GetString(metadata.GetPropertyDefinition(property).Name))]),
        ];
    }

    private static string NameOf(EntityHandle type, MetadataReader metadata)
    {
        if (type.IsNil) return "";
        if (type.Kind == HandleKind.TypeDefinition) return NameOf(metadata.GetTypeDefinition((TypeDefinitionHandle)type).Name, metadata);
        if (type.Kind == HandleKind.TypeReference) return NameOf(metadata.GetTypeReference((TypeReferenceHandle)type).Name, metadata);

        // The signature of a generic instance has two codes, and then the generic type (ECMA-335, II.23.2.14).
        var signature = metadata.GetBlobReader(metadata.GetTypeSpecification((TypeSpecificationHandle)type).Signature);
        signature.Offset = 2;
        return NameOf(signature.ReadTypeHandle(), metadata);
    }
}
