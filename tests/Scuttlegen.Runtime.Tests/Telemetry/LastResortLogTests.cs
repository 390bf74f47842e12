using Microsoft.Extensions.Logging;

namespace Scuttlegen.Tests;

/// <summary>What a program without a logger prints.</summary>
public sealed class LastResortLogTests
{
    [Fact]
    public async Task Each_cause_is_printed_once_after_a_line_on_turning_that_off()
    {
        var lines = await PrintAsync(
            (1, "The server is down."),
            (2, "The transport is disconnected: The server is down."),
            (3, "A reducer of 'Sold' threw KeyNotFoundException on update 1@ab12: bolts"),
            (3, "A reducer of 'Sold' threw KeyNotFoundException on update 2@cd34: nuts"),
            (3, "A reducer of 'Sold2' threw KeyNotFoundException on update 3@cd34: nuts"));
        Assert.Contains("NullLoggerFactory.Instance", lines[0], StringComparison.Ordinal);
        Assert.Equal("warning: Store[1] The server is down.", lines[1]);
        Assert.Equal(4, lines.Length);
    }

    [Fact]
    public async Task A_peer_can_neither_flood_nor_control_the_terminal()
    {
        var flood = Enumerable.Range(0, 500).Select(static i => (1, $"The kind '{i}' \u001b[2J\nerror: \u202e{new string('x', 5000)}"));
        var lines = await PrintAsync([.. flood, (2, "The disk is full.")]);
        Assert.Equal(12, lines.Length);
        Assert.StartsWith(@"warning: Store[1] The kind '0' \u001b[2J\u000aerror: \u202exx", lines[1], StringComparison.Ordinal);
        Assert.All(lines, static line => Assert.InRange(line.Length, 1, 1100));
    }

    /// <summary>The stream is blocked while the messages are logged.</summary>
    private static async Task<string[]> PrintAsync(params (int Id, string Text)[] messages)
    {
        using var output = new BlockedWriter();
        using var log = new LastResortLog(() => output);
        var logger = log.CreateLogger("Store");
        logger.Log(LogLevel.Information, 8, "All is well.", null, static (text, _) => text);
        foreach (var (id, text) in messages.Append((9, "END"))) logger.Log(LogLevel.Warning, id, text, null, static (text, _) => text);
        output.Opened.SetResult();
        await output.Ended.Task.WaitAsync(TestContext.Current.CancellationToken);
        return output.ToString().TrimEnd().Split(Environment.NewLine);
    }

    private sealed class BlockedWriter : StringWriter
    {
        public TaskCompletionSource Opened { get; } = new();

        public TaskCompletionSource Ended { get; } = new();

        public override void WriteLine(string? value)
        {
            Opened.Task.Wait();
            if (value!.EndsWith("END", StringComparison.Ordinal)) Ended.SetResult();
            else base.WriteLine(value);
        }
    }
}
