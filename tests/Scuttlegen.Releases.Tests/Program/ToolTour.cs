using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace ReleaseProgram;

/// <summary>
/// Uses the tool on copies of a release's files, and notes what scripts rely on: commands, options, exit codes, and the members of JSON
/// with their types. Each fact is a line. Later releases may add facts, and may change all wording.
/// </summary>
public sealed partial class ToolTour : IDisposable
{
    public const string FileName = "tool.txt";

    /// <summary>What <see cref="ExportCommand"/> prints.</summary>
    public const string ExportFileName = "export.jsonl";

    public const string ExportCommand = "log export @groups.sqlite --contract @WireContract.Shipped.txt";

    // A word with an @ names a file of the tour.
    private static readonly string[] Commands =
    [
        "keys create @new.key --json",
        "keys show @author.key --json",
        "genesis create --key @author.key --name Board --role writer --output @new-invitation.txt --json",
        "genesis show @invitation.txt --json",
        "genesis invite @invitation.txt --store workshop --room kitchen --json",
        "log show @groups.sqlite --contract @WireContract.Shipped.txt --json",
        "log show @versions.sqlite --limit 2 --json",
        "log show @cut-encrypted.sqlite --json",
        "log show @cut-encrypted.sqlite --room-key @room.key --contract @WireContract.Shipped.txt --kind job.added --json",
        "log tail @groups.sqlite -n 1 --json",
        "log stats @cut.sqlite --json",
        "log stats @cut-encrypted.sqlite --json",
        "log verify @cut-handed-over.sqlite --json",
        "log verify @forked.sqlite --json",
        "log diff @groups.sqlite @versions.sqlite --json",
        "log diff @groups.sqlite @versions.sqlite --updates --json",
        "log diff @forked.sqlite @witness.sqlite --json",
        "log export @cut-forgotten.sqlite --output @cut.jsonl --json",
        "log import @imported.db --input @export.jsonl --contract @WireContract.Shipped.txt --store workshop --key @author.key --json",
        "log verify @damaged.sqlite --json",
        "log recover @damaged.sqlite --json",
        "log recover @plain.sqlite --json",
        "log show @groups.sqlite --no-such-option",
        "log show @missing.sqlite",
        "log show @invitation.txt",
    ];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-tour-");
    private readonly SortedSet<string> _facts = new(StringComparer.Ordinal);
    private readonly RunTool _run;

    /// <param name="release">The folder with the files of a release.</param>
    /// <param name="run">The tool.</param>
    public ToolTour(string release, RunTool run)
    {
        _run = run;
        foreach (var file in Directory.GetFiles(release)) File.Copy(file, PathOf(Path.GetFileName(file)));
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(PathOf("author.key"), UnixFileMode.UserRead | UnixFileMode.UserWrite);
        File.WriteAllText(PathOf("invitation.txt"), WorkshopRoom.CommonGenesis.ToString());
        File.WriteAllText(PathOf("room.key"), Convert.ToHexString(Identities.SeedOf(101)));
        var log = File.ReadAllBytes(PathOf("signed.sqlite"));
        log[log.AsSpan().LastIndexOf("Ann's card"u8)] ^= 1;
        File.WriteAllBytes(PathOf("damaged.sqlite"), log);
    }

    public string PathOf(string file) => Path.Combine(_folder.FullName, file);

    /// <param name="nats">A NATS server with JetStream.</param>
    public async Task<IReadOnlyList<string>> TakeAsync(string nats)
    {
        await ReadHelpAsync("");
        foreach (var command in Commands)
        {
            var (code, output) = await RunAsync(command);
            Note(command, $"exit code {code}");
            NoteJson(command, output);
        }

        await InterruptAsync();
        await ServeTour.TakeAsync(this, nats);
        return [.. _facts];
    }

    public async Task<(int Code, string Output)> RunAsync(string command, CancellationToken stop = default)
    {
        var output = new StringBuilder();
        var code = await RunAsync(command, text => output.Append(text), stop);
        return (code, output.ToString());
    }

    public void Dispose() => _folder.Delete(recursive: true);

    internal Task<int> RunAsync(string command, Action<string> print, CancellationToken stop) => _run(
        [.. command.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(word => word[0] == '@' ? PathOf(word[1..]) : word)],
        print,
        stop);

    internal void Note(string subject, string fact) => _facts.Add($"{subject}: {fact}");

    internal void NoteJson(string subject, string lines)
    {
        foreach (var line in lines.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            NoteMembers(subject, "$", JsonSerializer.Deserialize<JsonElement>(line));
    }

    [GeneratedRegex(@"^ {4,8}(?:(?<short>-\w), )?(?<long>--[\w-]+)(?<value> <)?", RegexOptions.Multiline)]
    private static partial Regex Option();

    [GeneratedRegex(@"^ {4}(?!scuttlegen)(?<name>[a-z][a-z-]*) ", RegexOptions.Multiline)]
    private static partial Regex Subcommand();

    [GeneratedRegex("\u001b\\[[0-9;]*m")]
    private static partial Regex Colour();

    private async Task ReadHelpAsync(string command)
    {
        var (code, output) = await RunAsync($"{command} --help");
        var (subject, help) = ($"scuttlegen{command}", Colour().Replace(output, ""));
        Note(subject, $"help has exit code {code}");
        foreach (var option in Option().Matches(help).Select(static match => match.Groups))
        {
            Note(subject, $"option {option["long"]}{(option["value"].Success ? " with a value" : "")}");
            if (option["short"].Success) Note(subject, $"option {option["short"]} for {option["long"]}");
        }

        foreach (var name in Subcommand().Matches(help).Select(static match => match.Groups["name"].Value))
            await ReadHelpAsync($"{command} {name}");
    }

    /// <summary>Stops a command that waits for a silent peer.</summary>
    private async Task InterruptAsync()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        using var stop = new CancellationTokenSource();
        var running = RunAsync($"log show --peer {silent.LocalEndpoint} --store workshop", stop.Token);
        using var connection = await silent.AcceptTcpClientAsync().WaitAsync(TimeSpan.FromMinutes(1));
        await stop.CancelAsync();
        Note("log show --peer, stopped", $"exit code {(await running).Code}");
    }

    private void NoteMembers(string subject, string path, JsonElement value)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object:
                foreach (var member in value.EnumerateObject()) NoteMembers(subject, $"{path}.{member.Name}", member.Value);
                break;
            case JsonValueKind.Array:
                Note(subject, $"{path} is an array");
                foreach (var item in value.EnumerateArray()) NoteMembers(subject, path + "[]", item);
                break;
            case var kind:
                Note(subject, $"{path} is {(kind is JsonValueKind.True or JsonValueKind.False ? "Boolean" : kind.ToString())}");
                break;
        }
    }
}
