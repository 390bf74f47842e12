using System.Diagnostics;
using System.Text.Json;

namespace Scuttlegen.Benchmarks.Sequences;

/// <summary>Another library, in a process of Node.js that replays a trace whenever it is told to.</summary>
internal sealed class Rival : IDisposable
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web);
    private readonly Process _process;

    private Rival(string name, Process process) => (Name, _process) = (name, process);

    public string Name { get; }

    /// <param name="Patch">Microseconds a patch.</param>
    /// <param name="Size">The encoded text, in bytes.</param>
    /// <param name="Load">Milliseconds to load it and to show its text.</param>
    /// <param name="Update">Bytes that are sent for a patch.</param>
    /// <param name="IsRight">Whether the text is the recorded one.</param>
    public sealed record Result(double Patch, int Size, double Load, double Update, bool IsRight);

    /// <summary>Starts one, if <c>npm install</c> was run in its folder.</summary>
    public static Rival? Start(string name, string library, string script = "measure.mjs")
    {
        const string folder = "benchmarks/traces";
        if (!Directory.Exists(Path.Combine(folder, "node_modules"))) return null;
        var process = Process.Start(new ProcessStartInfo("node", ["--expose-gc", script, library])
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        return new Rival(name, process);
    }

    public Result Replay(string path) => Replay<Result>(path);

    public T Replay<T>(string path)
    {
        _process.StandardInput.WriteLine(Path.GetFullPath(path));
        var answer = _process.StandardOutput.ReadLine() ?? throw new InvalidOperationException($"{Name} has ended.");
        return JsonSerializer.Deserialize<T>(answer, Json)!;
    }

    public void Dispose()
    {
        _process.StandardInput.Close();
        _process.WaitForExit();
        _process.Dispose();
    }
}
