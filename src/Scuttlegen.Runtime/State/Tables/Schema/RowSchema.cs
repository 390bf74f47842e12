using System.ComponentModel;
using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <summary>The members, key and indexes of a row. Generated code derives from this class, and adds them in its constructor.</summary>
/// <typeparam name="TRow">The row.</typeparam>
/// <param name="name">The beginning of the kinds of its edits.</param>
/// <param name="layout">
/// A hash of its layout. Blocks with this hash are decoded on demand. Empty if decoding runs the application's code, which may fail.
/// </param>
/// <param name="hasCompactForm">Whether a member may have other bytes in snapshots than its canonical ones.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class RowSchema<TRow>(string name, string layout, bool hasCompactForm)
    where TRow : class, IRow<TRow>
{
    private readonly List<object> _indexes = [];
    private object? _format;

    internal string Name => name;

    internal string Layout => layout;

    internal bool HasCompactForm => hasCompactForm;

    internal List<RowMember<TRow>> Members { get; } = [];

    /// <summary>Writes a row.</summary>
    protected abstract void Write(ref CborWriter writer, TRow row);

    /// <summary>Reads a row.</summary>
    protected abstract TRow Read(ref CborReader reader);

    /// <summary>Adds the next member.</summary>
    /// <param name="member">Its name.</param>
    /// <param name="get">Reads it from a row.</param>
    /// <param name="write">Writes a value.</param>
    /// <param name="read">Reads a value.</param>
    /// <param name="set">Copies a row with another value; <see langword="null"/> if patches cannot change the member.</param>
    /// <param name="areSame">Says whether two values have the same canonical bytes; <see langword="null"/> to compare the bytes.</param>
    /// <param name="validate">Returns the name of the first rule that a value breaks.</param>
    /// <param name="initial">Returns the only value that an added row may have.</param>
    protected void AddMember<T>(
        string member,
        Func<TRow, T> get,
        CborWriter.PartWriter<T> write,
        CborReader.PartReader<T> read,
        Func<TRow, T, TRow>? set = null,
        Func<T, T, bool>? areSame = null,
        Func<T, string?>? validate = null,
        Func<T>? initial = null) => Members.Add(new RowMember<TRow, T>(member, get, write, read, set, areSame, validate, initial));

    /// <summary>Gives the last member the rules that hold from <see cref="GossipStoreAttribute.AllRulesSince"/> on.</summary>
    /// <param name="isLocked">Whether guards refuse a patch that holds the member.</param>
    /// <param name="validate">Returns the name of the first rule that a value breaks.</param>
    /// <param name="initial">Returns the only value that an added row may have.</param>
    protected void CorrectMember<T>(bool isLocked, Func<T, string?>? validate = null, Func<T>? initial = null) =>
        ((RowMember<TRow, T>)Members[^1]).Correct(isLocked, validate, initial);

    /// <summary>Sets the order of the first member.</summary>
    protected void SetKey<TKey>(Comparison<TKey> compare) => _format = ((RowMember<TRow, TKey>)Members[0]).AsKey(compare, Write, Read);

    /// <summary>Adds the next index. An entry consists of the indexed members of a row, and its key.</summary>
    /// <param name="index">The name of its methods.</param>
    /// <param name="definition">The names of its members. A stored index with another definition is not used.</param>
    /// <param name="entryOf">Makes the entry of a row.</param>
    /// <param name="keyOf">Reads the key from an entry.</param>
    /// <param name="compare">The order of the entries.</param>
    /// <param name="write">Writes an entry.</param>
    /// <param name="read">Reads an entry.</param>
    /// <param name="clash">Of a unique index, says whether two entries must not both exist.</param>
    protected void AddIndex<TKey, TEntry>(
        string index,
        string definition,
        Func<TRow, TEntry> entryOf,
        Func<TEntry, TKey> keyOf,
        Comparison<TEntry> compare,
        CborWriter.PartWriter<TEntry> write,
        CborReader.PartReader<TEntry> read,
        Func<TEntry, TEntry, bool>? clash = null)
    {
        var format = new BlockFormat<TEntry, TEntry>(static entry => entry, compare, write, read, write, read);
        _indexes.Add(new TableIndex<TKey, TRow, TEntry>(new(index, definition, entryOf, keyOf, format, clash), new(format, [])));
    }

    internal void WriteRow(ref CborWriter writer, TRow row) => Write(ref writer, row);

    internal TRow ReadRow(ref CborReader reader) => Read(ref reader);

    internal BlockFormat<TKey, TRow> FormatFor<TKey>() => _format as BlockFormat<TKey, TRow> ?? throw new InvalidOperationException(
        $"The key of '{typeof(TRow).Name}' is its first member, '{Members[0].Name}'. Use its type in place of '{typeof(TKey).Name}'.");

    internal TableIndex<TKey, TRow>[] EmptyIndexes<TKey>() => [.. _indexes.Cast<TableIndex<TKey, TRow>>()];

    /// <summary>Whether two rows have the same canonical bytes. A record's own equality compares its collections by reference.</summary>
    internal bool AreSame(TRow one, TRow other)
    {
        if (ReferenceEquals(one, other)) return true;
        foreach (var member in Members)
        {
            if (!member.IsSameIn(one, other)) return false;
        }

        return true;
    }
}
