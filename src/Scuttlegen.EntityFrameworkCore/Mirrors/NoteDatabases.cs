namespace Scuttlegen.Rooms;

/// <summary>The databases in which a context may have left notes. A room stands for each, because a context needs a room's scope.</summary>
internal sealed class NoteDatabases(RoomContexts contexts, RoomList rooms)
{
    private Dictionary<DatabaseId, string> _known = [];

    /// <param name="committed">The databases with new notes; <see langword="null"/> if any may have some.</param>
    /// <param name="stop">Cancels the call.</param>
    /// <returns>A room for each database to read.</returns>
    public async Task<List<string>> ChooseAsync(IReadOnlySet<DatabaseId>? committed, CancellationToken stop)
    {
        if (!contexts.DifferByRoom) return [""];
        if (committed?.All(_known.ContainsKey) == true) return [.. committed.Select(database => _known[database])];
        var names = await rooms.FindNamesAsync("", int.MaxValue).WaitAsync(stop).ConfigureAwait(false);
        var groups = await contexts.GroupAsync(names, stop).ConfigureAwait(false);
        _known = groups.ToDictionary(static group => group.Key, static group => group.First());
        return [.. _known.Values];
    }
}
