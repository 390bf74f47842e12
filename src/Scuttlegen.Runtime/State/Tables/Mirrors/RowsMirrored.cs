using System.Collections.Immutable;
using System.ComponentModel;
using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <summary>
/// One part of a refresh of a table with <see cref="MirroredAttribute"/>. Only the host dispatches it. The table keeps the parts unseen,
/// and applies them all with the last one.
/// </summary>
/// <typeparam name="TKey">The row's key.</typeparam>
/// <typeparam name="TRow">The row.</typeparam>
/// <param name="Part">The number of this part, from 0.</param>
/// <param name="IsLast">Whether the refresh is complete.</param>
/// <param name="Rows">The new rows, and those with a change that no patch can hold.</param>
/// <param name="Patches">The other changes.</param>
/// <param name="Removed">The rows that are gone.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RowsMirrored<TKey, TRow>(
    int Part,
    bool IsLast,
    ImmutableArray<TRow> Rows,
    ImmutableArray<RowPatched<TKey, TRow>> Patches,
    ImmutableArray<RowRemoved<TKey, TRow>> Removed) : IGossipAction<RowsMirrored<TKey, TRow>>
    where TKey : notnull
    where TRow : class, IRow<TRow>
{
    private const int Fields = 5;

    static string IGossipAction<RowsMirrored<TKey, TRow>>.Kind => TRow.Schema.Name + ".mirrored";

    static int IGossipAction<RowsMirrored<TKey, TRow>>.GetMaxSize(RowsMirrored<TKey, TRow> action) =>
        CborWriter.Measure(action, ActionCodec.Write);

    static void IGossipAction<RowsMirrored<TKey, TRow>>.Write(ref CborWriter writer, RowsMirrored<TKey, TRow> action)
    {
        writer.WriteArrayHeader(Fields);
        writer.WriteInt32(action.Part);
        writer.WriteBoolean(action.IsLast);
        WriteAll(ref writer, action.Rows, TRow.Schema.WriteRow);
        WriteAll(ref writer, action.Patches, ActionCodec.Write);
        WriteAll(ref writer, action.Removed, ActionCodec.Write);
    }

    static RowsMirrored<TKey, TRow> IGossipAction<RowsMirrored<TKey, TRow>>.Read(ref CborReader reader)
    {
        reader.ReadArrayHeader(Fields);
        reader.Enter();
        var action = new RowsMirrored<TKey, TRow>(
            reader.ReadInt32(),
            reader.ReadBoolean(),
            ReadAll(ref reader, TRow.Schema.ReadRow),
            ReadAll(ref reader, ActionCodec.Read<RowPatched<TKey, TRow>>),
            ReadAll(ref reader, ActionCodec.Read<RowRemoved<TKey, TRow>>));
        reader.Leave();
        return action;
    }

    internal static void WriteAll<T>(ref CborWriter writer, ImmutableArray<T> items, CborWriter.PartWriter<T> write)
    {
        writer.WriteArrayHeader(items.Length);
        foreach (var item in items) write(ref writer, item);
    }

    internal static ImmutableArray<T> ReadAll<T>(ref CborReader reader, CborReader.PartReader<T> read)
    {
        var items = ImmutableArray.CreateBuilder<T>();
        var count = reader.ReadArrayHeader();
        reader.Enter();
        while (items.Count < count) items.Add(read(ref reader));
        reader.Leave();
        return items.DrainToImmutable();
    }
}
