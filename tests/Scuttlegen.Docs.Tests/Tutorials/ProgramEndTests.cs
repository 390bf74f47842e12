using System.Diagnostics;
using Microsoft.CodeAnalysis;
using Xunit;

namespace Scuttlegen.Docs.Tests.Tutorials;

/// <summary>Programs without a logger, each in a process of its own, that end without disposing their store.</summary>
public sealed class ProgramEndTests(ProgramEndTests.BuiltProgram program) : IClassFixture<ProgramEndTests.BuiltProgram>, IDisposable
{
    private const string Source = """
        using Scuttlegen;

        var store = await TallyStore.OpenAsync(o => args[0] switch
        {
            "alone" => o.AllowUnsigned().UseTransport(new InMemoryNetwork().Connect()),
            "silent" => o with { LoggerFactory = Microsoft.Extensions.Logging.Abstractions.NullLoggerFactory.Instance },
            _ => o.UseSqlite("tally.db"),
        });
        Console.Write(store.State.Value);
        if (args[0] is "throw" or "silent") store.Subscribe(tally => TallyStore.Add(tally, new Added(1 - tally.Value)), Delivery.Immediate);
        store.Dispatch(new Added(1));
        if (args[0] == "handler") AppDomain.CurrentDomain.ProcessExit += (_, _) => store.Dispatch(new Added(1));
        if (args[0] == "exit") Environment.Exit(0);
        if (args[0] == "locked") store.Dispatch(_ => { Environment.Exit(0); return new Added(1); });

        [GossipAction] public sealed partial record Added(int By);
        public sealed record Tally(int Value) { public static Tally Initial { get; } = new(0); }

        [GossipStore(typeof(Tally))]
        public sealed partial class TallyStore
        {
            [Reducer] public static Tally Add(Tally tally, Added added) => new(tally.Value + (1 / added.By));
        }
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-end-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_last_actions_are_stored_and_nothing_is_printed()
    {
        Assert.Equal(("0", ""), await RunAsync("return"));
        Assert.Equal(("1", ""), await RunAsync("exit"));
        Assert.Equal(("2", ""), await RunAsync("handler"));
        Assert.Equal(("4", ""), await RunAsync("return"));
    }

    [Theory]
    [InlineData("throw", "at TallyStore.Add(")]
    [InlineData("alone", "Add UseSqlite to keep them")]
    [InlineData("locked", "The process ends before the store has stored")]
    public async Task A_problem_is_printed(string mode, string message) =>
        Assert.Contains(message, (await RunAsync(mode)).Errors, StringComparison.Ordinal);

    [Fact]
    public async Task The_null_logger_stays_silent() => Assert.Equal(("0", ""), await RunAsync("silent"));

    private async Task<(string Output, string Errors)> RunAsync(string mode)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var tests = Path.ChangeExtension(typeof(ProgramEndTests).Assembly.Location, null);
        string[] arguments = ["exec", "--runtimeconfig", $"{tests}.runtimeconfig.json", "--depsfile", $"{tests}.deps.json"];
        using var process = Process.Start(new ProcessStartInfo("dotnet", [.. arguments, program.Location, mode])
        {
            WorkingDirectory = _folder.FullName,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var errors = await process.StandardError.ReadToEndAsync(cancellation);
        await process.WaitForExitAsync(cancellation);
        Assert.True(process.ExitCode == 0, errors);
        return (await process.StandardOutput.ReadToEndAsync(cancellation), errors);
    }

    /// <summary>The program stands beside the tests, so that it finds their libraries.</summary>
    public sealed class BuiltProgram : IDisposable
    {
        public BuiltProgram()
        {
            var emitted = Compiler.Generate([new("Program.cs", Source)], CancellationToken.None).Program.Emit(Location);
            Assert.True(emitted.Success, string.Join('\n', emitted.Diagnostics));
        }

        public string Location { get; } = Path.Combine(AppContext.BaseDirectory, $"Program{Environment.ProcessId}.exe");

        public void Dispose() => File.Delete(Location);
    }
}
