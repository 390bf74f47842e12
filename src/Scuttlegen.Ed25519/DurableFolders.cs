namespace Scuttlegen.Ed25519;

/// <summary>
/// A folder that is created with those above it, for its owner alone, and can be forced to the disk together with their names.
/// </summary>
internal sealed class DurableFolders
{
    // The folder, and above it every other one in which a name is new.
    private readonly List<string> _changed = [];

    private DurableFolders(string folder)
    {
        _changed.Add(folder);
        while (!Directory.Exists(_changed[^1]) && Path.GetDirectoryName(_changed[^1]) is { } parent) _changed.Add(parent);
    }

    public static DurableFolders Create(string folder)
    {
        var folders = new DurableFolders(folder);
        PrivateFiles.CreateFolder(folder);
        return folders;
    }

    /// <summary>Makes new names survive a loss of power.</summary>
    public void Flush()
    {
        foreach (var folder in _changed) FolderNames.Flush(folder);
    }
}
