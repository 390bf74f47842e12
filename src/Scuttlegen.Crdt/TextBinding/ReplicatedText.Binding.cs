using Scuttlegen.Crdt.Diff;
using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt;

/// <content>Connects a text with an editor, which knows only positions.</content>
public sealed partial class ReplicatedText
{
    /// <summary>
    /// Returns the changes that turn an earlier value of this text into this one. An editor that applies them keeps its caret in place.
    /// </summary>
    /// <remarks>
    /// Characters are compared by their dots, so a character that was deleted and typed again is a change. Characters may also vanish or
    /// return, as when an update is rejected. The result is right for any two texts. If one was made from the other by k edits, it takes
    /// O(k log n), because the parts that both share are skipped.
    /// </remarks>
    /// <param name="older">The value that the editor shows.</param>
    /// <returns>The changes, with unchanged text between any two of them.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="older"/> is <see langword="null"/>.</exception>
    public IReadOnlyList<TextChange> ChangesSince(ReplicatedText older)
    {
        ArgumentNullException.ThrowIfNull(older);
        return TextComparison.Compare(older._sequence, _sequence);
    }

    /// <summary>
    /// Prepares the edits for changes that an editor has made to this text. Dispatch each in an action of its own, in their order. They
    /// have the limits and guarantees of <see cref="PrepareEditsTo"/>, but need no diff. O(k log n + length) for k changes.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="changes"/>, or the text of one, is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">A change is outside the text, or begins before the previous one ends.</exception>
    /// <exception cref="ArgumentException">A change begins or ends inside a surrogate pair, or its text has a lone surrogate.</exception>
    public IReadOnlyList<Edit> PrepareEdits(IEnumerable<TextChange> changes)
    {
        ArgumentNullException.ThrowIfNull(changes);
        var (packer, end) = (new TextEditPacker(), 0);
        foreach (var (index, length, text) in changes)
        {
            ArgumentNullException.ThrowIfNull(text, nameof(changes));
            ArgumentOutOfRangeException.ThrowIfLessThan(index, end, nameof(changes));
            RequireRange(index, length);
            RequireWholeCharacters(text);
            end = index + length;
            Pack(packer, new Difference(index, end, 0, text.Length), text);
        }

        return packer.Finish();
    }
}
