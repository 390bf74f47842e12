using System.Text;
using Spectre.Console;

namespace Scuttlegen.Tool.Tests;

/// <summary>What all commands have in common: exit codes, progress bars, and an output that may fail.</summary>
public sealed class TerminalTests : IDisposable
{
    private readonly Workplace _place = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _place.Dispose();

    [Theory]
    [InlineData("log")]
    [InlineData("files")]
    [InlineData("keys")]
    [InlineData("genesis")]
    public async Task A_group_without_a_command_is_a_mistake_of_the_command_line(string group)
    {
        var result = await Workplace.RunAsync(group);
        Assert.Equal(ExitCode.Usage, result.Code);
        Assert.Contains("COMMANDS", result.Output, StringComparison.Ordinal);
        await Workplace.LinesOfAsync(group, "--help");
    }

    [Theory]
    [InlineData("'ten' does not fit its option. It takes a whole number from 0 on.", "log", "show", "a.db", "--limit", "ten")]
    [InlineData("An option lacks its value. It takes a whole number from 0 on.", "log", "show", "a.db", "--limit")]
    [InlineData("'boss' does not fit its option. Valid values are 'None',", "genesis", "create", "--role", "boss")]
    public async Task A_wrong_value_is_explained_without_its_type(string expected, params string[] arguments) =>
        Assert.StartsWith($"Error: {expected}", await Workplace.ErrorOfAsync(ExitCode.Usage, arguments), StringComparison.Ordinal);

    [Theory]
    [InlineData("export")]
    [InlineData("stats")]
    public async Task A_full_output_is_reported(string command)
    {
        using var output = new FullOutput();
        using var error = new StringWriter();
        var code = await ToolApplication.RunAsync(["log", command, _place.CopyOfRelease("plain.sqlite")], new(output, error), Cancel);
        Assert.Equal(ExitCode.Failure, code);
        Assert.Contains("The output cannot be written: No space", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Long_commands_show_progress_bars()
    {
        var (log, input) = (_place["log.db"], _place.Write("in.jsonl", """{"kind":"noted","cbor":"80"}"""));
        Assert.Matches("(?s)Checking.*Importing", await ScreenOfAsync("import", log, "-i", input, "--store", "board", "--unsigned"));
        Assert.Contains("Exporting", await ScreenOfAsync("export", log, "-o", _place["out.jsonl"]), StringComparison.Ordinal);
        Assert.Contains("Checking", await ScreenOfAsync("verify", log), StringComparison.Ordinal);
        Assert.Contains("Counting", await ScreenOfAsync("stats", log), StringComparison.Ordinal);
        Assert.Contains("Recovering", await ScreenOfAsync("recover", log), StringComparison.Ordinal);
    }

    [Fact]
    public void A_table_that_is_too_wide_breaks_no_cell()
    {
        using var output = new StringWriter();
        var (terminal, source) = (new Terminal(output, TextWriter.Null) { Width = 80 }, new string('a', 81));
        terminal.WriteTable(["Source", "#Updates", ""], [[source, "1,234", ""]]);
        terminal.Flush();
        Assert.Equal($"{source}\n  Updates: 1,234\n", output.ToString());
    }

    private static async Task<string> ScreenOfAsync(params string[] arguments)
    {
        // Not disposed: on a busy machine, the thread that draws the progress bar may begin only after the command has ended.
        var shown = new StringWriter();
        var screen = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(shown) });
        (screen.Profile.Capabilities.Ansi, screen.Profile.Capabilities.Interactive, screen.Profile.Width) = (true, true, 80);
        var code = await ToolApplication.RunAsync(["log", .. arguments], new(TextWriter.Null, TextWriter.Null, screen), Cancel);
        Assert.Equal(ExitCode.Success, code);
        return shown.ToString();
    }

    private sealed class FullOutput : TextWriter
    {
        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(char value) => throw new IOException("No space left on device");
    }
}
