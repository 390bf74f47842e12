namespace Scuttlegen.PackageTests;

/// <summary>The projects in the folder Consumers, each as a user's own, built once from the packages, away from the repository and its settings.</summary>
public sealed class Consumers(Packages packages) : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-consumers-");
    private readonly string _feed = packages.Feed;
    private readonly string _version = packages.Version;
    private string[] _lines = [];

    /// <summary>The kinds of applications that the templates create.</summary>
    public static readonly string[] Kinds = ["console", "blazor", "server", "worker", "offline"];

    // A quick run builds only these: with the runtime, with a finding, with the analyzers alone, and from a template.
    private static readonly string[] Quick = ["Converging", "Impure", "OwnFolds", "my-console"];

    /// <summary>What building all of them printed.</summary>
    public string Output { get; private set; } = "";

    public async ValueTask InitializeAsync()
    {
        Copy(new DirectoryInfo(Path.Combine(AppContext.BaseDirectory, "Consumers")), _folder);
        await CreateApplicationsAsync();
        var older = _folder.CreateSubdirectory("older").FullName;
        foreach (var package in new[] { "Scuttlegen.Crdt", "Scuttlegen.Rooms" }) packages.CopyAs(package, "0.0.1", older);

        // Besides the sources that the machine has.
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "nuget.config"), $"""
            <configuration>
              <packageSources>
                <add key="scuttlegen-packed" value="{_feed}" />
                <add key="scuttlegen-older" value="{older}" />
              </packageSources>
            </configuration>
            """);
        var projects = _folder.EnumerateFiles("*.csproj", SearchOption.AllDirectories).Select(project => Path.GetRelativePath(_folder.FullName, project.FullName)).Order(StringComparer.Ordinal)
            .Where(IsWanted);
        await File.WriteAllTextAsync(
            Path.Combine(_folder.FullName, "Consumers.slnx"),
            $"<Solution>\n{string.Concat(projects.Select(project => $"  <Project Path=\"{project}\" />\n"))}</Solution>\n");

        // Some of them must not build: what became of which is in the output.
        var build = await Dotnet.RunAsync(
            _folder.FullName,
            Variables(),
            "build", "Consumers.slnx", "--nologo", "--verbosity", "minimal", "--configuration", "Release", "--tl:off");
        Output = build.Output;
        _lines = build.Output.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        Assert.DoesNotContain(": error NU", Output, StringComparison.Ordinal);
    }

    public ValueTask DisposeAsync()
    {
        _folder.Delete(recursive: true);
        return ValueTask.CompletedTask;
    }

    /// <summary>Whether the consumer was built.</summary>
    public bool IsBuilt(string consumer) => File.Exists(Program(consumer));

    /// <summary>The warnings and errors of a consumer, each once.</summary>
    public IReadOnlyList<string> Diagnostics(string consumer)
    {
        var project = $"[{Path.Combine(FolderOf(consumer), Path.GetFileName(consumer))}.csproj]";
        return [.. _lines
            .Where(line => line.EndsWith(project, StringComparison.Ordinal))
            .Where(line => line.Contains(": warning ", StringComparison.Ordinal) || line.Contains(": error ", StringComparison.Ordinal))
            .Distinct(StringComparer.Ordinal)];
    }

    /// <summary>Runs a consumer.</summary>
    public Task<CommandResult> RunAsync(string consumer) => Dotnet.RunAsync(_folder.FullName, Variables(), Program(consumer));

    /// <summary>Starts a console program in its own folder.</summary>
    internal SampleProcess StartProgram(string consumer, string[] arguments) =>
        SampleProcess.Start("dotnet", [Program(consumer), .. arguments], FolderOf(consumer));

    /// <summary>Starts a web application with <c>dotnet run</c>, on a free port of this machine.</summary>
    public Task<RunningSite> StartAsync(string consumer) => RunningSite.StartAsync(FolderOf(consumer), Variables());

    /// <summary>Builds a consumer once more, in its own way.</summary>
    public Task<CommandResult> BuildAsync(string consumer, params string[] arguments) =>
        Dotnet.RunAsync(FolderOf(consumer), Variables(), ["build", "--nologo", "--no-restore", "--tl:off", .. arguments]);

    /// <summary>
    /// Builds a consumer, and runs the compiler even if no source has changed. MSBuild would skip it after a build that succeeded with
    /// other severities. Unlike a rebuild, this keeps the program that other tests look for.
    /// </summary>
    public Task<CommandResult> CompileAgainAsync(string consumer, params string[] arguments) =>
        BuildAsync(consumer, [.. arguments, "-p:NonExistentFile=none"]);

    /// <summary>Runs a command of the SDK in a consumer's folder.</summary>
    public Task<CommandResult> DotnetAsync(string consumer, params string[] arguments) => Dotnet.RunAsync(FolderOf(consumer), Variables(), arguments);

    /// <inheritdoc cref="Dotnet.RunUntilAsync"/>
    public Task<CommandResult> RunUntilAsync(string awaited, string consumer, params string[] arguments) =>
        Dotnet.RunUntilAsync(awaited, FolderOf(consumer), Variables(), arguments);

    /// <summary>A file of a consumer as it is now.</summary>
    public Task<string> ReadAsync(string consumer, string file) => File.ReadAllTextAsync(Path.Combine(FolderOf(consumer), file));

    /// <summary>Changes a file of a consumer.</summary>
    public Task WriteAsync(string consumer, string file, string text) => File.WriteAllTextAsync(Path.Combine(FolderOf(consumer), file), text);

    private static bool IsWanted(string path) => !QuickRun.IsOn || Quick.Contains(path.Split('/', '\\')[0]);

    public string FolderOf(string consumer)
    {
        if (!IsWanted(consumer)) QuickRun.LeaveOut("build further projects from the packages");
        return Path.Combine(_folder.FullName, consumer);
    }

    private string Program(string consumer) =>
        Path.Combine(FolderOf(consumer), "bin", "Release", "net11.0", Path.GetFileName(consumer) + ".dll");

    /// <summary>Creates an application of each kind from the packed templates. The name is no identifier, as those of people often are.</summary>
    private async Task CreateApplicationsAsync()
    {
        // Templates are installed for a user, so these get a home of their own.
        var home = new Dictionary<string, string> { ["DOTNET_CLI_HOME"] = Path.Combine(_folder.FullName, "home") };
        await NewAsync("install", Path.Combine(_feed, $"Scuttlegen.Templates.{_version}.nupkg"));
        foreach (var kind in Kinds.Where(static kind => IsWanted($"my-{kind}")))
            await NewAsync("scuttlegen", "--kind", kind, "--output", $"my-{kind}");

        async Task NewAsync(params string[] arguments)
        {
            var creating = await Dotnet.RunAsync(_folder.FullName, home, ["new", .. arguments]);
            Assert.True(creating.ExitCode == 0, creating.Output);
        }
    }

    // Environment variables are properties to MSBuild.
    private Dictionary<string, string> Variables() => new()
    {
        ["ScuttlegenVersion"] = _version,
        ["NUGET_PACKAGES"] = packages.Cache,
        ["NUGET_FALLBACK_PACKAGES"] = Packages.Fallback,
    };

    private static void Copy(DirectoryInfo from, DirectoryInfo to)
    {
        to.Create();
        foreach (var file in from.EnumerateFiles()) file.CopyTo(Path.Combine(to.FullName, file.Name));
        foreach (var folder in from.EnumerateDirectories()) Copy(folder, new DirectoryInfo(Path.Combine(to.FullName, folder.Name)));
    }
}
