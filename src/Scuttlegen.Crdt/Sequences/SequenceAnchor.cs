using System.Diagnostics;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A stable position (cursor) in a <see cref="ReplicatedText"/> or <see cref="ReplicatedList{T}"/>. It stays directly before one element,
/// or at the end, while others edit. <c>default</c> is the end. With <see cref="SticksToPrevious"/>, it stays directly behind one element,
/// or at the start.
/// </summary>
/// <remarks>Use it for cursors, selections and comments. If the element is deleted, the anchor stays where the element was.</remarks>
/// <param name="Element">The dot of the element that the anchor sticks to; <see langword="null"/> at the end or the start.</param>
[DebuggerDisplay("{DebuggerDisplay,nq}")]
public readonly partial record struct SequenceAnchor(Dot? Element) : ICborCodec<SequenceAnchor>
{
    /// <summary>Whether <see cref="Element"/> comes before the anchor.</summary>
    public bool SticksToPrevious { get; init; }

    private string DebuggerDisplay => Description ?? "end";

    private string? Description => SticksToPrevious ? $"after {Element?.ToString() ?? "start"}" : Element?.ToString();

    /// <inheritdoc/>
    public static int GetMaxSize(SequenceAnchor value) => 1 + Dot.GetMaxSize(default) + (value.SticksToPrevious ? 1 : 0);

    /// <summary>
    /// Writes <c>[dot]</c>, or <c>[]</c> for the end. An anchor that sticks to the previous element is <c>[dot, null]</c>, or
    /// <c>[null, null]</c> for the start.
    /// </summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, SequenceAnchor value)
    {
        writer.WriteArrayHeader(value.SticksToPrevious ? 2 : value.Element is null ? 0 : 1);
        if (value.Element is { } element) Dot.Write(ref writer, element);
        else if (value.SticksToPrevious) writer.WriteNull();
        if (value.SticksToPrevious) writer.WriteNull();
    }

    /// <inheritdoc/>
    public static SequenceAnchor Read(ref CborReader reader)
    {
        var start = reader.Position;
        var items = reader.ReadArrayHeader();
        if (items == 0) return default;
        if (items > 2) Refuse.OutOfRange(start, $"An anchor has at most two items, not {items}");
        var sticksToPrevious = items == 2;
        reader.Enter();
        Dot? element = sticksToPrevious && reader.TryReadNull() ? null : Dot.Read(ref reader);
        if (sticksToPrevious && !reader.TryReadNull()) Refuse.NotAllowed(reader.Position, "The second item of an anchor is not null");
        reader.Leave();
        return new SequenceAnchor(element) { SticksToPrevious = sticksToPrevious };
    }
}
