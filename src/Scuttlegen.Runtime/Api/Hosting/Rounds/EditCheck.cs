using Scuttlegen.Tables;

namespace Scuttlegen.Hosting;

/// <summary>Says whether the generated guards of a mirrored table would judge some actions the same after a refresh.</summary>
internal interface IEditCheck<in TState>
{
    /// <param name="actions">The actions of one update.</param>
    /// <param name="state">The state before them.</param>
    /// <param name="fits">Says whether a conditional patch would not conflict with a row.</param>
    /// <param name="ask">Runs a question to the database.</param>
    Task<bool> IsCurrentAsync(
        IReadOnlyList<object?> actions, TState state, Func<object, object, bool> fits, Func<RowQuestion, Task<bool>> ask);
}

/// <summary>Says whether some rows of a room agree with the database.</summary>
internal delegate Task<bool> RowQuestion(string room, IServiceProvider services, CancellationToken cancellationToken);

/// <summary>
/// Reads each edited row by its key. Nothing less shows that the row is still in the room: an earlier edit may have moved any row, through
/// a trigger or a command that the host does not see.
/// </summary>
/// <param name="tableIn">Chooses a mirrored table.</param>
/// <param name="query">Reads some rows of a room. It may return others too.</param>
internal sealed class EditCheck<TState, TKey, TRow>(
    Func<TState, Table<TKey, TRow>> tableIn, Func<TKey[], string, IServiceProvider, CancellationToken, Task<TRow[]>> query)
    : IEditCheck<TState>
    where TKey : notnull
    where TRow : class, IRow<TRow>
{
    public async Task<bool> IsCurrentAsync(
        IReadOnlyList<object?> actions, TState state, Func<object, object, bool> fits, Func<RowQuestion, Task<bool>> ask)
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
                    wanted.Add((patch.Key, patch));
                    break;
            }
        }

        return wanted is [] || await ask(AgreeAsync).ConfigureAwait(false);

        bool MayClash(TRow? before, TRow after) => table.Indexes.Any(index => index.MayClash(before, after));

        bool IsJudgedAlike(RowPatched<TKey, TRow>? patch, TRow shown, TRow stored)
        {
            if (patch is null || TRow.Schema.AreSame(shown, stored)) return true;

            // The patch may put back a unique value that the database has given to another row since.
            if (MayClash(stored, patch.Patch.ApplyTo(stored))) return false;
            if (patch.Expected is null) return true;
            return fits(patch, shown) && fits(patch, stored);
        }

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
