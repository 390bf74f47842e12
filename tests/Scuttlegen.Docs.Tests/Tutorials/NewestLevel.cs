using System.Diagnostics.CodeAnalysis;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen.Docs.Tests.Tutorials;

/// <summary>The compiler's options in a project that sets the newest check level.</summary>
internal sealed class NewestLevel : AnalyzerConfigOptions
{
    public const string Number = "0.9";

    public const string Usings = "global using Scuttlegen.Extensions;";

    public static AnalyzerConfigOptionsProvider Provider { get; } = new Project();

    public override bool TryGetValue(string key, [NotNullWhen(true)] out string? value)
    {
        value = KeyComparer.Equals(key, "build_property.ScuttlegenCheckLevel") ? Number : null;
        return value is not null;
    }

    private sealed class Project : AnalyzerConfigOptionsProvider
    {
        public override AnalyzerConfigOptions GlobalOptions { get; } = new NewestLevel();

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) => GlobalOptions;

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) => GlobalOptions;
    }
}
