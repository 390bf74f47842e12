using System.Reflection;
using Microsoft.CodeAnalysis.CSharp;
using Xunit;

namespace Scuttlegen.Analyzers.Tests;

public sealed class TestedCompilerTests
{
    // If the package source lacks a version, the restore takes the next one without a warning.
    [Fact]
    public void The_tests_run_on_the_compiler_that_the_build_asked_for()
    {
        var metadata = typeof(TestedCompilerTests).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>();
        var wanted = metadata.Single(static entry => entry.Key == "TestedRoslyn").Value!;
        Assert.Equal(wanted.Split('-')[0], typeof(CSharpCompilation).Assembly.GetName().Version!.ToString(3));
    }
}
