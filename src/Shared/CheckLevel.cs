using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen;

/// <summary>Reads the project's <c>ScuttlegenCheckLevel</c>. Each level includes the earlier ones.</summary>
internal static class CheckLevel
{
    private const string Key = "build_property.ScuttlegenCheckLevel";

    /// <summary>Whether the project could set a level, and does not. A compilation without the package's targets could not.</summary>
    public static bool IsLeftEmpty(AnalyzerConfigOptionsProvider options) =>
        options.GlobalOptions.TryGetValue(Key, out var level) && level.Length == 0;

    /// <summary>Returns 7 for 0.7, and 0 if no level is set. The package's targets refuse an unknown level.</summary>
    public static int Of(AnalyzerConfigOptionsProvider options)
    {
        options.GlobalOptions.TryGetValue(Key, out var level);
        return level switch
        {
            "0.6" => 6,
            "0.7" => 7,
            "0.8" => 8,
            "0.9" => 9,
            _ => 0,
        };
    }
}
