using System.ComponentModel;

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
        where TRow : class, IRow<TRow> => table.Update(action.Key, action.Patch.ApplyTo);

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
        return TRow.Schema.Members.Find(member => !member.MayBeAdded(row)) is { } set ? $"{typeof(TRow).Name}.{set.Name}.Editable" : null;
    }

    /// <summary>Refuses an edit of a row that the table does not have.</summary>
    public static string? CheckExists<TKey, TRow>(Table<TKey, TRow> table, TKey key)
        where TKey : notnull
        where TRow : class, IRow<TRow> => table.ContainsKey(key) ? null : $"{typeof(TRow).Name}.Exists";

    /// <summary>Refuses an action after which a changed value breaks a validation attribute or a unique index.</summary>
    public static string? CheckResult<TKey, TRow>(Table<TKey, TRow>? before, Table<TKey, TRow>? after)
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        if (after is null) return null;
        foreach (var (old, row) in after.ChangesSince(before ?? []))
        {
            if (row is null) continue;
            foreach (var member in TRow.Schema.Members)
            {
                if (member.FindBrokenRule(old, row) is { } rule) return $"{typeof(TRow).Name}.{member.Name}.{rule}";
            }

            foreach (var index in after.Indexes)
            {
                if (index.Clashes(old, row)) return $"{typeof(TRow).Name}.{index.Name}.IsUnique";
            }
        }

        return null;
    }
}
