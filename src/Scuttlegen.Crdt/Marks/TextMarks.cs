using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Causality;
using Scuttlegen.Crdt.Collections;
using Scuttlegen.Crdt.Marks;
using Scuttlegen.Crdt.Sequences;
using Scuttlegen.Runtime;

namespace Scuttlegen.Crdt;

/// <summary>
/// A rich-text CRDT, based on Peritext: the formatting of a <see cref="ReplicatedText"/>. It lies beside the text, which stays plain.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> a mark gives a key a value between two anchors, which stick to characters. For each character and key, the covering
/// mark with the latest stamp wins. A mark whose anchor the text lacks covers nothing until that character arrives.
/// </para>
/// <para>
/// <b>Known keys:</b> <c>bold</c>, <c>italic</c>, <c>underline</c>, <c>strike</c> and <c>code</c> have the value <c>true</c>.
/// <c>script</c> is <c>super</c> for raised text, or <c>sub</c> for lowered text. <c>link</c>
/// has a URL. Each comment has a key of its own, <c>comment:</c> and its id. <c>block</c> counts only on the newline at the end of a line.
/// Its values are <c>h1</c> to <c>h6</c>, <c>quote</c>, <c>code</c>, <c>bullet</c> and <c>ordered</c>, and for indented list items
/// <c>bullet:1</c> to <c>bullet:8</c> and <c>ordered:1</c> to <c>ordered:8</c>. Links, comments and blocks do not grow when one types at
/// their end. All other keys do, also unknown ones.
/// </para>
/// <para>
/// <b>Put both edits into one action,</b> and apply them with the same dot:
/// <code>
/// new Note(note.Text.Apply(action.Edit, context), note.Marks.Apply(action.Marks, context))
/// </code>
/// </para>
/// <para>
/// <b>Merge:</b> the union of the marks. Of marks with equal anchors and key, only the latest stays. A delta is a value with the new marks.
/// </para>
/// <para>
/// <b>Complexity,</b> for m marks on n characters: applying a mark takes O(log m). The first use with a text sorts the anchors, in
/// O(m log n). Values that descend from each other share that work: later, a key stroke takes O(log m log n), and a new mark that plus
/// the anchors within it. If a mark or a character vanishes, the anchors are sorted again. Marks that wait are checked at each change.
/// </para>
/// <para>
/// G. Litt, S. Lim, M. Kleppmann, P. van Hardenberg, "Peritext: A CRDT for Collaborative Rich Text Editing", CSCW 2022.
/// </para>
/// </remarks>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class TextMarks : IDeltaCrdt<TextMarks, TextMarks>
{
    private readonly MarkMap _marks;

    // Null in the empty value, from which all documents descend.
    private readonly RecentLayouts? _layouts;

    private TextMarks(MarkMap marks, RecentLayouts? layouts) => (_marks, _layouts) = (marks, layouts);

    /// <summary>No marks.</summary>
    public static TextMarks Empty { get; } = new(default, null);

    internal MarkMap All => _marks;

    /// <summary>An object that all versions of these marks share.</summary>
    internal object Lineage => (object?)_layouts ?? this;

    private string Printed => Printer.Pairs(Styles());

    /// <summary>The first keys and values, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Applies a prepared edit. Its later marks win over its earlier ones. O(log m) for each of its marks.</summary>
    /// <param name="edit">The edit; <see langword="null"/> changes nothing.</param>
    /// <param name="dot">The dot with which the text edit of the same action is applied.</param>
    /// <param name="stamp">
    /// In a reducer, use the overload that takes the context. Outside a store, pass the writer's own source and a logical time greater than
    /// that of every mark seen so far.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence or the stamp's logical time is 0.</exception>
    public Mutation<TextMarks, TextMarks> Apply(Edit? edit, Dot dot, Stamp stamp)
    {
        dot.Validate(nameof(dot));
        if (stamp.Time == 0) throw new ArgumentOutOfRangeException(nameof(stamp), "A stamp's logical time begins at 1.");
        if (edit is null) return new(this, Empty);
        var (author, added) = (new Author(dot.Source), default(MarkMap));
        var rejected = RejectedEdits.AreOffered ? new RejectedAnchors() : null;
        for (var index = 0; index < edit.Marks.Length; index++)
        {
            var (prepared, style) = edit.Marks[index];
            if (WithDot(prepared.Start) is not { } start || WithDot(prepared.End) is not { } end) continue;
            var slot = new Slot(new Extent(start, end), style.KeyHash);
            added = added.Set(slot, new Mark(slot, style, stamp, dot.N + (ulong)index, rejected?.FallbackFor(slot.Extent)));
        }

        return With(added);

        // No character has a number past the last one.
        TextAnchor? WithDot(TextAnchor anchor) => !anchor.IsNew ? anchor : anchor.Id.N > uint.MaxValue - dot.N ? null : new TextAnchor(
            anchor.Kind == AnchorKind.BeforeNew ? AnchorKind.Before : AnchorKind.After, new Id(author, dot.Sequence, dot.N + anchor.Id.N));
    }

    /// <summary>
    /// Erases the keys and values of marks that show nowhere in <paramref name="text"/>: those on deleted characters, those that were
    /// replaced or removed, and those that wait. Nothing visible changes. O(m log n).
    /// </summary>
    /// <remarks>
    /// An erased mark keeps its anchors, its stamp and a 32-bit hash of its key, so merging a stale replica does not bring it back. It
    /// covers nothing, also no text that arrives later. The hash can confirm a guess of the key: give comments random ids.
    /// </remarks>
    /// <param name="text">The text that the marks belong to.</param>
    /// <exception cref="ArgumentNullException"><paramref name="text"/> is <see langword="null"/>.</exception>
    public Mutation<TextMarks, TextMarks> EraseHidden(ReplicatedText text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var (shown, keys, erased) = (new HashSet<Slot>(), new HashSet<string>(), default(MarkMap));
        foreach (var (start, end, winners) in MarkedText.Of(_marks, text).Layout.SegmentsIn(0, text.Length + 1))
        {
            foreach (var (key, mark) in winners)
            {
                var counts = key == FormatKeys.Block ? text.NewlinesIn(start, end).Any() : start < text.Length;
                if (counts && mark.Style!.Value is not null && shown.Add(mark.Slot)) keys.Add(key);
            }
        }

        foreach (var (slot, mark) in _marks)
        {
            // A removal may hide a part of a mark that shows elsewhere.
            if (mark.Style is { } style && !(style.Value is null ? keys.Contains(style.Key) : shown.Contains(slot)))
                erased = erased.Set(slot, mark with { Style = null, Fallback = null });
        }

        return With(erased);
    }

    /// <inheritdoc/>
    public TextMarks Merge(TextMarks other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Merge(other._marks);
    }

    /// <inheritdoc/>
    public TextMarks MergeDelta(TextMarks delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Merge(delta._marks);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(TextMarks other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return other.Merge(this).Equals(other);
    }

    /// <summary>Whether both hold the same marks, with the same anchors and stamps.</summary>
    public bool Equals([NotNullWhen(true)] TextMarks? other) =>
        other is not null && MarkMap.AreEqual(_marks, other._marks, default(OwnEquality<Mark>));

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as TextMarks);

    /// <inheritdoc/>
    public override int GetHashCode() => _marks.Count;

    /// <summary>Whether both hold the same marks, with the same anchors and stamps.</summary>
    public static bool operator ==(TextMarks? left, TextMarks? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in a mark.</summary>
    public static bool operator !=(TextMarks? left, TextMarks? right) => !(left == right);

    internal bool Holds(Mark mark) => _marks.TryGetValue(mark.Slot, out var held) && held == mark;

    internal Layout LayoutOn(ReplicatedText text) => On(text).Layout;

    private IEnumerable<KeyValuePair<string, string?>> Styles()
    {
        foreach (var (_, mark) in _marks)
        {
            if (mark.Style is { } style) yield return new(style.Key, style.Value);
        }
    }

    private MarkedText On(ReplicatedText text) => _layouts?.Get(_marks, text) ?? MarkedText.Of(_marks, text);

    private Mutation<TextMarks, TextMarks> With(MarkMap added) => new(Merge(added), Empty.Merge(added));

    private TextMarks Merge(MarkMap other)
    {
        var marks = _marks.Merge(other, default(UnionRule<Slot, Mark, Greater>));
        return MarkMap.AreSame(marks, _marks) ? this : new TextMarks(marks, _layouts ?? new RecentLayouts());
    }

    private readonly struct Greater : IJoin<Mark>
    {
        public Mark Join(Mark left, Mark right) => left.CompareTo(right) >= 0 ? left : right;
    }
}
