using Scuttlegen.Wire;

namespace Scuttlegen.Inspector;

/// <summary>Says the marks of a rich text in words. Their JSON has only their released bytes.</summary>
internal static class MarksText
{
    private const string Marks = "Scuttlegen.Crdt.TextMarks", Edit = Marks + ".Edit";

    /// <summary>A line such as <c>bold ×2, block “h1”, not italic</c>; <see langword="null"/> for other types.</summary>
    public static string? TryDescribe(string type, ReadOnlySpan<byte> bytes)
    {
        if (type is not (Marks or Edit)) return null;

        // The sources come first, then the keys with their values, then the marks.
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader();
        reader.SkipValue();
        var styles = new string[reader.ReadArrayHeader() / 2];
        for (var i = 0; i < styles.Length; i++) styles[i] = ReadStyle(ref reader);
        var marks = new string[reader.ReadArrayHeader()];
        for (var i = 0; i < marks.Length; i++) marks[i] = FindStyle(reader.SkipValue(), type == Marks) is { } at ? styles[at] : "erased";
        var counted = marks.Order(StringComparer.Ordinal).CountBy(static style => style)
            .Select(static same => same.Value == 1 ? same.Key : $"{same.Key} ×{Scalar.Print(same.Value)}");
        return marks.Length == 0 ? "no marks" : string.Join(", ", counted);
    }

    private static string ReadStyle(ref CborReader reader)
    {
        var key = reader.ReadString();
        if (reader.TryReadNull()) return $"not {key}";
        var value = reader.ReadString();
        return value == "true" ? key : $"{key} “{value}”";
    }

    private static int? FindStyle(ReadOnlySpan<byte> mark, bool hasStamp)
    {
        var reader = new CborReader(mark);
        reader.ReadArrayHeader();

        // An anchor is an end of the text, a new character with its offset, or a character with its sequence and number.
        for (var anchor = 0; anchor < 2; anchor++) reader.SkipValues(reader.ReadUInt64() switch { < 3 => 0, < 5 => 1, _ => 2 });
        if (hasStamp) reader.SkipValues(3);
        return reader.TryReadNull() ? null : reader.ReadInt32();
    }
}
