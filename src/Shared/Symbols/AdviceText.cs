using System.Text.RegularExpressions;

namespace Scuttlegen.Symbols;

/// <summary>Completes the advice of a message, so that what it says to write compiles.</summary>
internal static class AdviceText
{
    // The names that advice uses, and that no project imports by default.
    private static readonly (Regex Names, string Namespace)[] Imports =
    [
        (new(@"\b(CultureInfo|DateTimeStyles)\."), "System.Globalization"),
        (new(@"\b(To)?Immutable(Array|List|Sorted|Hash|Dictionary)"), "System.Collections.Immutable"),
        (new(@"\bSHA256\."), "System.Security.Cryptography"),
    ];

    public static string WithImports(string advice)
    {
        var needed = Imports.Where(import => import.Names.IsMatch(advice)).Select(static import => $"'using {import.Namespace}'").ToList();
        return needed.Count == 0 ? advice : $"{advice}, with {string.Join(" and ", needed)}";
    }
}
