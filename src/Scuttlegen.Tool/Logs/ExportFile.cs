using System.Text;

namespace Scuttlegen.Tool.Logs;

/// <summary>
/// The file that an export writes. An export replaces only an earlier export. So a mistake in the command line destroys no log and no key,
/// by whatever path or link it names them.
/// </summary>
internal sealed class ExportFile
{
    private readonly string _path;
    private readonly bool _isWrittenInPlace;

    private ExportFile(string path, bool isWrittenInPlace) => (_path, _isWrittenInPlace) = (path, isWrittenInPlace);

    /// <summary>Checks a path. Call this before a log is opened: closing a file releases the locks that SQLite has on it.</summary>
    /// <exception cref="UsageException">The path is that of a folder or of another kind of file, or its folder is missing.</exception>
    public static ExportFile Choose(string path)
    {
        if (Directory.Exists(path)) throw new UsageException($"'{path}' is a folder. Name a file with --output.");
        var named = new FileInfo(path);
        if (!named.Directory!.Exists) throw new UsageException($"There is no folder '{named.Directory}' for the file of --output.");
        var file = named.LinkTarget is null ? named : (FileInfo)named.ResolveLinkTarget(returnFinalTarget: true)!;

        // Pipes and devices have no length, and must not be replaced by a file. A link to a pipe of the shell seems to lead nowhere.
        if (!file.Exists || file.Length == 0) return new ExportFile(path, isWrittenInPlace: file.Exists || file != named);
        return IsExport(file)
            ? new ExportFile(file.FullName, isWrittenInPlace: false)
            : throw new UsageException($"The file '{path}' is not an earlier export, so it is not replaced. Choose another name.");
    }

    /// <summary>Writes all lines.</summary>
    /// <returns>Their number.</returns>
    public long Write(IEnumerable<string> lines)
    {
        if (_isWrittenInPlace) return Write(_path, FileMode.OpenOrCreate, lines);

        // The file gets its name when it is complete. So if the export fails, an earlier one stays.
        var unfinished = $"{_path}.{Guid.NewGuid():n}";
        try
        {
            var count = Write(unfinished, FileMode.CreateNew, lines);
            File.Move(unfinished, _path, overwrite: true);
            return count;
        }
        finally
        {
            File.Delete(unfinished);
        }
    }

    private static bool IsExport(FileInfo file)
    {
        const string Start = "{\"stamp\":";
        using var reader = file.OpenText();
        var first = new char[Start.Length];
        reader.ReadBlock(first);
        return first.AsSpan().SequenceEqual(Start);
    }

    private static long Write(string path, FileMode mode, IEnumerable<string> lines)
    {
        using var file = PrivateFiles.Open(path, mode, FileAccess.Write, FileShare.ReadWrite);
        using var writer = new StreamWriter(file, new UTF8Encoding(false), bufferSize: 64 * 1024) { NewLine = "\n" };
        var count = 0L;
        foreach (var line in lines)
        {
            writer.WriteLine(line);
            count++;
        }

        return count;
    }
}
