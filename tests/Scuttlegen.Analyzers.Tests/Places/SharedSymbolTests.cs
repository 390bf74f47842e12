using System.Reflection;
using System.Text.RegularExpressions;
using Scuttlegen.Analyzers.Tests.Rules;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Places;

public sealed class SharedSymbolTests
{
    [Theory]
    [InlineData("Scuttlegen.Analyzers")]
    [InlineData("Scuttlegen.CodeFixes")]
    [InlineData("Scuttlegen.Generators")]
    public void Only_the_shared_class_spells_the_names_of_attributes(string project)
    {
        var names = typeof(Symbols.Attributes).GetFields(BindingFlags.Public | BindingFlags.Static)
            .Select(static field => (string)field.GetRawConstantValue()!)
            .Where(static name => name.EndsWith(nameof(Attribute), StringComparison.Ordinal))
            .ToList();
        var spelled = new Regex($"\"(Scuttlegen\\.(\\w+\\.)?)?({string.Join('|', names)})");
        var files = Directory.GetFiles(Repository.PathOf($"src/{project}"), "*.cs", SearchOption.AllDirectories);

        Assert.Contains("ReducerAttribute", names);
        Assert.DoesNotContain(files, file => spelled.IsMatch(File.ReadAllText(file)));
    }
}
