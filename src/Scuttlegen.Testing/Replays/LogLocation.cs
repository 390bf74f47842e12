namespace Scuttlegen.Testing;

/// <summary>Where the log of a replay test and its recording are.</summary>
/// <param name="File">The full path of the log.</param>
/// <param name="Name">The store's name in a file that several stores share.</param>
internal sealed record LogLocation(string File, string? Name)
{
    public string Recording => Name is null ? $"{File}.replay.json" : $"{File}.{Uri.EscapeDataString(Name)}.replay.json";

    /// <summary>Looks among the sources first, because a recording in the build's output would never be committed.</summary>
    public static LogLocation Find(string log, string? name, string testFile)
    {
        var source = Path.GetDirectoryName(testFile);
        var output = AppContext.BaseDirectory;
        string?[] folders = [source, ProjectAround(source), ProjectAround(output), Environment.CurrentDirectory, output];
        var paths = folders.Where(Directory.Exists).Select(folder => Path.GetFullPath(Path.Combine(folder!, log))).Distinct().ToList();
        var found = paths.Find(System.IO.File.Exists) ?? throw new FileNotFoundException(
            $"There is no log at '{string.Join("' or '", paths)}'. Copy a SQLite log of your application there. "
            + "If it is missing only on this machine, check whether .gitignore excludes it.",
            log);
        return new LogLocation(found, name);
    }

    private static string? ProjectAround(string? folder)
    {
        if (!Directory.Exists(folder)) return null;
        var projects = Directory.EnumerateFiles(folder, "*.csproj", new EnumerationOptions { IgnoreInaccessible = true });
        return projects.Any() ? folder : ProjectAround(Path.GetDirectoryName(folder));
    }
}
