using Scuttlegen.Tables;

namespace Scuttlegen.Rooms;

/// <summary>Makes the entities of one projection from the name of a room and its state.</summary>
/// <param name="All">Returns all entities.</param>
/// <param name="Differing">
/// Returns those entities of the first state that the second one may lack; <see langword="null"/> if only comparing all can tell.
/// </param>
internal sealed record RowSource<TState>(
    Func<string, TState, IEnumerable<object>> All, Func<string, TState, TState, IEnumerable<object>>? Differing = null)
{
    public static RowSource<TState> Of<TKey, TRow>(Func<TState, Table<TKey, TRow>> table, Func<string, TRow, object?> map)
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        return new(
            (room, state) => Map(room, table(state)),
            (room, state, other) => Map(room, table(state).ChangesSince(table(other)).Select(static change => change.After)));

        IEnumerable<object> Map(string room, IEnumerable<TRow?> rows) => rows.OfType<TRow>().Select(row => map(room, row)).OfType<object>();
    }
}
