using Scuttlegen.Crdt.Diff;
using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt;

/// <content>Prepares edits from a whole new text.</content>
public sealed partial class ReplicatedText
{
    /// <summary>
    /// Prepares the edits that turn this text into <paramref name="text"/>, such as the content of a text box after the user has typed.
    /// They change only what differs, so concurrent edits elsewhere stay. Dispatch each in an action of its own, in their order:
    /// <code>
    /// foreach (var edit in shown.PrepareEditsTo(box.Text, box.CaretIndex)) store.Dispatch(new Edited(edit));
    /// </code>
    /// </summary>
    /// <remarks>
    /// <para>
    /// The diff compares lines, and then words. A changed word is replaced as a whole, unless one insertion or deletion explains the
    /// change. Moved text is deleted and inserted again. The search has a budget of steps in proportion to the texts. Past it, the edits
    /// replace more than is needed, but still give <paramref name="text"/>. So the diff takes O(m log m) time and O(m) memory for m
    /// characters, and equal arguments give equal edits.
    /// </para>
    /// <para>
    /// All edits refer only to characters of this text. So other updates may come between them, and if one is rejected, the others still
    /// take effect. The parts of a long insertion are ordered by their dots: one source must apply them, with ascending dots.
    /// </para>
    /// </remarks>
    /// <param name="text">The whole new text.</param>
    /// <param name="caret">
    /// The index of the caret in <paramref name="text"/>: behind what the user inserted, or where the user deleted. It decides where
    /// several places give the same text, as when "a" is typed into "aa". Without it, edges of lines and words are preferred.
    /// </param>
    /// <returns>The edits; none if the texts are equal. Each takes at most 16 KiB when it is encoded, also as a short edit.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="text"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentException"><paramref name="text"/> has a lone surrogate.</exception>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="caret"/> is outside <paramref name="text"/>.</exception>
    public IReadOnlyList<Edit> PrepareEditsTo(string text, int? caret = null)
    {
        var packer = new TextEditPacker();
        foreach (var difference in DifferencesTo(text, caret)) Pack(packer, difference, text);
        return packer.Finish();
    }

    /// <summary>
    /// Prepares one edit that turns this text into <paramref name="text"/>. Prefer <see cref="PrepareEditsTo"/>, which has neither of the
    /// limits below.
    /// </summary>
    /// <remarks>
    /// It makes the same diff, but one edit can insert in one place only. So it replaces everything from the first insertion to the last,
    /// and text that somebody else deletes there at the same time returns. The edit may also be too large for an action.
    /// </remarks>
    /// <param name="text">The whole new text.</param>
    /// <exception cref="ArgumentNullException"><paramref name="text"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentException"><paramref name="text"/> has a lone surrogate.</exception>
    public Edit PrepareChangeTo(string text)
    {
        var differences = DifferencesTo(text, caret: null);
        var (inserted, place) = ("", default(Insertion));
        if (differences.FindIndex(static difference => difference.NewLength > 0) is >= 0 and var first)
        {
            var last = differences.FindLastIndex(static difference => difference.NewLength > 0);
            var joined = differences[first] = differences[first].Through(differences[last]);
            differences.RemoveRange(first + 1, last - first);
            (inserted, place) = (text[joined.NewStart..joined.NewEnd], PlaceOf(joined));
        }

        var deleted = new List<IdRun>();
        foreach (var difference in differences)
        {
            foreach (var run in PrepareDeletion(difference.OldStart, difference.OldLength)) IdRun.Append(deleted, run);
        }

        return new Edit(inserted, place, [.. deleted]);
    }

    // Insertions come first: if dispatching stops half-way, the replaced text is still there.
    private void Pack(TextEditPacker packer, Difference difference, string text)
    {
        if (difference.NewLength > 0) packer.Insert(PlaceOf(difference), text[difference.NewStart..difference.NewEnd]);
        packer.Delete(PrepareDeletion(difference.OldStart, difference.OldLength));
    }

    private List<Difference> DifferencesTo(string text, int? caret)
    {
        ArgumentNullException.ThrowIfNull(text);
        RequireWholeCharacters(text);
        ArgumentOutOfRangeException.ThrowIfNegative(caret ?? 0, nameof(caret));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(caret ?? 0, text.Length, nameof(caret));
        return TextDiff.Find(ToString(), text, caret);
    }

    /// <summary>
    /// A replacement goes inside the text that it replaces, behind the first character. So what others insert at either end of that text
    /// stays on its side.
    /// </summary>
    private Insertion PlaceOf(Difference difference)
    {
        var firstWidth = difference.OldLength > 1 && char.IsHighSurrogate(Substring(difference.OldStart, 1)[0]) ? 2 : 1;
        return PrepareInsertion(difference.OldStart + (difference.OldLength > firstWidth ? firstWidth : 0));
    }
}
