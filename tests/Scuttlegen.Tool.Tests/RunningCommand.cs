using System.Text;

namespace Scuttlegen.Tool.Tests;

/// <summary>A command that runs until it is stopped, as with Ctrl+C.</summary>
internal sealed class RunningCommand : IAsyncDisposable
{
    private readonly Output _output = new();
    private readonly Output _error = new();
    private readonly CancellationTokenSource _stop = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
    private readonly Task<int> _running;

    public RunningCommand(params string[] arguments) =>
        _running = Task.Run(() => ToolApplication.RunAsync(arguments, new Terminal(_output, _error), _stop.Token));

    public string[] Lines => _output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);

    public string Error => _error.ToString();

    /// <summary>Waits for a line that contains a text.</summary>
    public async Task<string> SeesAsync(string text)
    {
        await Eventually.Holds(
            () => _running.IsCompleted || Lines.Any(line => line.Contains(text, StringComparison.Ordinal)), () => $"{_output}\n{_error}");
        return Assert.Single(Lines.Where(line => line.Contains(text, StringComparison.Ordinal)).Take(1));
    }

    public async Task<int> StopAsync()
    {
        await _stop.CancelAsync();
        return await _running;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stop.Dispose();
    }

    private sealed class Output : StringWriter
    {
        public override void Write(StringBuilder? value) => Write(value?.ToString());

        public override void Write(string? value)
        {
            lock (this) base.Write(value);
        }

        public override string ToString()
        {
            lock (this) return base.ToString();
        }
    }
}
