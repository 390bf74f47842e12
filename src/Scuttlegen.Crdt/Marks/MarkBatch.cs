using System.Text;
using Scuttlegen.Crdt.Sequences;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt.Marks;

/// <summary>The marks of one action, up to a bounded size.</summary>
internal sealed class MarkBatch
{
    /// <summary>With the largest text edit, this leaves a quarter of an action for its other members.</summary>
    public const int MaxBytes = 8 * 1024;

    private readonly List<PreparedMark> _marks = [];
    private readonly HashSet<Source> _sources = [];
    private readonly HashSet<Style> _styles = [];

    // The heads of four arrays.
    private int _bytes = 4 * 3;

    public bool IsEmpty => _marks.Count == 0;

    /// <summary>Adds all marks, or none if they do not fit.</summary>
    public bool TryAdd(params ReadOnlySpan<PreparedMark> marks)
    {
        var (bytes, count) = (_bytes, _marks.Count);
        foreach (var mark in marks)
        {
            if ((_bytes += SizeOf(mark)) > MaxBytes) break;
            _marks.Add(mark);
        }

        if (_bytes <= MaxBytes) return true;
        _marks.RemoveRange(count, _marks.Count - count);
        _sources.Clear();
        _styles.Clear();
        foreach (var mark in _marks) SizeOf(mark);
        _bytes = bytes;
        return false;
    }

    public TextMarks.Edit? ToEdit() => IsEmpty ? null : new TextMarks.Edit([.. _marks]);

    /// <summary>Whether a mark with this key and value fits into an action, whatever its anchors.</summary>
    public static bool Fits(TextFormat format) => SizeOf(format.Key) + SizeOf(format.Value) <= MaxBytes - 256;

    public static ArgumentException TooLarge() => new($"The formats of one character take more than {MaxBytes} bytes.");

    private static int SizeOf(string? text) => 3 + Encoding.UTF8.GetByteCount(text ?? "");

    /// <summary>Also notes the mark's style and sources, which are written only once.</summary>
    private int SizeOf(PreparedMark mark)
    {
        var ((start, end), style) = mark;
        var strings = _styles.Add(style) ? SizeOf(style.Key) + SizeOf(style.Value) : 0;
        return 1 + SizeOf(start) + SizeOf(end) + 3 + strings;
    }

    private int SizeOf(TextAnchor anchor) =>
        anchor.Id.Author is { } author ? IdWriter.MaxPartsSize + (_sources.Add(author.Source) ? CborSize.Source : 0) : 1 + 3;
}
