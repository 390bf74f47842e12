namespace Scuttlegen.Releases.Tests;

/// <summary>What one release left. Its folder holds only the files that were new; it shares the others with earlier releases.</summary>
internal sealed class Release(string version)
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "Released");

    /// <summary>All releases, by their versions.</summary>
    public static IEnumerable<string> Versions { get; } =
        [.. new DirectoryInfo(Folder).EnumerateDirectories().Select(static folder => folder.Name).OrderBy(Version.Parse)];

    /// <summary>The releases before one.</summary>
    public static IEnumerable<string> Before(string later) => Versions.Where(version => Version.Parse(version) < Version.Parse(later));

    /// <summary>The releases that have a file, of their own or shared.</summary>
    public static IEnumerable<string> Having(string file) => Versions.Where(version => File.Exists(new Release(version).PathOf(file)));

    /// <summary>The releases that have a file in their own folder.</summary>
    public static IEnumerable<string> Owning(string file) => Versions.Where(version => File.Exists(Path.Combine(Folder, version, file)));

    /// <summary>Each release with each of the names whose file is its own.</summary>
    public static TheoryData<string, string> With(IEnumerable<(string Name, string File)> files) =>
        new(from file in files
            from version in Owning(file.File)
            select (version, file.Name));

    public string PathOf(string file) => Before(version).Append(version)
        .Select(each => Path.Combine(Folder, each, file))
        .LastOrDefault(Path.Exists, Path.Combine(Folder, version, file));

    public IReadOnlyList<string> Read(string file) => File.ReadAllLines(PathOf(file));
}
