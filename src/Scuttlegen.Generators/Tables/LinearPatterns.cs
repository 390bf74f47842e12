using System.Globalization;
using System.Text.RegularExpressions;

namespace Scuttlegen.Generators.Tables;

/// <summary>Says which patterns <c>RegexOptions.NonBacktracking</c> accepts. The compiler may run where that engine is missing.</summary>
internal static class LinearPatterns
{
    // The engine allows 10,000 nodes, and counts five for each character of a pattern with anchors.
    private const int MaxCharacters = 1999;

    // Lookarounds, atomic and balancing groups, conditionals and backreferences. Without them, matching takes linear time.
    private static readonly Regex NeedsBacktracking = new(@"(?<!\\)(\\\\)*(\(\?([=!>(]|<[=!]|[<']\w*-)|\\[1-9kG])");

    private static readonly Regex Token = new(
        @"\\[pP]\{[\w-]+\}|\\.|\[\^?\]?(\\.|[^\]])*\]|\{([0-9]+,)?(?<count>[0-9]+)(?<open>,)?\}|(?<open>\+)|\(\?:|.",
        RegexOptions.Singleline);

    public static bool IsSupported(string pattern)
    {
        try
        {
            return !NeedsBacktracking.IsMatch(new Regex(pattern).ToString()) && CountCharacters(pattern) <= MaxCharacters;
        }
        catch (ArgumentException)
        {
            // The caller reports the pattern.
            return false;
        }
    }

    /// <summary>An upper bound for the characters and classes of a pattern whose repetitions are written out.</summary>
    private static double CountCharacters(string pattern)
    {
        var groups = new Stack<double>();
        var (total, last) = (0d, 0d);
        foreach (Match token in Token.Matches(pattern))
        {
            var (count, isOpen) = (token.Groups["count"], token.Groups["open"].Success);
            var times = (count.Success ? double.Parse(count.Value, CultureInfo.InvariantCulture) : 1) + (isOpen ? 1 : 0);
            if (count.Success || isOpen) total += last * (times - 1);
            else if (token.Value[0] == '(') groups.Push(total);
            else if (token.Value == ")" && groups.Count > 0) last = total - groups.Pop();
            else if (token.Value is not ("^" or "$" or "|" or "?" or "*")) (total, last) = (total + 1, 1);
        }

        return total;
    }
}
