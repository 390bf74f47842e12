namespace Scuttlegen.Crdt.Marks;

/// <summary>The keys that have a meaning, and how their marks behave.</summary>
internal static class FormatKeys
{
    public const string Bold = "bold", Italic = "italic", Underline = "underline", Strike = "strike", Code = "code";
    public const string Link = "link", Block = "block", Script = "script";

    public static bool IsKnown(string key) => key is Bold or Italic or Underline or Strike or Code or Script or Block || IsReference(key);

    /// <summary>Whether the key is that of a link or a comment. These do not grow when one types at their end.</summary>
    public static bool IsReference(string key) => key == Link || key.StartsWith("comment:", StringComparison.Ordinal);

    /// <summary>Whether a mark takes in what is typed at its end. The removal of a link does, so that the rest of it cannot grow.</summary>
    public static bool Grows(string key, string? value) => key != Block && (value is null || !IsReference(key));
}
