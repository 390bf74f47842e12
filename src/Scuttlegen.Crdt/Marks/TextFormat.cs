namespace Scuttlegen.Crdt;

/// <summary>One format on a range of a text, by positions, as editors report and take it.</summary>
/// <param name="Index">
/// Where the range begins, in UTF-16 code units. The length of the text stands for the last line's newline, which is not stored.
/// </param>
/// <param name="Length">How many code units the range has.</param>
/// <param name="Key">The name of the format. <see cref="TextMarks"/> lists the known keys.</param>
/// <param name="Value">The value; <see langword="null"/> removes the format.</param>
public readonly record struct TextFormat(int Index, int Length, string Key, string? Value);
