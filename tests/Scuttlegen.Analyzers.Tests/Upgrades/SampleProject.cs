using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Analyzers.Tests.Testing;

namespace Scuttlegen.Analyzers.Tests.Upgrades;

/// <summary>Programs that are built together, one in each file. A file's path names its program in messages.</summary>
internal sealed class SampleProject(IEnumerable<(string Path, string Source)> programs)
{
    public IReadOnlyList<SyntaxTree> Files { get; } =
        [.. programs.Select(static one => CSharpSyntaxTree.ParseText(one.Source, Programs.ParseOptions, one.Path))];

    /// <summary>A list of APIs, or a wire contract.</summary>
    public IReadOnlyList<AdditionalText> Texts { get; init; } = [];

    /// <summary>References besides .NET and Scuttlegen.</summary>
    public IReadOnlyList<MetadataReference> References { get; init; } = [];
}
