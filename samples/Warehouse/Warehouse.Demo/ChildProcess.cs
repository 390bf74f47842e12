using System.Collections.Concurrent;
using System.Diagnostics;

namespace Warehouse.Demo;

/// <summary>Runs a program until it is disposed, and keeps its output.</summary>
internal sealed class ChildProcess : IAsyncDisposable
{
    private readonly string _name;
    private readonly Process _process;
    private readonly ConcurrentQueue<string> _lines = [];

    public ChildProcess(string name, ProcessStartInfo start)
    {
        _name = name;
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        _process = new Process { StartInfo = start };
        _process.OutputDataReceived += (_, line) => _lines.Enqueue(line.Data ?? "");
        _process.ErrorDataReceived += (_, line) => _lines.Enqueue(line.Data ?? "");
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        Console.WriteLine($"  {name} is process {_process.Id}");
    }

    /// <summary>Waits until the program prints a text, and returns the rest of that line.</summary>
    public async Task<string> ReadAfterAsync(string text, CancellationToken stop)
    {
        var ended = _process.WaitForExitAsync(stop).WaitAsync(Network.Patience, stop);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (await poll.WaitForNextTickAsync(stop) && !ended.IsCompleted)
        {
            foreach (var line in _lines)
            {
                if (line.Split(text) is [_, var rest]) return rest;
            }
        }

        throw new IOException($"{_name} did not start:\n{string.Join('\n', _lines)}");
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }
}
