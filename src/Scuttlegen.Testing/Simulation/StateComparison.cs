using System.Collections;
using System.Globalization;
using System.Reflection;

namespace Scuttlegen.Testing;

/// <summary>Compares two states member by member. Their types may be different versions of one type.</summary>
/// <param name="skipped">Is called with each member that is not compared, because only one version has it.</param>
internal sealed class StateComparison(Action<string>? skipped)
{
    private const string Missing = "missing";

    private const int MaxDepth = 12;

    public StateDifference? Find(object? x, object? y, string path, int depth)
    {
        if (ReferenceEquals(x, y)) return null;
        if (x is null || y is null || DataMembers.IsScalar(x.GetType()) || DataMembers.IsScalar(y.GetType()) || depth == MaxDepth)
            return Same(x, y) ? null : new StateDifference(path, ObjectText.Of(x), ObjectText.Of(y));
        if (x is IDictionary xs && y is IDictionary ys) return FindInDictionaries(xs, ys, path, depth);
        if (x is IEnumerable xItems && y is IEnumerable yItems) return FindInSequences(xItems, yItems, path, depth);

        if (x.GetType() != y.GetType() && CaseOf(x.GetType()) is { } xCase && CaseOf(y.GetType()) is { } yCase && xCase != yCase)
            return new StateDifference(path, ObjectText.Of(x), ObjectText.Of(y));

        var members = MemberPairs.Of(x.GetType(), y.GetType());
        var areCopies = x.GetType() != y.GetType() && !DataMembers.IsOfLibrary(x.GetType()) && !DataMembers.IsOfLibrary(y.GetType());
        if (members.Pairs.Count == 0 && !areCopies)
            return Same(x, y) ? null : new StateDifference(path, ObjectText.Of(x), ObjectText.Of(y));
        foreach (var member in members.Unpaired) skipped?.Invoke(member);
        return members.Pairs
            .Select(pair => Find(pair.Old.GetValue(x), pair.New.GetValue(y), $"{path}.{pair.Name}", depth + 1))
            .FirstOrDefault(static difference => difference is not null);
    }

    /// <summary>
    /// The position of a type among the cases of its union; <see langword="null"/> if it is not a case. Copies of a union have other names,
    /// but the same positions.
    /// </summary>
    private static int? CaseOf(Type type)
    {
        var unions = type.GetInterfaces().ToList();
        for (var parent = type.BaseType; parent is not null; parent = parent.BaseType) unions.Add(parent);
        foreach (var union in unions)
        {
            // A union that lists no cases has them as nested types.
            var cases = union.GetCustomAttribute<GossipUnionAttribute>(inherit: false) is { Cases.IsEmpty: false } listed
                ? listed.Cases
                : [.. union.GetNestedTypes(BindingFlags.Public | BindingFlags.NonPublic).Where(union.IsAssignableFrom)];
            if (cases.IndexOf(type) is var position and >= 0) return position;
        }

        return null;
    }

    // Two versions may have different types for one value. Numbers are equal if they have the same value.
    private static bool Same(object? x, object? y)
    {
        if (Equals(x, y)) return true;
        if (x is null || y is null || x.GetType() == y.GetType()) return false;
        return x is Enum old && y is Enum present ? SameValue(old, present) : ToNumber(x) is { } number && number == ToNumber(y);
    }

    /// <summary>Values of enums are equal if their names are, or if the number is and neither enum has the other name.</summary>
    private static bool SameValue(Enum old, Enum present)
    {
        var (before, after) = (old.ToString().Split(", "), present.ToString().Split(", "));
        return before.SequenceEqual(after)
            || (old.ToString("D") == present.ToString("D")
                && !before.Except(after).Intersect(Enum.GetNames(present.GetType())).Any()
                && !after.Except(before).Intersect(Enum.GetNames(old.GetType())).Any());
    }

    private static decimal? ToNumber(object value)
    {
        if (value is not IFormattable formattable || value is Enum) return null;
        var text = formattable.ToString(null, CultureInfo.InvariantCulture);
        return decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    private StateDifference? FindInDictionaries(IDictionary xs, IDictionary ys, string path, int depth)
    {
        var left = ys.Keys.Cast<object>().ToList();
        foreach (DictionaryEntry entry in xs)
        {
            var item = $"{path}[{ObjectText.Of(entry.Key)}]";
            if (FindKey(ys, left, entry.Key, depth) is not { } key) return new StateDifference(item, ObjectText.Of(entry.Value), Missing);
            if (Find(entry.Value, ys[key], item, depth + 1) is { } difference) return difference;
            left.Remove(key);
        }

        return left is [var added, ..] ? new StateDifference($"{path}[{ObjectText.Of(added)}]", Missing, ObjectText.Of(ys[added])) : null;
    }

    /// <summary>Finds a key that may have another type in the other version.</summary>
    private object? FindKey(IDictionary others, List<object> keys, object key, int depth) =>
        keys is [var first, ..] && first.GetType() == key.GetType()
            ? others.Contains(key) ? key : null
            : keys.Find(other => Find(key, other, "", depth + 1) is null);

    private StateDifference? FindInSequences(IEnumerable xs, IEnumerable ys, string path, int depth)
    {
        var (xItems, yItems) = (ToList(xs), ToList(ys));
        for (var i = 0; i < Math.Max(xItems.Count, yItems.Count); i++)
        {
            var item = $"{path}[{i}]";
            if (i >= xItems.Count) return new StateDifference(item, Missing, ObjectText.Of(yItems[i]));
            if (i >= yItems.Count) return new StateDifference(item, ObjectText.Of(xItems[i]), Missing);
            if (Find(xItems[i], yItems[i], item, depth + 1) is { } difference) return difference;
        }

        return null;
    }

    // Equal hash sets may enumerate their items in different orders.
    private static List<object?> ToList(IEnumerable items)
    {
        var isSet = items.GetType().GetInterfaces()
            .Any(static type => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ISet<>));
        var list = items.Cast<object?>();
        return isSet ? [.. list.OrderBy(ObjectText.Of, StringComparer.Ordinal)] : [.. list];
    }
}
