using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Scuttlegen.Tables;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>A table of the state with the query that it follows, for code that does not know its row.</summary>
internal abstract class Mirror<TState>
{
    public abstract Type Row { get; }

    /// <summary>The action that the store needs for this mirror.</summary>
    public abstract Type Action { get; }

    public abstract object TableIn(TState state);

    public abstract bool IsEmptyIn(TState state);

    /// <summary>Runs the query of a room, and returns its rows as a table.</summary>
    public abstract Task<object> ReadAsync(string room, IServiceProvider services, CancellationToken cancellationToken);

    /// <summary>Equal tables have equal checksums.</summary>
    public abstract long ChecksumOf(object table);

    /// <summary>The actions that make the state's table equal to another. Each fits into an update.</summary>
    public abstract List<IGossipAction> PrepareRefresh(TState state, object wanted);

    /// <summary>A hash for each row that an update changes, as it was before.</summary>
    public abstract List<long> HashReplaced(TState before, TState after);

    /// <summary>Finds the key of a replaced row that a refresh would put back.</summary>
    public abstract object? FindUndone(IReadOnlySet<long> replaced, TState state, object wanted);
}

internal sealed class Mirror<TState, TKey, TRow>(
    Func<TState, Table<TKey, TRow>> select, Func<string, IServiceProvider, CancellationToken, Task<TRow[]>> query) : Mirror<TState>
    where TKey : notnull
    where TRow : class, IRow<TRow>
{
    // The rest is for the part's number and the heads of its arrays.
    private const int MostBytes = WireLimits.MaxPayloadBytes - 32;

    public override Type Row => typeof(TRow);

    public override Type Action => typeof(RowsMirrored<TKey, TRow>);

    public override object TableIn(TState state) => select(state);

    public override bool IsEmptyIn(TState state) => select(state).IsEmpty;

    public override async Task<object> ReadAsync(string room, IServiceProvider services, CancellationToken cancellationToken) =>
        TableCode.Create<TKey, TRow>(await query(room, services, cancellationToken).ConfigureAwait(false));

    public override long ChecksumOf(object table)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsState = true };
        writer.WriteString(TRow.Schema.Name);
        CborCodec.Write(ref writer, (Table<TKey, TRow>)table);
        return BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(writer.Written));
    }

    public override List<IGossipAction> PrepareRefresh(TState state, object wanted)
    {
        var present = select(state);
        var parts = new List<IGossipAction>();
        var rows = ImmutableArray.CreateBuilder<TRow>();
        var patches = ImmutableArray.CreateBuilder<RowPatched<TKey, TRow>>();
        var removed = ImmutableArray.CreateBuilder<RowRemoved<TKey, TRow>>();
        var bytes = 0;
        foreach (var (before, after) in ((Table<TKey, TRow>)wanted).ChangesSince(present))
        {
            var key = Table<TKey, TRow>.KeyOf(after ?? before!);
            if (after is null) Add(removed, new(key), ActionCodec.Write, key);
            else if (before is null || !IsPatchable(before, after)) Add(rows, after, TRow.Schema.WriteRow, key);
            else Add(patches, new(key, Patch<TRow>.Between(before, after)), ActionCodec.Write, key);
        }

        if (bytes > 0 || !present.Gathered.IsEmpty) EndPart(isLast: true);
        return parts;

        void Add<T>(ImmutableArray<T>.Builder items, T item, CborWriter.PartWriter<T> write, TKey key)
        {
            var size = Measure(item, write, key);
            if (bytes + size > MostBytes) EndPart(isLast: false);
            items.Add(item);
            bytes += size;
        }

        void EndPart(bool isLast)
        {
            parts.Add(new RowsMirrored<TKey, TRow>(
                parts.Count, isLast, rows.DrainToImmutable(), patches.DrainToImmutable(), removed.DrainToImmutable()));
            bytes = 0;
        }
    }

    public override List<long> HashReplaced(TState before, TState after) =>
        [.. select(after).ChangesSince(select(before)).Select(static change => HashOf(change.Before, KeyOf(change)))];

    public override object? FindUndone(IReadOnlySet<long> replaced, TState state, object wanted)
    {
        var changes = ((Table<TKey, TRow>)wanted).ChangesSince(select(state)).ToList();

        // The database may have given an added row another key.
        var hasNewRows = changes.Exists(static change => change.Before is null);
        return changes.Where(change => !(change.After is null && hasNewRows) && replaced.Contains(HashOf(change.After, KeyOf(change))))
            .Select(static object (change) => KeyOf(change))
            .FirstOrDefault();
    }

    private static TKey KeyOf(RowChange<TRow> change) => Table<TKey, TRow>.KeyOf(change.After ?? change.Before!);

    /// <summary>The hash of a row, or of the lack of one under a key.</summary>
    private static long HashOf(TRow? row, TKey key)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsState = true };
        writer.WriteBoolean(row is null);
        if (row is null) ActionCodec.Write(ref writer, new RowRemoved<TKey, TRow>(key));
        else TRow.Schema.WriteRow(ref writer, row);
        return BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(writer.Written));
    }

    private static bool IsPatchable(TRow before, TRow after) =>
        TRow.Schema.Members.TrueForAll(member => member.IsEditable || member.IsSameIn(before, after));

    private static int Measure<T>(T item, CborWriter.PartWriter<T> write, TKey key)
    {
        try
        {
            var size = CborWriter.Measure(item, write);
            return size <= MostBytes ? size : throw new ArgumentException($"It has {size} bytes, and at most {MostBytes} fit.");
        }
        catch (Exception failure) when (failure is ArgumentException or WireFormatException or NullReferenceException)
        {
            throw new InvalidDataException($"The '{typeof(TRow).Name}' with the key {key} cannot be sent. Mend or omit it.", failure);
        }
    }
}
