using System.Reflection;
using System.Runtime.InteropServices;

namespace Scuttlegen.Samples.Tests;

/// <summary>The sample as a native program, compiled ahead of time: nothing in the product needs reflection or a compiler at run time.</summary>
public sealed class NativeTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-native-");

    [Fact]
    public async Task The_counter_compiles_to_a_native_program_without_warnings_and_its_peers_agree()
    {
        QuickRun.LeaveOut("need a linker");
        Assert.SkipUnless(
            OperatingSystem.IsLinux() && RuntimeInformation.OSArchitecture == Architecture.X64, "Native programs are tested on Linux on x64.");

        // The sample is built somewhere else, from the libraries as they are built: the build under test is left as it is.
        // That build has already analysed the source and audited the packages. Debug symbols only take time.
        var configuration = typeof(NativeTests).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration;
        var published = await Dotnet.RunAsync(
            SampleProcess.RepositoryRoot,
            new Dictionary<string, string>(),
            "publish", "samples/Counter", "--configuration", configuration, "--runtime", "linux-x64", "--nologo", "--verbosity", "minimal",
            $"-p:SampleArtifactsPath={_folder.FullName}", "--no-dependencies", "-p:BuildProjectReferences=false",
            "--tl:off", "-p:NativeAot=true", "-p:RunAnalyzers=false", "-p:NuGetAudit=false", "-p:NativeDebugSymbols=false",
            "-warnaserror");
        Assert.True(published.ExitCode == 0, published.Output);
        Assert.DoesNotContain("warning ", published.Output, StringComparison.OrdinalIgnoreCase);

        var program = Assert.Single(_folder.EnumerateFiles("Counter", new EnumerationOptions { RecurseSubdirectories = true }), file => file.FullName.Contains("/publish/", StringComparison.Ordinal));
        await using var sample = SampleProcess.Start(program.FullName);
        Assert.Equal(0, await sample.ExitAsync());
        await sample.SeesAsync("All three agree.");
        Assert.Contains(sample.Output, line => line.EndsWith("133    133    133", StringComparison.Ordinal));
        Assert.Empty(sample.Errors);
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
