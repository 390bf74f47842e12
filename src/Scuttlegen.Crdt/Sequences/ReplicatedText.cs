using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Text;
using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt;

/// <summary>
/// A text CRDT for collaborative editing, based on FugueMax. Concurrent insertions at the same position appear one after the other, with as
/// little interleaving as possible. A deletion removes only the characters that its author observed.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> each character has a <see cref="Dot"/> as its id. The characters form a tree: each is a child of a character that was
/// its neighbour when it was inserted. The text is the in-order traversal of that tree. Text that was inserted between two characters stays
/// between them. Deleted characters stay as tombstones without content, because others may have inserted next to them.
/// </para>
/// <para>
/// <b>Ties:</b> concurrent insertions directly after the same character are ordered by their right origin: the character that followed when
/// the author typed. The insertion with the later right origin comes first. With equal right origins, the smaller dot comes first. Among
/// insertions directly before the same character, the smaller dot also comes first. This order is FugueMax, which is maximally
/// non-interleaving.
/// </para>
/// <para>
/// <b>Units:</b> indices and lengths are in UTF-16 code units, as in a <see cref="string"/>. A character is a Unicode scalar value. It is
/// inserted and deleted as a whole, so no edit splits a surrogate pair. But concurrent edits can split a grapheme cluster, such as a letter
/// with combining marks, or an emoji of several parts.
/// </para>
/// <para>
/// <b>In reducers, take the edit from the action.</b> An index is only valid in the text that the author saw. At the update's position in
/// the total order, the text may be different. So prepare the edit when you dispatch, and apply it in the reducer:
/// <code>
/// store.Dispatch(state => new Edited(state.Text.PrepareInsert(index, "word")));
/// …
/// state with { Text = state.Text.Apply(action.Edit, context) }
/// </code>
/// </para>
/// <para>
/// <b>Merge:</b> the union of the characters and of the deletions. A change that refers to a missing character waits, and is not visible
/// (<see cref="IsWaiting"/>). It takes effect when that character arrives.
/// </para>
/// <para>
/// <b>Complexity,</b> for n runs of consecutively inserted characters, including deleted runs: an edit, or merging one edit's delta, takes
/// O(log n + length). If others inserted at the same position, add the number of their runs there. Merging another text of m runs visits
/// all of them: O(m log n), plus that same addition for each new run.
/// </para>
/// <para>
/// A waiting change is checked again only when a character that it refers to arrives, or another change of the same characters. So deltas
/// may arrive in any order at little cost. Memory depends on the runs: each character that extends a run costs two bytes. The text is
/// immutable, so a snapshot is just a reference.
/// </para>
/// <para>
/// M. Weidner, M. Kleppmann, "The Art of the Fugue: Minimizing Interleaving in Collaborative Text Editing", 2023 (FugueMax).
/// </para>
/// </remarks>
[DebuggerDisplay("{DebuggerDisplay,nq}")]
public sealed partial class ReplicatedText : IDeltaCrdt<ReplicatedText, ReplicatedText.Delta>
{
    private const int ShownInDebugger = 60;

    private readonly Sequence<TextSlice> _sequence;

    private ReplicatedText(in Sequence<TextSlice> sequence) => _sequence = sequence;

    /// <summary>The empty text, without tombstones.</summary>
    public static ReplicatedText Empty { get; } = new(default);

    /// <summary>The length in UTF-16 code units. O(1).</summary>
    public int Length => _sequence.Width;

    /// <summary>Whether some changes are waiting, because they refer to changes that have not arrived.</summary>
    public bool IsWaiting => !_sequence.Waiting.IsEmpty;

    private string DebuggerDisplay
    {
        get
        {
            var text = Substring(0, Math.Min(Length, ShownInDebugger));
            return $"\"{text}{(Length > ShownInDebugger ? "…" : "")}\"{(IsWaiting ? ", waiting" : "")}";
        }
    }

    /// <summary>The text. O(n + length).</summary>
    public override string ToString()
    {
        var text = new StringBuilder(Length);
        foreach (var part in _sequence.VisibleParts()) text.Append(part.Content.Text);
        return text.ToString();
    }

    /// <summary>A part of the text. O(log n + length).</summary>
    /// <param name="startIndex">Where it begins, in UTF-16 code units.</param>
    /// <param name="length">How long it is, in UTF-16 code units.</param>
    /// <exception cref="ArgumentOutOfRangeException">The part is not within the text.</exception>
    public string Substring(int startIndex, int length)
    {
        RequireRange(startIndex, length);
        if (length == 0) return "";
        var text = new StringBuilder(length);
        var skipped = _sequence.FindWidth(startIndex, out var place);
        while (text.Length < length)
        {
            var part = place.Piece.Content.Text.AsSpan(skipped);
            text.Append(part[..Math.Min(part.Length, length - text.Length)]);
            skipped = 0;
            if (text.Length < length) _sequence.MoveToNextVisible(ref place);
        }

        return text.ToString();
    }

    /// <summary>Creates an anchor directly before the character at <paramref name="index"/>, or at the end. O(log n).</summary>
    /// <param name="index">From 0 to <see cref="Length"/>. An index inside a surrogate pair means the character of that pair.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is outside the text.</exception>
    public SequenceAnchor AnchorAt(int index)
    {
        RequireRange(index, 0);
        if (index == Length) return default;
        var width = _sequence.FindWidth(index, out var place);
        place.Offset = Sequence<TextSlice>.OffsetOfWidth(place.Piece, width);
        return new SequenceAnchor(place.Id.Dot);
    }

    /// <summary>Creates an anchor at <paramref name="index"/> that sticks to the character before it, or to the next. O(log n).</summary>
    /// <param name="index">From 0 to <see cref="Length"/>. An index inside a surrogate pair means the character of that pair.</param>
    /// <param name="sticksToPrevious">
    /// Whether the anchor stays directly behind the character before the index, or at the start. Text that is inserted at the anchor then
    /// comes after it. Use this for a caret, and for the end of a range that should not grow.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is outside the text.</exception>
    public SequenceAnchor AnchorAt(int index, bool sticksToPrevious)
    {
        if (!sticksToPrevious) return AnchorAt(index);
        RequireRange(index, 0);
        return (index == 0 ? default : AnchorAt(index - 1)) with { SticksToPrevious = true };
    }

    /// <summary>Finds the current index of an anchor. O(log n).</summary>
    /// <returns>
    /// The index of the anchor's character, or the index behind it if the anchor sticks to the previous character. For a deleted
    /// character, the index of its tombstone. −1 if the character has not arrived yet.
    /// </returns>
    public int IndexOf(SequenceAnchor anchor)
    {
        if (anchor.Element is not { } dot) return anchor.SticksToPrevious ? 0 : Length;
        return _sequence.IndexOf(new Id(_sequence.AuthorOf(dot.Source), dot.Sequence, dot.N), behind: anchor.SticksToPrevious);
    }

    /// <inheritdoc/>
    public ReplicatedText Merge(ReplicatedText other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (ReferenceEquals(this, other)) return this;
        var sequence = _sequence;
        var listener = default(NoListener<TextSlice>);
        sequence.Merge(other._sequence, ref listener);
        return With(sequence);
    }

    /// <inheritdoc/>
    public ReplicatedText MergeDelta(Delta delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return With(delta.Pieces.Span);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(ReplicatedText other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return other.Merge(this).Equals(other);
    }

    /// <summary>Whether both have the same characters, dots, positions and tombstones.</summary>
    /// <remarks>To compare only the visible text, compare the results of <see cref="ToString"/>.</remarks>
    public bool Equals([NotNullWhen(true)] ReplicatedText? other) => ReferenceEquals(this, other) || (other is not null && _sequence.HasSameBytes(other._sequence));

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as ReplicatedText);

    /// <inheritdoc/>
    public override int GetHashCode() => _sequence.GetValueHashCode();

    /// <summary>Whether both have the same characters, dots, positions and tombstones.</summary>
    public static bool operator ==(ReplicatedText? left, ReplicatedText? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in characters, dots, places or deletions.</summary>
    public static bool operator !=(ReplicatedText? left, ReplicatedText? right) => !(left == right);

    private void RequireRange(int index, int length)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(index, Length);
        ArgumentOutOfRangeException.ThrowIfNegative(length);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(length, Length - index);
    }

    private ReplicatedText With(ReadOnlySpan<Piece<TextSlice>> pieces)
    {
        var sequence = _sequence;
        var listener = default(NoListener<TextSlice>);
        sequence.Take(pieces, ref listener);
        return With(sequence);
    }

    private ReplicatedText With(in Sequence<TextSlice> sequence) => sequence.IsSameAs(_sequence) ? this : new ReplicatedText(sequence);
}
