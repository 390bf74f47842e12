using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Scuttlegen.Tables;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>The source of some mirrors. Those with equal sources read from one snapshot.</summary>
internal abstract record MirrorDatabase
{
    /// <summary>Runs queries that all see the same commits. It may run them again after a failure.</summary>
    public abstract Task<T> InSnapshotAsync<T>(IServiceProvider services, Func<Task<T>> queries, CancellationToken cancellationToken);
}

/// <summary>The rows of a query.</summary>
/// <param name="Table">A table with one row for each key.</param>
/// <param name="AmbiguousKeys">The keys for which the query has returned different rows.</param>
internal sealed record QueryResult(object Table, IReadOnlySet<object> AmbiguousKeys);

/// <summary>The change of one table.</summary>
/// <param name="Wanted">The table after it. A row that is set aside stays as it was.</param>
/// <param name="Parts">The actions. Each fits into an update.</param>
/// <param name="SetAside">A sentence for each row that cannot be sent.</param>
internal sealed record TableRefresh(object Wanted, List<IGossipAction> Parts, List<string> SetAside);

/// <summary>A table of the state with the query that it follows, for code that does not know its row.</summary>
internal abstract class Mirror<TState>
{
    public abstract Type Row { get; }

    /// <summary>The action that the store needs for this mirror.</summary>
    public abstract Type Action { get; }

    public MirrorDatabase? Database { get; init; }

    /// <summary>Without it, a refresh follows each edit.</summary>
    public IEditCheck<TState>? Check { get; init; }

    public abstract object TableIn(TState state);

    public abstract bool IsEmptyIn(TState state);

    /// <summary>Runs the query of a room.</summary>
    public abstract Task<QueryResult> ReadAsync(string room, IServiceProvider services, CancellationToken cancellationToken);

    /// <summary>Equal tables have equal checksums.</summary>
    public abstract long ChecksumOf(object table);

    /// <summary>Prepares the actions that make the state's table equal to the result of a query.</summary>
    public abstract TableRefresh PrepareRefresh(TState state, QueryResult result);

    /// <summary>Splits the last part of a refresh into one that shows nothing yet, and an empty one that shows all.</summary>
    public abstract (IGossipAction Held, IGossipAction End) SplitLast(IGossipAction last);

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

    public override async Task<QueryResult> ReadAsync(string room, IServiceProvider services, CancellationToken cancellationToken)
    {
        var rows = await query(room, services, cancellationToken).ConfigureAwait(false);
        var byKey = rows.ToLookup(Table<TKey, TRow>.KeyOf);
        if (byKey.Count == rows.Length) return new(TableCode.Create<TKey, TRow>(rows), ImmutableHashSet<object>.Empty);
        var ambiguous = byKey.Where(static same => same.Skip(1).Any(row => !IsSame(row, same.First())));
        return new(
            TableCode.Create<TKey, TRow>([.. byKey.Select(static same => same.First())]),
            ambiguous.Select(static object (same) => same.Key).ToHashSet());
    }

    public override long ChecksumOf(object table)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsState = true };
        writer.WriteString(TRow.Schema.Name);
        CborCodec.Write(ref writer, (Table<TKey, TRow>)table);
        return BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(writer.Written));
    }

    public override TableRefresh PrepareRefresh(TState state, QueryResult result)
    {
        var (present, wanted) = (select(state), (Table<TKey, TRow>)result.Table);
        var (parts, setAside) = (new List<IGossipAction>(), new List<string>());
        var rows = ImmutableArray.CreateBuilder<TRow>();
        var patches = ImmutableArray.CreateBuilder<RowPatched<TKey, TRow>>();
        var removed = ImmutableArray.CreateBuilder<RowRemoved<TKey, TRow>>();
        var bytes = 0;
        foreach (var key in result.AmbiguousKeys) SetAside((TKey)key, "The query returns different rows with this key.");
        foreach (var (before, after) in wanted.ChangesSince(present).ToList())
        {
            var key = Table<TKey, TRow>.KeyOf(after ?? before!);
            if (after is null) Add(removed, new(key), ActionCodec.Write, key);
            else if (before is null || !IsPatchable(before, after)) Add(rows, after, TRow.Schema.WriteRow, key);
            else Add(patches, new(key, Patch<TRow>.Between(before, after)), ActionCodec.Write, key);
        }

        if (bytes > 0 || !present.Gathered.IsEmpty) EndPart(isLast: true);
        return new TableRefresh(wanted, parts, setAside);

        void Add<T>(ImmutableArray<T>.Builder items, T item, CborWriter.PartWriter<T> write, TKey key)
        {
            if (FindFault(item, write, out var size) is { } fault)
            {
                SetAside(key, fault);
                return;
            }

            if (bytes + size > MostBytes) EndPart(isLast: false);
            items.Add(item);
            bytes += size;
        }

        void SetAside(TKey key, string why)
        {
            wanted = present.Find(key) is { } kept ? wanted.Set(kept) : wanted.Remove(key);
            setAside.Add($"The '{typeof(TRow).Name}' with the key {key} cannot be sent. {why}");
        }

        void EndPart(bool isLast)
        {
            parts.Add(new RowsMirrored<TKey, TRow>(
                parts.Count, isLast, rows.DrainToImmutable(), patches.DrainToImmutable(), removed.DrainToImmutable()));
            bytes = 0;
        }
    }

    public override (IGossipAction Held, IGossipAction End) SplitLast(IGossipAction last)
    {
        var part = (RowsMirrored<TKey, TRow>)last;
        return (part with { IsLast = false }, new RowsMirrored<TKey, TRow>(part.Part + 1, IsLast: true, [], [], []));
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

    private static bool IsSame(TRow x, TRow y) => TRow.Schema.Members.TrueForAll(member => member.IsSameIn(x, y));

    private static bool IsPatchable(TRow before, TRow after) =>
        TRow.Schema.Members.TrueForAll(member => member.IsEditable || member.IsSameIn(before, after));

    public static string? FindFault<T>(T item, CborWriter.PartWriter<T> write, out int size)
    {
        try
        {
            size = CborWriter.Measure(item, write);
            return size <= MostBytes ? null : $"It has {size} bytes, and at most {MostBytes} fit.";
        }
        catch (Exception failure) when (failure is ArgumentException or WireFormatException or NullReferenceException)
        {
            size = 0;
            return $"It cannot be encoded: {failure.Message}";
        }
    }
}
