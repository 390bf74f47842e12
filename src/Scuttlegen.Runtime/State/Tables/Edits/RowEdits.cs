using System.Text.Json.Serialization;
using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <summary>An action that <see cref="EditedByAttribute"/> gives a table. Undo stacks know its inverse.</summary>
internal interface IRowEdit
{
    bool AddsRow => false;

    /// <param name="before">The table before the action.</param>
    /// <param name="after">The table after the action, and after the application's reducers of it.</param>
    /// <param name="now">The table to which the inverse will be applied.</param>
    /// <returns><see langword="null"/> if others have left nothing to undo.</returns>
    IGossipAction? Invert(object before, object after, object now);
}

/// <summary>Adds a row to a table with <see cref="EditedByAttribute"/>, unless its key is taken: <c>row.PrepareAdd()</c>.</summary>
/// <typeparam name="TRow">The row.</typeparam>
/// <param name="Row">The new row.</param>
public sealed record RowAdded<TRow>(TRow Row) : IGossipAction<RowAdded<TRow>>, IRowEdit
    where TRow : class, IRow<TRow>
{
    static string IGossipAction<RowAdded<TRow>>.Kind => TRow.Schema.Name + ".added";

    bool IRowEdit.AddsRow => true;

    static int IGossipAction<RowAdded<TRow>>.GetMaxSize(RowAdded<TRow> action) =>
        CborWriter.Measure(action, ActionCodec.Write);

    static void IGossipAction<RowAdded<TRow>>.Write(ref CborWriter writer, RowAdded<TRow> action)
    {
        writer.WriteArrayHeader(1);
        TRow.Schema.WriteRow(ref writer, action.Row);
    }

    static RowAdded<TRow> IGossipAction<RowAdded<TRow>>.Read(ref CborReader reader)
    {
        reader.ReadArrayHeader(1);
        reader.Enter();
        var action = new RowAdded<TRow>(TRow.Schema.ReadRow(ref reader));
        reader.Leave();
        return action;
    }

    IGossipAction? IRowEdit.Invert(object before, object after, object now) =>
        ((ITable<TRow>)now).PrepareRemoveIfSame(Row, (ITable<TRow>)after);
}

/// <summary>
/// Changes some members of a row in a table with <see cref="EditedByAttribute"/>, unless the row was removed:
/// <c>row.PreparePatch(changed)</c>, or <see cref="RowForm{TKey, TRow}.PreparePatch"/>.
/// </summary>
/// <typeparam name="TKey">The row's key.</typeparam>
/// <typeparam name="TRow">The row.</typeparam>
/// <param name="Key">The key of the row.</param>
/// <param name="Patch">The new values.</param>
public sealed record RowPatched<TKey, TRow>(TKey Key, Patch<TRow> Patch) : IGossipAction<RowPatched<TKey, TRow>>, IRowEdit
    where TKey : notnull
    where TRow : class, IRow<TRow>
{
    /// <summary>
    /// The values that the author has seen, if the patch is conditional. It is refused if one of these members has meanwhile got a value
    /// that is neither this one nor the patch's. The store needs an authority.
    /// A host also accepts the form in which its database has stored the author's own earlier edit, and passes that form to a decision.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Patch<TRow>? Expected => Condition;

    // A property that applications could set would count as a new member in their shipped wire contracts.
    internal Patch<TRow>? Condition { private get; init; }

    static string IGossipAction<RowPatched<TKey, TRow>>.Kind => TRow.Schema.Name + ".patched";

    static int IGossipAction<RowPatched<TKey, TRow>>.GetMaxSize(RowPatched<TKey, TRow> action) =>
        CborWriter.Measure(action, ActionCodec.Write);

    static void IGossipAction<RowPatched<TKey, TRow>>.Write(ref CborWriter writer, RowPatched<TKey, TRow> action)
    {
        writer.WriteArrayHeader(action.Expected is null ? 2 : 3);
        Table<TKey, TRow>.Format.WriteKey(ref writer, action.Key);
        CborCodec.Write(ref writer, action.Patch);
        if (action.Expected is not { } expected) return;

        // An expected value is not written to the row, so a default array or a local time in it is no mistake.
        var (defaultArray, localTime) = (writer.Check?.DefaultArray, writer.Check?.LocalTime);
        CborCodec.Write(ref writer, expected);
        writer.Check?.DefaultArray = defaultArray;
        writer.Check?.LocalTime = localTime;
    }

    static RowPatched<TKey, TRow> IGossipAction<RowPatched<TKey, TRow>>.Read(ref CborReader reader)
    {
        var ahead = reader;
        var isConditional = ahead.ReadArrayHeader() == 3;
        reader.ReadArrayHeader(isConditional ? 3 : 2);
        reader.Enter();
        var action = new RowPatched<TKey, TRow>(Table<TKey, TRow>.Format.ReadKey(ref reader), CborCodec.Read<Patch<TRow>>(ref reader))
        {
            Condition = isConditional ? CborCodec.Read<Patch<TRow>>(ref reader) : null,
        };
        reader.Leave();
        return action;
    }

    IGossipAction? IRowEdit.Invert(object before, object after, object now) =>
        ((Table<TKey, TRow>)now).Find(Key) is { } row
        && ((Table<TKey, TRow>)after).Find(Key) is { } patched
        && ((Table<TKey, TRow>)before).Find(Key) is { } earlier
        && Patch<TRow>.Invert(earlier, patched, row) is { IsEmpty: false } inverse
            ? new RowPatched<TKey, TRow>(Key, inverse)
            : null;
}

/// <summary>Removes a row from a table with <see cref="EditedByAttribute"/>, unless it is gone: <c>row.PrepareRemove()</c>.</summary>
/// <typeparam name="TKey">The row's key.</typeparam>
/// <typeparam name="TRow">The row.</typeparam>
/// <param name="Key">The key of the row.</param>
public sealed record RowRemoved<TKey, TRow>(TKey Key) : IGossipAction<RowRemoved<TKey, TRow>>, IRowEdit
    where TKey : notnull
    where TRow : class, IRow<TRow>
{
    static string IGossipAction<RowRemoved<TKey, TRow>>.Kind => TRow.Schema.Name + ".removed";

    static int IGossipAction<RowRemoved<TKey, TRow>>.GetMaxSize(RowRemoved<TKey, TRow> action) =>
        CborWriter.Measure(action, ActionCodec.Write);

    static void IGossipAction<RowRemoved<TKey, TRow>>.Write(ref CborWriter writer, RowRemoved<TKey, TRow> action)
    {
        writer.WriteArrayHeader(1);
        Table<TKey, TRow>.Format.WriteKey(ref writer, action.Key);
    }

    static RowRemoved<TKey, TRow> IGossipAction<RowRemoved<TKey, TRow>>.Read(ref CborReader reader)
    {
        reader.ReadArrayHeader(1);
        reader.Enter();
        var action = new RowRemoved<TKey, TRow>(Table<TKey, TRow>.Format.ReadKey(ref reader));
        reader.Leave();
        return action;
    }

    IGossipAction? IRowEdit.Invert(object before, object after, object now) =>
        ((Table<TKey, TRow>)now).ContainsKey(Key) || ((Table<TKey, TRow>)before).Find(Key) is not { } row ? null : new RowAdded<TRow>(row);
}
