using Scuttlegen.Crdt;
using Scuttlegen.Wire;

namespace Scuttlegen.Editors;

/// <summary>The selection in one box, as presence: <c>[box, text, anchor, head]</c>.</summary>
/// <param name="Box">A random number that tells boxes apart.</param>
/// <param name="Text">
/// Sticks to any character of the text. No two texts of a store have the same dot, so this names the text. <c>default</c> names none.
/// </param>
/// <param name="Anchor">Where the selection begins.</param>
/// <param name="Head">Where the caret is.</param>
internal sealed record CaretPresence(ulong Box, SequenceAnchor Text, SequenceAnchor Anchor, SequenceAnchor Head)
    : IGossipAction<CaretPresence>
{
    private const int Fields = 4;

    public static CaretPresence None { get; } = new(0, default, default, default);

    // Applications cannot declare kinds that begin with $.
    public static string Kind => "$caret";

    public static int GetMaxSize(CaretPresence action) =>
        1 + 9 + SequenceAnchor.GetMaxSize(action.Text) + SequenceAnchor.GetMaxSize(action.Anchor) + SequenceAnchor.GetMaxSize(action.Head);

    public static void Write(ref CborWriter writer, CaretPresence action)
    {
        writer.WriteArrayHeader(Fields);
        writer.WriteUInt64(action.Box);
        SequenceAnchor.Write(ref writer, action.Text);
        SequenceAnchor.Write(ref writer, action.Anchor);
        SequenceAnchor.Write(ref writer, action.Head);
    }

    // Later versions may append fields. The runtime has checked these, and nothing follows them, so they need not be skipped.
    public static CaretPresence Read(ref CborReader reader) => reader.ReadArrayHeader() is >= Fields
        ? new(reader.ReadUInt64(), SequenceAnchor.Read(ref reader), SequenceAnchor.Read(ref reader), SequenceAnchor.Read(ref reader))
        : throw new WireFormatException(WireFormatError.OutOfRange, 0, $"A caret has at least {Fields} fields");
}
