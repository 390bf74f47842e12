using System.Text.RegularExpressions;

namespace Scuttlegen.Blazor.Tasks;

/// <summary>Decides which of the library's components a project must not see, because its tags mean others with the same names.</summary>
internal static class ComponentClashes
{
    /// <summary>A project that uses the library's component anywhere keeps it, and so compiles as before.</summary>
    /// <param name="library">The library's components that may be hidden.</param>
    /// <param name="others">The components of the project and of its other references.</param>
    /// <param name="files">The project's Razor files.</param>
    /// <param name="code">The texts of its C# files.</param>
    public static List<string> Find(List<Component> library, List<Component> others, List<RazorFile> files, List<string> code)
    {
        return [.. library.Where(ours => IsOnlyMistaken(ours) && !IsNamedInFull(ours)).Select(static ours => ours.Name)];

        bool IsOnlyMistaken(Component ours)
        {
            List<bool> meansOurs =
            [
                .. from file in files
                   where file.Sees(ours)
                   from attributes in file.Tags(ours.Name)
                   select MeansOurs(ours, file, attributes),
            ];
            return meansOurs.Count > 0 && !meansOurs.Contains(true);
        }

        bool IsNamedInFull(Component ours) =>
            files.Select(static file => file.Text).Concat(code).Any(text => Regex.IsMatch(text, $@"\b{ours.Namespace}\.{ours.Name}\b"));

        // A tag without attributes can be the library's only inside its RoomSession, which provides the type argument.
        bool MeansOurs(Component ours, RazorFile file, string[] attributes) => FindRival(ours.Name, file) is not { } rival
            || attributes.Any(attribute => ours.Members.Contains(attribute) && !rival.Members.Contains(attribute))
            || (attributes.Length == 0 && file.Tags("RoomSession").Any() && FindRival("RoomSession", file) is null);

        Component? FindRival(string name, RazorFile file) => others.Find(other => other.Name == name && file.Sees(other));
    }
}
