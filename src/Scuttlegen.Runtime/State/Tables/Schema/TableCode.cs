using System.ComponentModel;
using System.Text.RegularExpressions;
using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <summary>What the compiler, generated code and components call for tables. A guard returns its name if it refuses an action.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class TableCode
{
    /// <summary>Creates the table of a collection expression. The rows may come in any order.</summary>
    /// <exception cref="ArgumentException">Two rows have the same key.</exception>
    public static Table<TKey, TRow> Create<TKey, TRow>(ReadOnlySpan<TRow> rows)
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        var format = Table<TKey, TRow>.Format;
        var sorted = rows.ToArray();
        var keys = Array.ConvertAll(sorted, Table<TKey, TRow>.KeyOf);
        keys.AsSpan().Sort(sorted.AsSpan(), format.Compare);
        for (var i = 1; i < keys.Length; i++)
        {
            if (format.Compare(keys[i - 1], keys[i]) != 0) continue;
            throw new ArgumentException(
                $"Two rows of '{typeof(TRow).Name}' have the same key. The key is the first member, '{TRow.Schema.Members[0].Name}'.",
                nameof(rows));
        }

        return Table<TKey, TRow>.Of(new(format, sorted));
    }

    /// <summary>The key of a row, for <c>@key</c> in Blazor.</summary>
    public static object KeyOf<TRow>(TRow row)
        where TRow : class, IRow<TRow> => TRow.Schema.Members[0].Get(row)!;

    /// <summary>Whether two rows have the same canonical bytes.</summary>
    public static bool AreSame<TRow>(TRow one, TRow other)
        where TRow : class, IRow<TRow> => TRow.Schema.AreSame(one, other);

    /// <summary>Whether a component may go on showing a selected part of a state, as for <c>Subscribe</c>.</summary>
    public static bool IsSamePart<T>(T one, T other) => PartComparer<T>.Instance.Equals(one, other);

    /// <summary>Orders two values with a codec of their own by the values that they write.</summary>
    public static int CompareWritten<T>(T one, T other, CborWriter.PartWriter<T> write)
    {
        ArgumentNullException.ThrowIfNull(write);
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        write(ref writer, one);
        var middle = writer.Length;
        write(ref writer, other);
        return CborOrder.Compare(writer.Written[..middle], writer.Written[middle..]);
    }

    /// <summary>Creates the matcher of a <c>[RegularExpression]</c>, which takes linear time and ignores the culture.</summary>
    /// <returns><see langword="null"/> if there is no such matcher. The build reports that as SCUT0033.</returns>
    public static Regex? CreatePattern(string pattern)
    {
        try
        {
            return new(pattern, RegexOptions.NonBacktracking | RegexOptions.CultureInvariant, Regex.InfiniteMatchTimeout);
        }
        catch (Exception unsupported) when (unsupported is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>A range of an index. Each function compares an entry with a bound, which is included. No function means no bound.</summary>
    public static RowRange<TRow> Range<TKey, TRow, TEntry>(
        Table<TKey, TRow> table, int index, Func<TEntry, int>? lower, Func<TEntry, int>? upper)
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        var entries = (TableIndex<TKey, TRow, TEntry>)table.Indexes[index];
        var start = lower is null ? 0 : entries.CountWhile(entry => lower(entry) < 0);
        return new(table, index, start, upper is null ? table.Count : entries.CountWhile(entry => upper(entry) <= 0));
    }

    /// <summary>The reducer of an added row.</summary>
    public static Table<TKey, TRow> Apply<TKey, TRow>(Table<TKey, TRow> table, RowAdded<TRow> action)
        where TKey : notnull
        where TRow : class, IRow<TRow> => table.Add(action.Row);

    /// <summary>The reducer of a patch.</summary>
    public static Table<TKey, TRow> Apply<TKey, TRow>(Table<TKey, TRow> table, RowPatched<TKey, TRow> action)
        where TKey : notnull
        where TRow : class, IRow<TRow> => table.ContainsKey(action.Key) ? table.Update(action.Key, action.Patch.ApplyTo) : table;

    /// <summary>The reducer of a removed row.</summary>
    public static Table<TKey, TRow> Apply<TKey, TRow>(Table<TKey, TRow> table, RowRemoved<TKey, TRow> action)
        where TKey : notnull
        where TRow : class, IRow<TRow> => table.Remove(action.Key);

    /// <summary>The reducer of a mirror.</summary>
    public static Table<TKey, TRow> Apply<TKey, TRow>(Table<TKey, TRow> table, RowsMirrored<TKey, TRow> action)
        where TKey : notnull
        where TRow : class, IRow<TRow> => table.Apply(action);

    /// <summary>Refuses a row whose key is taken, or which sets a member that is not editable.</summary>
    public static string? CheckIsNew<TKey, TRow>(Table<TKey, TRow> table, TRow row)
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        if (table.ContainsKey(Table<TKey, TRow>.KeyOf(row))) return $"{typeof(TRow).Name}.IsNew";
        return RefuseSetting<TRow>(member => !member.MayBeAdded(row, isCorrected: false));
    }

    /// <summary>Refuses an added row that sets a member whose lock Scuttlegen 0.4.0 missed.</summary>
    public static string? CheckLocks<TRow>(TRow row)
        where TRow : class, IRow<TRow> => RefuseSetting<TRow>(member => !member.MayBeAdded(row, isCorrected: true));

    /// <summary>Refuses a patch that holds a member whose lock Scuttlegen 0.4.0 missed.</summary>
    public static string? CheckLocks<TRow>(Patch<TRow> patch)
        where TRow : class, IRow<TRow> => RefuseSetting<TRow>(member => member.IsLocked && patch.Has(member.Name));

    /// <summary>Refuses an edit of a row that the table does not have.</summary>
    public static string? CheckExists<TKey, TRow>(Table<TKey, TRow> table, TKey key)
        where TKey : notnull
        where TRow : class, IRow<TRow> => table.ContainsKey(key) ? null : $"{typeof(TRow).Name}.Exists";

    /// <summary>
    /// Refuses a patch whose row is missing, or lacks the expected values. If the row may be missing, no changed row shows the patch's
    /// values, so they are validated here.
    /// </summary>
    public static string? CheckPatch<TKey, TRow>(Table<TKey, TRow> table, RowPatched<TKey, TRow> action, bool allowsMissingRows = false)
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        var broken = table.Find(action.Key) is not { } row
            ? allowsMissingRows && action.Expected is null ? action.Patch.FindBrokenRule() : "Exists"
            : action.Expected is { } expected && action.Patch.FindConflict(expected, row) is { } member ? $"{member}.IsUnchanged"
            : null;
        return broken is null ? null : $"{typeof(TRow).Name}.{broken}";
    }

    /// <summary>
    /// Checks a patch in a store without an authority. A conditional patch has no effect there: stored logs may hold one that was skipped,
    /// and they must replay to the same state.
    /// </summary>
    public static string? CheckPlainPatch<TKey, TRow>(Table<TKey, TRow> table, RowPatched<TKey, TRow> action)
        where TKey : notnull
        where TRow : class, IRow<TRow> => action.Expected is null ? CheckExists(table, action.Key) : $"{typeof(TRow).Name}.NeedsAuthority";

    /// <summary>Refuses an action after which a changed value breaks a validation attribute or a unique index.</summary>
    public static string? CheckResult<TKey, TRow>(Table<TKey, TRow>? before, Table<TKey, TRow>? after)
        where TKey : notnull
        where TRow : class, IRow<TRow> => Check(before, after, isCorrected: false);

    /// <summary>Does the same as <see cref="CheckResult"/>, also by the rules that Scuttlegen 0.4.0 missed or misread.</summary>
    public static string? CheckAllRules<TKey, TRow>(Table<TKey, TRow>? before, Table<TKey, TRow>? after)
        where TKey : notnull
        where TRow : class, IRow<TRow> => Check(before, after, isCorrected: true);

    private static string? RefuseSetting<TRow>(Predicate<RowMember<TRow>> isSet)
        where TRow : class, IRow<TRow> => TRow.Schema.Members.Find(isSet) is { } set ? $"{typeof(TRow).Name}.{set.Name}.Editable" : null;

    private static string? Check<TKey, TRow>(Table<TKey, TRow>? before, Table<TKey, TRow>? after, bool isCorrected)
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        if (after is null) return null;
        foreach (var (old, row) in after.ChangesSince(before ?? []))
        {
            if (row is null) continue;
            foreach (var member in TRow.Schema.Members)
            {
                if (member.FindBrokenRule(old, row, isCorrected) is { } rule) return $"{typeof(TRow).Name}.{member.Name}.{rule}";
            }

            foreach (var index in after.Indexes)
            {
                if (index.Clashes(old, row)) return $"{typeof(TRow).Name}.{index.Name}.IsUnique";
            }
        }

        return null;
    }
}
