using Scuttlegen.Tables;

namespace Scuttlegen.Hosting;

/// <summary>Says whether the generated guards of a mirrored table would judge some actions the same after a refresh.</summary>
internal interface IEditCheck<in TState>
{
    /// <summary>Grows with each write of this process that may add a row to the query of some room, or take one out of it.</summary>
    long Moves { get; }

    /// <param name="actions">The actions of one update.</param>
    /// <param name="state">The state before them.</param>
    /// <param name="refreshed">The table after the last refresh, with <see cref="Moves"/> before its query.</param>
    /// <param name="fits">Says whether a conditional patch would not conflict with a row.</param>
    /// <param name="ask">Runs a question to the database.</param>
    Task<bool> IsCurrentAsync(
        IReadOnlyList<object?> actions,
        TState state,
        (object Table, long Moves) refreshed,
        Func<object, object, bool> fits,
        Func<RowQuestion, Task<bool>> ask);
}

/// <summary>Says whether some rows of a room agree with the database.</summary>
internal delegate Task<bool> RowQuestion(string room, IServiceProvider services, CancellationToken cancellationToken);

/// <param name="tableIn">Chooses a mirrored table.</param>
/// <param name="moves">Returns <see cref="Moves"/>.</param>
/// <param name="query">Reads some rows of a room. It may return others too.</param>
internal sealed class EditCheck<TState, TKey, TRow>(
    Func<TState, Table<TKey, TRow>> tableIn,
    Func<long> moves,
    Func<TKey[], string, IServiceProvider, CancellationToken, Task<TRow[]>> query) : IEditCheck<TState>
    where TKey : notnull
    where TRow : class, IRow<TRow>
{
    public long Moves => moves();

    public async Task<bool> IsCurrentAsync(
        IReadOnlyList<object?> actions,
        TState state,
        (object Table, long Moves) refreshed,
        Func<object, object, bool> fits,
        Func<RowQuestion, Task<bool>> ask)
    {
        var table = tableIn(state);
        List<(TKey Key, RowPatched<TKey, TRow>? Patch)> wanted = [];
        foreach (var action in actions)
        {
            switch (action)
            {
                case RowAdded<TRow> added:
                    if (MayClash(before: null, added.Row)) return false;
                    wanted.Add((Table<TKey, TRow>.KeyOf(added.Row), null));
                    break;
                case RowRemoved<TKey, TRow> removed:
                    wanted.Add((removed.Key, null));
                    break;
                case RowPatched<TKey, TRow> patch:
                    var row = table.Find(patch.Key);
                    if (row is not null && MayClash(row, patch.Patch.ApplyTo(row))) return false;

                    // An invalid value passes if the row has it already.
                    if (patch.Patch.FindBrokenRule() is not null) return false;
                    if (patch.Expected is not null || !IsKnownToExist(patch.Key)) wanted.Add((patch.Key, patch));
                    break;
            }
        }

        return wanted is [] || await ask(AgreeAsync).ConfigureAwait(false);

        bool MayClash(TRow? before, TRow after) => table.Indexes.Any(index => index.MayClash(before, after));

        // The handler of an earlier edit may have moved its row with a command that nobody counts.
        bool IsKnownToExist(TKey key) => Moves == refreshed.Moves
            && (table.Find(key), ((Table<TKey, TRow>)refreshed.Table).Find(key)) is ({ } now, { } then) && TRow.Schema.AreSame(now, then);

        bool IsJudgedAlike(RowPatched<TKey, TRow>? patch, TRow shown, TRow stored) =>
            patch?.Expected is null || TRow.Schema.AreSame(shown, stored) || (fits(patch, shown) && fits(patch, stored));

        async Task<bool> AgreeAsync(string room, IServiceProvider services, CancellationToken cancellationToken)
        {
            var rows = await query([.. wanted.Select(static each => each.Key)], room, services, cancellationToken).ConfigureAwait(false);
            var stored = rows.ToLookup(Table<TKey, TRow>.KeyOf);
            return wanted.TrueForAll(each => table.Find(each.Key) is { } shown
                ? stored.Contains(each.Key) && stored[each.Key].All(row => IsJudgedAlike(each.Patch, shown, row))
                : !stored.Contains(each.Key));
        }
    }
}
