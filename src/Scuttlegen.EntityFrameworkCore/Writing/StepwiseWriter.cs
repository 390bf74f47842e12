namespace Scuttlegen.Rooms;

/// <summary>
/// Writes changes that cannot be saved at once, in several steps of one transaction. It takes detours around cycles, finds refused rows by
/// bisection, and at last deletes the rows that are in the way and inserts them again.
/// </summary>
internal sealed class StepwiseWriter(BatchWriter writer, HashSet<Row> wanted)
{
    // A refused row may block a chain of others, of which each round finds one. Replacing rows ends a long chain faster.
    private const int MostDetourRounds = 3;

    /// <returns>The changes that are set aside.</returns>
    public async Task<List<Refusal>> WriteAsync()
    {
        var refused = await SaveRestAsync().ConfigureAwait(false);
        var stuck = refused.Select(static refusal => refusal.Change.Before).OfType<Row>().ToList();
        if (stuck.Count == 0 || refused.TrueForAll(static refusal => Refusal.IsByValue(refusal.Cause))) return refused;
        var remaining = refused;
        var hasHelped = await writer.AttemptAsync(async () =>
        {
            remaining = await ReplaceAsync(stuck).ConfigureAwait(false);
            return !RowsOf(remaining).IsSupersetOf(RowsOf(refused));
        }).ConfigureAwait(false);
        return hasHelped ? remaining : refused;
    }

    private static HashSet<Row> RowsOf(List<Refusal> refused) => new(refused.Select(static refusal => refusal.Change.Row), Row.ByKey);

    private Row? FindStored(Row row) => writer.Rows.TryGetValue(row, out var stored) ? stored : null;

    private Task<List<Refusal>> SaveRestAsync() => SaveWithDetoursAsync(Change.Between(writer.Rows, wanted));

    private async Task<List<Refusal>> ReplaceAsync(List<Row> stuck)
    {
        var removals = await PlanRemovalAsync(stuck).ConfigureAwait(false);
        await SaveWithDetoursAsync(removals).ConfigureAwait(false);
        var refused = await SaveRestAsync().ConfigureAwait(false);

        // A refused row gets its old values back if they are still free. Then its children can return too.
        var missing = RowsOf(refused);
        var returns = removals.Select(static change => change.Before!).Where(row => missing.Contains(row) && wanted.Contains(row))
            .Select(row => new Change(FindStored(row), row)).ToList();
        if (returns.Count == 0) return refused;
        await SaveWithDetoursAsync(returns).ConfigureAwait(false);
        return await SaveRestAsync().ConfigureAwait(false);
    }

    /// <summary>Plans to delete rows with their dependents. It spares wanted rows on which the application's rows depend.</summary>
    private async Task<List<Change>> PlanRemovalAsync(List<Row> rows)
    {
        var plan = new Dictionary<Row, Change>(Row.ByKey);
        var seen = new HashSet<Row>(Row.ByKey);
        while (rows.Count > 0)
        {
            foreach (var row in rows.Where(seen.Add))
            {
                if (!wanted.Contains(row) || !await writer.HasForeignDependentsAsync(row).ConfigureAwait(false))
                    plan[row] = new Change(FindStored(row), null);
            }

            rows = [];
            foreach (var (row, key) in References.FindBroken(writer.Rows, [.. plan.Values]))
            {
                if (!key.IsRequired && key.DeclaringEntityType.IsAssignableFrom(row.Type.Entity))
                    plan[row] = new Change(FindStored(row), (plan.GetValueOrDefault(row)?.After ?? row).Without(key));
                else if (!seen.Contains(row)) rows.Add(row);
            }
        }

        return [.. plan.Values];
    }

    private async Task<List<Refusal>> SaveWithDetoursAsync(List<Change> changes)
    {
        var detours = changes.Select(new Detours(writer.Rows.Concat(wanted)).Find).OfType<Change>().ToList();
        if (detours.Count > 0 && await writer.TrySaveAsync(changes).ConfigureAwait(false) is null) return [];
        List<Refusal> refused = [];
        for (var round = 0; round < MostDetourRounds && detours.Count > 0; round++)
        {
            if (await writer.AttemptAsync(TakeDetoursAsync).ConfigureAwait(false)) return refused;
        }

        return await SaveMostAsync(changes).ConfigureAwait(false);

        async Task<bool> TakeDetoursAsync()
        {
            // A detour may itself wait for another change, as a new child does for its parent.
            var diverted = detours.Select(static detour => detour.Row).ToHashSet(Row.ByKey);
            await SaveMostAsync([.. detours, .. changes.Where(change => !diverted.Contains(change.Row))]).ConfigureAwait(false);
            var rest = changes.Select(change => change with { Before = FindStored(change.Row) });
            refused = await SaveMostAsync([.. rest.Where(static change => change.Before != change.After)]).ConfigureAwait(false);

            // No row may stay halfway.
            return detours.RemoveAll(detour => FindStored(detour.Row) == detour.After) == 0;
        }
    }

    /// <summary>Saves all changes that work in some order.</summary>
    private async Task<List<Refusal>> SaveMostAsync(List<Change> changes)
    {
        while (true)
        {
            var refused = new List<Refusal>();
            await BisectAsync(changes, refused).ConfigureAwait(false);
            if (refused.Count == changes.Count) return refused;

            // If each change waits for the next one, the opposite order saves them all.
            changes = [.. refused.Select(static refusal => refusal.Change).Reverse()];
        }
    }

    private async Task BisectAsync(List<Change> changes, List<Refusal> refused)
    {
        if (changes.Count == 0 || await writer.TrySaveAsync(changes).ConfigureAwait(false) is not { } cause) return;
        if (changes is [var change])
        {
            refused.Add(new Refusal(change, cause));
            return;
        }

        await BisectAsync(changes[..(changes.Count / 2)], refused).ConfigureAwait(false);
        await BisectAsync(changes[(changes.Count / 2)..], refused).ConfigureAwait(false);
    }
}
