using System.Text.RegularExpressions;

namespace Scuttlegen.Blazor.Tasks;

/// <summary>A Razor file with its tags, and the namespaces in which Razor looks them up.</summary>
internal sealed class RazorFile
{
    private const string ImportsName = "_Imports";
    private const string Attributes = """(\s+(?<name>[@\w:-]+)(\s*=\s*("[^"]*"|'[^']*'|[^\s>]+))?)*""";

    private readonly string[] _folders;
    private readonly HashSet<string> _usings = [];

    /// <param name="path">The path within the project.</param>
    /// <param name="text">The content.</param>
    private RazorFile(string path, string text)
    {
        var parts = path.Split('/', '\\');
        _folders = [.. parts.Take(parts.Length - 1)];
        Name = Path.GetFileNameWithoutExtension(parts[parts.Length - 1]);
        Text = Regex.Replace(text, @"@\*.*?\*@|<!--.*?-->", "", RegexOptions.Singleline);
    }

    public string Name { get; }

    /// <summary>The content without comments.</summary>
    public string Text { get; }

    public string Namespace { get; private set; } = "";

    /// <summary>Reads the files of a project, and applies the directives of its <c>_Imports.razor</c> files to them.</summary>
    public static List<RazorFile> Read(IEnumerable<(string Path, string Text)> sources, string rootNamespace)
    {
        List<RazorFile> files = [.. sources.Select(static source => new RazorFile(source.Path, source.Text))];
        var imports = files.Where(static file => file.Name == ImportsName).OrderBy(static file => file._folders.Length).ToList();
        foreach (var file in files)
        {
            var (outer, depth) = (rootNamespace, 0);
            foreach (var source in imports.Where(file.IsBelow).Append(file))
            {
                file._usings.UnionWith(source.Directives("using"));
                if (source.Directives("namespace").FirstOrDefault() is { } declared) (outer, depth) = (declared, source._folders.Length);
            }

            file.Namespace = string.Join(".", file._folders.Skip(depth).Prepend(outer).Select(ToIdentifier));
        }

        return files;
    }

    public bool Sees(Component component) =>
        _usings.Contains(component.Namespace)
        || component.Namespace.Length == 0
        || $"{Namespace}.".StartsWith($"{component.Namespace}.", StringComparison.Ordinal);

    /// <summary>For each tag with this name and no namespace, the names of its attributes. A type argument is no tag.</summary>
    public IEnumerable<string[]> Tags(string name) =>
        from Match tag in Regex.Matches(Text, $@"<{name}(?=[\s/]|(?<!\w<{name})>){Attributes}")
        select tag.Groups["name"].Captures.Cast<Capture>().Select(static attribute => attribute.Value).ToArray();

    public IEnumerable<string> Directives(string keyword) =>
        from Match directive in Regex.Matches(Text, $@"^\s*@{keyword}\s+(?:global::)?([\w.]+)", RegexOptions.Multiline)
        select directive.Groups[1].Value;

    private static string ToIdentifier(string name) => Regex.Replace(name, @"[^\w.]|(?<=^|\.)(?=\d)", "_");

    private bool IsBelow(RazorFile imports) => _folders.Take(imports._folders.Length).SequenceEqual(imports._folders);
}
