using System.Globalization;

namespace Scuttlegen.Generators.Contract;

/// <summary>Only the number of a value is stored. So each shipped name must keep its number, and new names may be added.</summary>
internal static class EnumComparison
{
    private const string CorrectIt = $"if both mean the same, correct it in {WireContract.ShippedName}";

    /// <summary>The first value that is not as it was shipped; <see langword="null"/> if there is none.</summary>
    public static LayoutChange? Between(EnumNode shipped, EnumNode declared, string path)
    {
        var (before, now) = (NumbersOf(shipped), NumbersOf(declared));
        var pin = $"give the values of '{declared.Type}' their shipped numbers, and new values new numbers";
        if (shipped.Values.FirstOrDefault(value => now.TryGetValue(value.Name, out var number) && number != value.Number) is { } moved)
        {
            var change = $"was shipped with {Spell(moved)} and has {Spell(moved with { Number = now[moved.Name] })} now";
            return new LayoutChange(path, change, Misread(moved), pin) { Pinned = shipped with { Type = declared.Type } };
        }

        // Of two shipped names for one number, one is enough.
        var kept = shipped.Values.Where(value => now.ContainsKey(value.Name)).ToLookup(static value => value.Number);
        var added = declared.Values.Where(value => !before.ContainsKey(value.Name)).ToList();
        if (shipped.Values.FirstOrDefault(value => !kept.Contains(value.Number)) is { } gone)
        {
            var change = $"was shipped with {Spell(gone)}, which '{declared.Type}' does not have";
            return added.Find(value => value.Number == gone.Number) is not { } heir
                ? new LayoutChange(path, change, Misread(gone), "restore the value, even if no new update uses it")
                : new LayoutChange(path, change, Misread(gone), $"restore the name, or, {CorrectIt}")
                {
                    Amendment = Amend($"Record that '{gone.Name}' is now called '{heir.Name}'", gone, [heir]),
                };
        }

        if (added.Find(value => kept.Contains(value.Number)) is not { } twin) return null;
        var taken = kept[twin.Number].First();
        return new LayoutChange(
            path, $"was shipped with {Spell(taken)} and has {Spell(twin)} too", $"this build cannot tell a stored '{taken.Name}' from it",
            $"{pin}, or, {CorrectIt}")
        {
            Pinned = shipped with { Type = declared.Type },
            Amendment = Amend($"Record that '{twin.Name}' is another name for '{taken.Name}'", taken, [taken, twin]),
        };

        string Misread(EnumValue value) => declared.Values.FirstOrDefault(other => other.Number == value.Number) is { } other
            ? $"this build reads a stored '{value.Name}' as '{other.Name}'"
            : $"this build reads a stored '{value.Name}' as a number without a name";

        Amendment Amend(string title, EnumValue old, EnumValue[] present) => new(
            title,
            node => node is EnumNode values && values.Type == shipped.Type
                ? values with { Values = [.. values.Values.SelectMany(value => value == old ? present : [value])] }
                : node);
    }

    private static Dictionary<string, decimal> NumbersOf(EnumNode node)
    {
        var numbers = new Dictionary<string, decimal>(StringComparer.Ordinal);
        foreach (var value in node.Values) numbers[value.Name] = value.Number;
        return numbers;
    }

    private static string Spell(EnumValue value) => $"{value.Name} = {value.Number.ToString(CultureInfo.InvariantCulture)}";
}
