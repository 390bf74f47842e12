using System.Text.Unicode;
using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt;

public sealed partial class ReplicatedText
{
    /// <summary>
    /// Prepares the insertion of <paramref name="text"/> at <paramref name="index"/>. Put the result into the action. O(log n + length).
    /// </summary>
    /// <inheritdoc cref="PrepareReplace"/>
    public Edit PrepareInsert(int index, string text) => PrepareReplace(index, 0, text);

    /// <summary>
    /// Prepares the deletion of the characters that are in the given range now. Put the result into the action. O(log n + length).
    /// </summary>
    /// <inheritdoc cref="PrepareReplace"/>
    public Edit PrepareDelete(int index, int length) => PrepareReplace(index, length, "");

    /// <summary>
    /// Prepares an edit that replaces the characters in the given range with <paramref name="text"/>. Put the result into the action.
    /// The new text gets the formats of the text that it replaces. O(log n + length).
    /// </summary>
    /// <param name="index">The position, in UTF-16 code units.</param>
    /// <param name="length">The length to delete, in UTF-16 code units.</param>
    /// <param name="text">The text to insert.</param>
    /// <exception cref="ArgumentNullException"><paramref name="text"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The range is not within the text.</exception>
    /// <exception cref="ArgumentException">
    /// The range begins or ends inside a surrogate pair, or <paramref name="text"/> has a lone surrogate.
    /// </exception>
    public Edit PrepareReplace(int index, int length, string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        RequireRange(index, length);
        RequireWholeCharacters(text);
        var deleted = PrepareDeletion(index, length);
        if (text.Length == 0) return new Edit(text, default, deleted);

        // A reducer computes this place anew in each replay. Another place would change the state that stored logs give.
        if (Runtime.RejectedEdits.IsReducing) return new Edit(text, PrepareInsertion(index), deleted);

        // A mark begins at its first character. So the new text goes after the first one that it replaces.
        var firstWidth = length > 1 && char.IsHighSurrogate(Substring(index, 1)[0]) ? 2 : Math.Min(length, 1);
        return new Edit(text, PrepareInsertion(index + firstWidth), deleted);
    }

    /// <summary>
    /// Applies a prepared edit. It inserts the text between the neighbours that its author saw, and deletes the characters that its author
    /// saw. O(log n + length).
    /// </summary>
    /// <remarks>
    /// In a store that keeps places, the edit may refer to characters whose insertion was rejected. These are first inserted as tombstones,
    /// and the delta holds them too.
    /// </remarks>
    /// <param name="edit">The edit.</param>
    /// <param name="dot">
    /// The dot of the first inserted character. The others get the next numbers within the same update. No two characters may share a dot,
    /// or replicas can differ. So if one update makes several edits, leave as many numbers between their dots as their texts are long.
    /// </param>
    /// <returns>The new value, and a delta with the edit's characters and deletions.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="edit"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The dot's sequence is 0, or too few numbers follow the dot's number for all characters.
    /// </exception>
    public Mutation<ReplicatedText, Delta> Apply(Edit edit, Dot dot)
    {
        ArgumentNullException.ThrowIfNull(edit);
        dot.Validate(nameof(dot));
        var content = new TextSlice(edit.Text);
        var count = content.Count;
        var first = FirstIdOf(dot, count);
        var inserted = Insertion.RunsOf(first, count);
        var missing = MissingTombstones<TextSlice>.For(_sequence, edit.Insertion, moved: default, edit.Deleted);
        var pieces = new Piece<TextSlice>[missing.Length + inserted + edit.Deleted.Length];
        missing.AsSpan().CopyTo(pieces);
        if (count > 0) edit.Insertion.Owned(_sequence).Place(pieces.AsSpan(missing.Length), first, count, content);
        return Take(pieces, missing.Length + inserted, edit.Deleted);
    }

    /// <summary>
    /// Records an edit without applying it: nothing is inserted or deleted. Unlike an edit that a guard refuses, it keeps its positions as
    /// tombstones. So text that was later typed next to it becomes visible. O(log n + length).
    /// </summary>
    /// <param name="edit">The edit.</param>
    /// <param name="dot">The dot that <c>Apply</c> would get.</param>
    /// <inheritdoc cref="Apply(Edit, Dot)" path="/exception"/>
    public ReplicatedText Reject(Edit edit, Dot dot)
    {
        ArgumentNullException.ThrowIfNull(edit);
        dot.Validate(nameof(dot));
        var content = new TextSlice(edit.Text);
        var (runs, deletions) = edit.Insertion.Owned(_sequence).PlaceAndDelete(FirstIdOf(dot, content.Count), content, content.Count);
        var missing = MissingTombstones<TextSlice>.For(_sequence, edit.Insertion, moved: default, deleted: []);
        return With([.. missing, .. deletions]).With(runs);
    }

    /// <summary>
    /// Erases the characters that wait for an edit which has not arrived (<see cref="IsWaiting"/>). Nothing visible changes.
    /// Deleted and rejected characters need no erasure: they keep only their place. O(w log n) for w waiting runs.
    /// </summary>
    /// <remarks>
    /// The waiting characters are deleted. So they do not appear if the missing edit arrives after all, and a replica that already shows
    /// them loses them when it merges the erasure.
    /// </remarks>
    public Mutation<ReplicatedText, Delta> EraseHidden()
    {
        var deletions = _sequence.Waiting.DeletionsOfContent();
        return new(With(deletions), new Delta(Pieces<TextSlice>.Of(deletions)));
    }

    /// <summary>Inserts <paramref name="text"/>.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the text may differ from the one that the author saw, so an index may point elsewhere.
    /// There, use <see cref="PrepareInsert"/> and <c>Apply</c>.
    /// </remarks>
    /// <inheritdoc cref="Replace(int, int, string, Dot)"/>
    public Mutation<ReplicatedText, Delta> Insert(int index, string text, Dot dot) => Apply(PrepareInsert(index, text), dot);

    /// <summary>Deletes the characters that are in the given range now.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the text may differ from the one that the author saw, so an index may point elsewhere.
    /// There, use <see cref="PrepareDelete"/> and <c>Apply</c>.
    /// </remarks>
    /// <inheritdoc cref="PrepareReplace"/>
    public Mutation<ReplicatedText, Delta> Delete(int index, int length)
    {
        var deleted = PrepareDelete(index, length).Deleted;
        return Take(new Piece<TextSlice>[deleted.Length], 0, deleted);
    }

    /// <summary>Replaces the characters in the given range with <paramref name="text"/>.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the text may differ from the one that the author saw, so an index may point elsewhere.
    /// There, use <see cref="PrepareReplace"/> and <c>Apply</c>. Only those keep the formats of the replaced text.
    /// </remarks>
    /// <param name="index">The position, in UTF-16 code units.</param>
    /// <param name="length">The length to delete, in UTF-16 code units.</param>
    /// <param name="text">The text to insert.</param>
    /// <param name="dot">The first inserted character's dot; the others have the next numbers within the same update.</param>
    /// <exception cref="ArgumentNullException"><paramref name="text"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The range is not within the text, the dot's sequence is 0, or too few numbers follow the dot's number for all characters.
    /// </exception>
    /// <exception cref="ArgumentException">
    /// The range begins or ends inside a surrogate pair, or <paramref name="text"/> has a lone surrogate.
    /// </exception>
    public Mutation<ReplicatedText, Delta> Replace(int index, int length, string text, Dot dot) =>
        Apply(PrepareReplaceInFront(index, length, text), dot);

    // Reducers may have called Replace, and their logs must replay as before. So here the new text goes before the old.
    private Edit PrepareReplaceInFront(int index, int length, string text)
    {
        var edit = PrepareReplace(index, length, text);
        return text.Length == 0 || length == 0 ? edit : new Edit(text, PrepareInsertion(index), edit.Deleted);
    }

    private Id FirstIdOf(Dot dot, int count) => count > 0 && count - 1 > uint.MaxValue - dot.N
        ? throw new ArgumentOutOfRangeException(nameof(dot), "There are not enough numbers from the dot's on.")
        : new Id(_sequence.AuthorOf(dot.Source), dot.Sequence, dot.N);

    private Mutation<ReplicatedText, Delta> Take(Piece<TextSlice>[] pieces, int inserted, IdRun[] deleted)
    {
        for (var index = 0; index < deleted.Length; index++) pieces[inserted + index] = Piece<TextSlice>.Deletion(deleted[index].First, deleted[index].Count);
        var value = With(pieces);
        return ReferenceEquals(value, this) ? new(this, Delta.Empty) : new(value, new Delta(Pieces<TextSlice>.Of(pieces)));
    }

    private Insertion PrepareInsertion(int index)
    {
        if (index == 0) return _sequence.PrepareInsertion(behind: null);
        var width = _sequence.FindWidth(index - 1, out var place);
        place.Offset = Sequence<TextSlice>.OffsetOfWidth(place.Piece, width);
        if (place.Piece.Content.WidthOf(place.Offset + 1) != width + 1) throw BetweenSurrogates(nameof(index));
        return _sequence.PrepareInsertion(place);
    }

    private IdRun[] PrepareDeletion(int index, int length)
    {
        if (length == 0) return [];
        var runs = new List<IdRun>();
        var width = _sequence.FindWidth(index, out var place);
        place.Offset = Sequence<TextSlice>.OffsetOfWidth(place.Piece, width);
        if (place.Piece.Content.WidthOf(place.Offset) != width) throw BetweenSurrogates(nameof(index));
        return _sequence.PrepareDeletion(place, length, runs) == 0 ? [.. runs] : throw BetweenSurrogates(nameof(length));
    }

    private static ArgumentException BetweenSurrogates(string parameterName) => new("The place is between the two surrogates of one character.", parameterName);

    internal static void RequireWholeCharacters(string text)
    {
        var index = Utf16.IndexOfInvalidSubsequence(text);
        if (index >= 0) throw new ArgumentException($"The text has a lone surrogate at index {index}.", nameof(text));
    }
}
