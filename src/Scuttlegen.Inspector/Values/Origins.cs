using System.Globalization;

namespace Scuttlegen.Inspector;

/// <summary>Follows a part of a value back through a change.</summary>
internal static class Origins
{
    /// <summary>Finds the place that a part had before a change.</summary>
    /// <param name="before">The whole value before the change.</param>
    /// <param name="after">The whole value after it.</param>
    /// <param name="path">The keys that lead to the part in <paramref name="after"/>.</param>
    /// <returns>The keys that lead to the part in <paramref name="before"/>; <see langword="null"/> if the change has set it.</returns>
    public static string[]? Find(Value before, Value after, string[] path)
    {
        if (after.IsSameAs(before)) return path;
        if (path is not [var key, .. var rest] || before.Form != after.Form || before.Type != after.Type) return null;
        var formerKey = after.Form == ValueForm.List ? FindFormerKey(before, after, key) : key;
        if (formerKey is null) return null;
        var (old, now) = (before.Find([formerKey]), after.Find([key]));

        // A reducer that is not deterministic may not make the part at all when it runs again.
        if (old is null || now is null) return old is null && now is null ? path : null;
        return Find(old, now, rest) is { } inner ? [formerKey, .. inner] : null;
    }

    /// <summary>Finds the keys that led to a part before a change that has set it; <see langword="null"/> if the part is new.</summary>
    public static string[]? FindReplaced(Value before, Value after, string[] path)
    {
        if (path is not [var key, .. var rest]) return path;
        var formerKey = after.Form == ValueForm.List && before.Form == ValueForm.List ? FindFormerKey(before, after, key) : key;
        if (formerKey is null || before.Form != after.Form) return null;
        return (before.Find([formerKey]), after.Find([key])) is ({ } old, { } now) && FindReplaced(old, now, rest) is { } inner
            ? [formerKey, .. inner]
            : null;
    }

    private static string? FindFormerKey(Value before, Value after, string key) =>
        ListEdit.Between([.. before.Parts], [.. after.Parts]).FindFormerIndex(int.Parse(key, CultureInfo.InvariantCulture)) is { } index
            ? Scalar.Print(index)
            : null;
}
