namespace Scuttlegen.Crdt;

/// <summary>
/// A change of a text by positions, as editors report and take them. In a list of changes, the indices ascend, ranges do not overlap, and
/// all refer to the text before the first change. So apply a list from its last change to its first.
/// </summary>
/// <param name="Index">Where the change begins, in UTF-16 code units.</param>
/// <param name="DeletedLength">How many code units are deleted there.</param>
/// <param name="Text">The text that takes their place; empty for a deletion.</param>
public readonly record struct TextChange(int Index, int DeletedLength, string Text);
