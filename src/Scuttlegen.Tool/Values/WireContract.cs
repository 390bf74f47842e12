using Scuttlegen.Generators.Contract;
using Scuttlegen.Inspector;

namespace Scuttlegen.Tool.Values;

/// <summary>The layouts of actions in wire contract files (<c>WireContract.Shipped.txt</c>), which give the members names.</summary>
internal sealed class WireContract
{
    private const string Header = ContractEntry.HeaderStart;
    private const string Shipped = "WireContract.Shipped.txt";

    private readonly Dictionary<string, Layout> _kinds = new(StringComparer.Ordinal);

    /// <summary>Without a file, nothing has a name.</summary>
    public static WireContract Empty { get; } = new();

    /// <summary>Reads some files. If several of them have the same kind, the last one counts.</summary>
    /// <exception cref="UsageException">A file cannot be read. The message names the line.</exception>
    public static WireContract Read(IEnumerable<string> paths)
    {
        var contract = new WireContract();
        foreach (var path in paths)
        {
            var hasHeader = false;
            foreach (var (number, line) in TextFile.ReadLines(path, "The wire contract"))
            {
                var entry = new ContractEntry(line);
                if (entry.IsCommentOrEmpty) hasHeader |= entry.IsHeader;
                else if (hasHeader) contract.Add(entry, path, number);
                else throw new UsageException($"'{path}' is no wire contract: it does not begin with '{Header}…'. Name {Shipped}.");
            }
        }

        return contract;
    }

    /// <summary>The layout of a kind; <see langword="null"/> if no file has it.</summary>
    public Layout? Find(string kind) => _kinds.GetValueOrDefault(kind);

    private void Add(ContractEntry entry, string path, int number)
    {
        // Logs hold updates of removed kinds for ever. Other lines that begin with a star, such as those of draws and states, name no kind.
        if (entry.Text.Replace(ContractEntry.Removed, "", StringComparison.Ordinal).StartsWith('*')) return;
        if (entry is not { Name: { } kind, TypeEnd: >= 0 } || Layout.Parse(entry.Text, entry.TypeEnd + 1) is not { } read)
            throw new UsageException(
                $"'{path}', line {number}: this is no kind with its members: \"kind\" Namespace.Type [Member:type, …].");
        _kinds[kind] = read;
    }
}
