using System.Text.RegularExpressions;

namespace Scuttlegen.Blazor.Tasks;

/// <summary>Decides which of the library's components a project must not see, because its tags mean others with the same names.</summary>
/// <param name="files">The project's Razor files.</param>
/// <param name="code">The texts of its C# files.</param>
/// <param name="references">The paths of the referenced assemblies, the library among them.</param>
internal sealed class ComponentClashes(List<RazorFile> files, List<string> code, List<string> references)
{
    private const string Library = "Scuttlegen.Blazor", Session = "RoomSession";

    private readonly ComponentFinder _finder = new(files, code, references);

    /// <summary>A project that uses the library's component anywhere keeps it, and so compiles as before.</summary>
    public bool MustHide(string name)
    {
        var all = _finder.Find(name);
        if (all.Count < 2 || all.Find(static each => each.Namespace == Library) is not { } ours || IsNamedInFull(name)) return false;
        var rivals = all.FindAll(static each => each.Namespace != Library);
        List<bool> meansOurs =
        [
            .. from file in files
               where file.Sees(ours)
               from attributes in file.Tags(name)
               select rivals.Find(file.Sees) is not { } rival
                   || attributes.Any(attribute => ours.Accepts(attribute) && !rival.Accepts(attribute))
                   || (attributes.Length == 0 && HasSession(file)),
        ];
        return meansOurs.Count > 0 && !meansOurs.Contains(true);
    }

    private bool IsNamedInFull(string name) =>
        files.Select(static file => file.Text).Concat(code).Any(text => Regex.IsMatch(text, $@"\b{Library}\.{name}\b"));

    /// <summary>A tag without attributes can be the library's only inside its session, which provides the type argument.</summary>
    private bool HasSession(RazorFile file) =>
        file.Tags(Session).Any() && !_finder.Find(Session).Exists(each => each.Namespace != Library && file.Sees(each));
}
