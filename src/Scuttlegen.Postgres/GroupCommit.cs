namespace Scuttlegen.Rooms;

/// <summary>
/// Commits the appends of many rooms with one statement. Appends gather while the last commit is under way, so none waits for a timer.
/// The server holds no lock while it waits for this process.
/// </summary>
internal sealed class GroupCommit(Database database)
{
    private const int MostBytes = 4 << 20;

    private const string Sql = $"""
        WITH passed AS (
          UPDATE log SET version = fence.next, changed = {PostgresSchema.Now}
          FROM unnest(@8, @9, @10, @11) AS fence (id, epoch, version, next)
          WHERE log.id = fence.id AND log.epoch = fence.epoch AND log.version = fence.version
          RETURNING log.id),
        inserted AS ({LogRows.InsertBatches} WHERE added.log IN (SELECT id FROM passed))
        SELECT id FROM passed
        """;

    private readonly Lock _gate = new();
    private readonly Queue<Append> _waiting = [];
    private bool _isRunning;

    /// <summary>Appends batches to one log. Wait for the result before the next call for that log.</summary>
    /// <returns>Whether the log was as the fence says. If not, nothing was appended to it.</returns>
    /// <exception cref="IOException">The commit has failed, or its answer was lost.</exception>
    public Task<bool> AppendAsync(Fence fence, BatchRow[] rows)
    {
        var append = new Append(fence, rows, new(TaskCreationOptions.RunContinuationsAsynchronously));
        bool starts;
        lock (_gate)
        {
            _waiting.Enqueue(append);
            (starts, _isRunning) = (!_isRunning, true);
        }

        if (starts) _ = RunAsync();
        return append.Done.Task;
    }

    /// <summary>Never fails.</summary>
    private async Task RunAsync()
    {
        while (Take() is [_, ..] group)
        {
            try
            {
                object[] values =
                [
                    .. LogRows.ToColumns([.. group.SelectMany(static append => append.Rows)]),
                    Array.ConvertAll(group, static append => append.Fence.Log),
                    Array.ConvertAll(group, static append => append.Fence.Epoch),
                    Array.ConvertAll(group, static append => append.Fence.Version),
                    Array.ConvertAll(group, static append => append.Fence.Next),
                ];
                var passed = (await database.QueryAsync(Sql, static row => row.GetInt64(0), values).ConfigureAwait(false)).ToHashSet();
                foreach (var append in group) append.Done.SetResult(passed.Contains(append.Fence.Log));
            }
            catch (Exception failure)
            {
                foreach (var append in group) append.Done.SetException(failure);
            }
        }
    }

    private Append[] Take()
    {
        var (group, bytes) = (new List<Append>(), 0L);
        lock (_gate)
        {
            while (bytes < MostBytes && _waiting.TryDequeue(out var append))
            {
                group.Add(append);
                bytes += append.Rows.Sum(static row => (long)row.Batch.Body.Length);
            }

            _isRunning = group.Count > 0;
        }

        return [.. group];
    }

    private sealed record Append(Fence Fence, BatchRow[] Rows, TaskCompletionSource<bool> Done);
}

/// <summary>What a write expects of its log.</summary>
/// <param name="Log">The id of the log.</param>
/// <param name="Epoch">The writer's opening. It differs if the room was opened again.</param>
/// <param name="Version">The version after the writer's last write. It differs if the database has lost that write.</param>
/// <param name="Next">The version after this write.</param>
internal sealed record Fence(long Log, long Epoch, byte[] Version, byte[] Next);
