namespace Scuttlegen.Crdt;

/// <summary>A run of characters that have the same formats.</summary>
/// <param name="Index">Where the run begins, in UTF-16 code units.</param>
/// <param name="Text">The characters. Empty for the last line's newline, which is not stored.</param>
/// <param name="Formats">The values by key, in the ordinal order of the keys. Other peers wrote them: check them before use.</param>
public readonly record struct FormattedSpan(int Index, string Text, IReadOnlyDictionary<string, string> Formats);
