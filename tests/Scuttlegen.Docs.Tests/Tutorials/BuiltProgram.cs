using System.Diagnostics;
using Microsoft.CodeAnalysis;
using Xunit;

namespace Scuttlegen.Docs.Tests.Tutorials;

/// <summary>A program that runs in a process of its own. It stands beside the tests, so that it finds their libraries.</summary>
public abstract class BuiltProgram : IDisposable
{
    private readonly string _location = Path.Combine(AppContext.BaseDirectory, $"Program{Guid.NewGuid():n}.exe");

    protected BuiltProgram(string source)
    {
        var emitted = Compiler.Generate([new("Program.cs", source)], CancellationToken.None).Program.Emit(_location);
        Assert.True(emitted.Success, string.Join('\n', emitted.Diagnostics));
    }

    public async Task<(int ExitCode, string Output, string Errors)> RunAsync(DirectoryInfo folder, params string[] arguments)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var tests = Path.ChangeExtension(typeof(BuiltProgram).Assembly.Location, null);
        string[] host = ["exec", "--runtimeconfig", $"{tests}.runtimeconfig.json", "--depsfile", $"{tests}.deps.json"];
        using var process = Process.Start(new ProcessStartInfo("dotnet", [.. host, _location, .. arguments])
        {
            WorkingDirectory = folder.FullName,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var errors = await process.StandardError.ReadToEndAsync(cancellation);
        await process.WaitForExitAsync(cancellation);
        return (process.ExitCode, await process.StandardOutput.ReadToEndAsync(cancellation), errors);
    }

    public void Dispose()
    {
        File.Delete(_location);
        GC.SuppressFinalize(this);
    }
}
