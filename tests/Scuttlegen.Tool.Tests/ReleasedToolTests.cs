using System.Text;
using System.Text.Json.Nodes;
using ReleaseProgram;

namespace Scuttlegen.Tool.Tests;

/// <summary>Scripts and files that were written for the tool of a release go on working.</summary>
public sealed class ReleasedToolTests
{
    private static readonly string Releases = Path.Combine(AppContext.BaseDirectory, "Releases");

    public static TheoryData<string> Versions =>
    [
        .. from folder in new DirectoryInfo(Releases).EnumerateDirectories()
           where File.Exists(Path.Combine(folder.FullName, ToolTour.FileName))
           select folder.Name,
    ];

    /// <summary>Commands, options, exit codes, members of JSON, the file of <c>serve</c>, its pages and its metrics.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public async Task The_tool_has_all_that_it_had_in_a_release(string version)
    {
        await using var nats = await NatsServer.StartAsync("""jetstream { store_dir: "." }""");
        using var tour = TourOf(version);
        await SiteTour.AddFilesAsync(tour);
        var facts = await tour.TakeAsync(nats.Url);
        Assert.Equal("", string.Join('\n', File.ReadLines(tour.PathOf(ToolTour.FileName)).Except(facts)));
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task An_export_has_the_values_that_it_had_in_a_release(string version)
    {
        using var tour = TourOf(version);
        var released = File.ReadAllLines(tour.PathOf(ToolTour.ExportFileName));
        var exported = await LinesOfAsync(tour, ToolTour.ExportCommand);
        Assert.Equal(released.Length, exported.Length);
        foreach (var (old, present) in released.Zip(exported))
        {
            foreach (var (name, value) in JsonNode.Parse(old)!.AsObject())
                Assert.Equal(value?.ToJsonString(), JsonNode.Parse(present)![name]?.ToJsonString());
        }
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task The_export_of_a_release_is_imported_with_all_its_actions(string version)
    {
        const string Contract = "--contract @WireContract.Shipped.txt";
        using var tour = TourOf(version);
        await LinesOfAsync(tour, $"log import @new.db --input @{ToolTour.ExportFileName} {Contract} --store workshop --key @author.key");
        var imported = await LinesOfAsync(tour, $"log export @new.db {Contract}");
        Assert.Equal(File.ReadLines(tour.PathOf(ToolTour.ExportFileName)).Select(ActionOf), imported.Select(ActionOf));

        static string ActionOf(string line)
        {
            var update = JsonNode.Parse(line)!;
            return $"{update["kind"]} {(update["action"] ?? update["actions"])!.ToJsonString()}";
        }
    }

    /// <summary>The folder of a release holds only the files that were new, so they are laid over those of earlier releases.</summary>
    private static ToolTour TourOf(string version)
    {
        var folders = new DirectoryInfo(Releases).GetDirectories()
            .Where(folder => Version.Parse(folder.Name) <= Version.Parse(version))
            .OrderBy(static folder => Version.Parse(folder.Name))
            .ToList();
        var tour = new ToolTour(folders[0].FullName, RunAsync);
        foreach (var file in folders.Skip(1).SelectMany(static folder => folder.EnumerateFiles()))
            File.WriteAllBytes(tour.PathOf(file.Name), File.ReadAllBytes(file.FullName));
        return tour;
    }

    private static async Task<string[]> LinesOfAsync(ToolTour tour, string command)
    {
        var (code, output) = await tour.RunAsync(command, TestContext.Current.CancellationToken);
        Assert.Equal(0, code);
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private static async Task<int> RunAsync(string[] arguments, Action<string> print, CancellationToken stop)
    {
        var test = TestContext.Current.TestOutputHelper!;
        await using var output = new Printer(print);
        await using var error = new Printer(test.Write);
        return await Task.Run(() => ToolApplication.RunAsync(arguments, new Terminal(output, error), stop), CancellationToken.None);
    }

    private sealed class Printer(Action<string> print) : TextWriter
    {
        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(char value) => print(value.ToString());

        public override void Write(string? value) => print(value ?? "");
    }
}
