using Xunit;

namespace Scuttlegen.Docs.Tests.Tutorials;

/// <summary>Programs without a logger, each in a process of its own, that end without disposing their store.</summary>
public sealed class ProgramEndTests(ProgramEndTests.Tally program) : IClassFixture<ProgramEndTests.Tally>, IDisposable
{
    private const string Source = """
        using System.Runtime.InteropServices;
        using Scuttlegen;

        var handled = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var own = args is [_, "handled"]
            ? PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal => { signal.Cancel = true; handled.SetResult(); })
            : null;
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
        if (args is ["signal", var ends])
        {
            for (var i = 1; i < 1000; i++) store.Dispatch(new Added(1));
            kill(Environment.ProcessId, 15);
            await (ends == "ends" ? Task.Delay(Timeout.Infinite) : handled.Task);
            store.Dispatch(new Added(1));
        }

        if (args[0] == "exit") Environment.Exit(0);
        if (args[0] == "locked") store.Dispatch(_ => { Environment.Exit(0); return new Added(1); });

        [DllImport("libc")] static extern int kill(int process, int signal);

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
    [InlineData("ends", 143, "1000")]
    [InlineData("handled", 0, "1001")]
    public async Task A_signal_stores_the_last_actions_and_the_application_decides_whether_it_ends(
        string handling, int exitCode, string stored)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no kill.");

        Assert.Equal(("0", ""), await RunAsync(["signal", handling], exitCode));

        Assert.Equal((stored, ""), await RunAsync("return"));
    }

    [Theory]
    [InlineData("throw", "at TallyStore.Add(")]
    [InlineData("alone", "Add UseSqlite to keep them")]
    [InlineData("locked", "The process ends before the store has stored")]
    public async Task A_problem_is_printed(string mode, string message) =>
        Assert.Contains(message, (await RunAsync(mode)).Errors, StringComparison.Ordinal);

    [Fact]
    public async Task The_null_logger_stays_silent() => Assert.Equal(("0", ""), await RunAsync("silent"));

    private Task<(string Output, string Errors)> RunAsync(string mode) => RunAsync([mode], exitCode: 0);

    private async Task<(string Output, string Errors)> RunAsync(string[] mode, int exitCode)
    {
        var run = await program.RunAsync(_folder, mode);
        Assert.True(run.ExitCode == exitCode, $"{run.ExitCode}: {run.Errors}");
        return (run.Output, run.Errors);
    }

    public sealed class Tally() : BuiltProgram(Source);
}
