using Scuttlegen.Tests.Shared;
using Xunit;

namespace Scuttlegen.Docs.Tests.Tutorials;

/// <summary>Does what the tutorials tell their readers to do, and compares what is printed with what the pages show.</summary>
public sealed class TutorialTests : IDisposable
{
    // Only a program that never prints what the page shows takes so long.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly string _before = Directory.GetCurrentDirectory();
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-tutorial-");
    private readonly IDisposable _terminals = Terminal.Install();

    public TutorialTests() => Directory.SetCurrentDirectory(_folder.FullName);

    public void Dispose()
    {
        _terminals.Dispose();
        Directory.SetCurrentDirectory(_before);
        _folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData("first-application.md")]
    [InlineData("coming-from-redux-scuttlebutt.md")]
    [InlineData("shared-notes.md")]
    [InlineData("../how-to/change-an-application.md")]
    public async Task The_reader_sees_what_the_page_shows(string page)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        timeout.CancelAfter(Patience);
        var text = Repository.Read($"docs/tutorials/{page}");
        await using var nats = NatsServer.Reserve();
        var steps = Step.Read(text.Replace("nats://127.0.0.1:4222", nats.Url, StringComparison.Ordinal)).ToList();
        var firstWithNats = steps.Find(step => step.Files["Program.cs"].Contains(nats.Url, StringComparison.Ordinal));
        Assert.NotEmpty(steps);
        var analyzed = "";
        foreach (var step in steps)
        {
            // Reducers are in the other files.
            var reducers = string.Join('\n', step.Files.Remove("Program.cs").Values);
            var (program, findings) = await Compiler.CompileAsync(step.Files, runAnalyzers: reducers != analyzed, timeout.Token);
            analyzed = reducers;
            if (step.Output.StartsWith("error ", StringComparison.Ordinal))
            {
                Assert.Equal(step.Output.TrimEnd(), string.Join('\n', findings));
                continue;
            }

            Assert.True(findings.IsEmpty, $"{page}, {step.Title}: {string.Join('\n', findings)}");
            if (step == firstWithNats) await nats.ComeUpAsync();
            await RunAsync(program, step, timeout.Token);
        }
    }

    [Fact]
    public async Task The_readme_counts_the_votes_of_peers_that_meet_come_later_or_are_offline()
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        timeout.CancelAfter(Patience);
        await using var nats = await NatsServer.StartAsync("jetstream { store_dir: \".\" }");
        var poll = ShownCodeTests.BlocksOf("README.md")[0].Replace("nats://127.0.0.1:4222", nats.Url, StringComparison.Ordinal);
        var (program, _) = await Compiler.CompileAsync([new("poll.cs", poll)], runAnalyzers: false, timeout.Token);
        await VoteAsync(1, "ann");
        await VoteAsync(3, "ann", "bob");
        await VoteAsync(4, "cat");

        // If the input is closed, as in a pipe, the program does not wait for Enter.
        var piped = new Terminal();
        piped.PressEnter();
        await piped.RunAsync(() => Start(program, ["dan"])).WaitAsync(timeout.Token);
        Assert.Contains("Votes: 5", piped.Text, StringComparison.Ordinal);

        await nats.StopAsync();
        await VoteAsync(5, "cat");

        async Task VoteAsync(int votes, params string[] voters)
        {
            var terminals = Array.ConvertAll(voters, static _ => new Terminal());
            var runs = terminals.Zip(voters, (terminal, voter) => terminal.RunAsync(() => Start(program, [voter]))).ToList();
            foreach (var terminal in terminals)
                await terminal.WaitAsync(text => text.Contains($"Votes: {votes}", StringComparison.Ordinal), timeout.Token);
            foreach (var terminal in terminals) terminal.PressEnter();
            await Task.WhenAll(runs).WaitAsync(timeout.Token);
        }
    }

    private static async Task RunAsync(System.Reflection.Assembly program, Step step, CancellationToken cancellationToken)
    {
        var runs = new List<(Terminal Terminal, Task End)>();
        foreach (var arguments in step.Runs)
        {
            var terminal = new Terminal();
            var end = terminal.RunAsync(() => Start(program, arguments));
            runs.Add((terminal, end));

            // The next program needs the invitation that this one creates.
            if (arguments.Contains("--new")) await Task.WhenAny(terminal.WaitAsync(static text => text.Length > 0, cancellationToken), end);
        }

        // A program that runs alone prints what the page shows, and no more. Of several, each prints it in the end.
        foreach (var (terminal, end) in runs)
        {
            var printed = terminal.WaitAsync(text => text.EndsWith(step.Output, StringComparison.Ordinal), cancellationToken);
            try
            {
                if (await Task.WhenAny(printed, end) == end) await end;
                else await printed;
            }
            catch (OperationCanceledException)
            {
                Assert.Equal(step.Output, terminal.Text);
            }
        }

        foreach (var (terminal, _) in runs) terminal.PressEnter();
        foreach (var (terminal, end) in runs)
        {
            await end.WaitAsync(cancellationToken);
            if (runs.Count == 1) Assert.Equal(step.Output, terminal.Text);
        }
    }

    private static async Task Start(System.Reflection.Assembly program, string[] arguments)
    {
        var main = program.EntryPoint!;
        if (main.Invoke(null, main.GetParameters().Length == 0 ? null : [arguments]) is Task running) await running;
    }
}
