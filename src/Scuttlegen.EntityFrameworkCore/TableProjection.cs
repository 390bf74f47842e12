using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore;

namespace Scuttlegen.Rooms;

/// <summary>
/// Keeps the rows of one open room equal to its state, in all tables of one context. It reads them once, and again after a failure or when
/// it gets the same state again.
/// </summary>
/// <param name="tables">The tables.</param>
/// <param name="room">The room's name; empty for a store outside a host, to which all rows belong.</param>
internal sealed class TableProjection<TState>(ProjectedTables<TState> tables, string room) : IRoomProjection<TState>
{
    private const int MostProblemsNamed = 5;

    // Each refused row costs a few statements. If there are more than this, some writes do not try them again.
    private const int RetriesPerWrite = 8;

    // What the database holds; null if that is not known.
    private StoredRows? _stored;

    // The state whose rows are stored, if the next write may replace only those that differ.
    private StrongBox<TState>? _written;
    private Receipt? _receipt;
    private bool _isRevoked;
    private long _updates;
    private Dictionary<Row, Refusal> _refused = [];
    private int _writesUntilRetry;

    public string Room => room;

    /// <summary>What the last write has left; <see langword="null"/> during a write, and unless that write was complete.</summary>
    public Receipt? Receipt => Volatile.Read(ref _receipt);

    /// <summary>Lets the next write read the rows again, unless another one has begun since a receipt was read.</summary>
    public bool Revoke(Receipt? receipt)
    {
        if (!ReferenceEquals(Interlocked.CompareExchange(ref _receipt, null, receipt), receipt)) return false;
        return _isRevoked = true;
    }

    public async Task WriteAsync(TState state, ProjectionPoint point, IServiceProvider services, CancellationToken cancellationToken)
    {
        var known = !Interlocked.Exchange(ref _isRevoked, false) && point.Updates > _updates ? _stored : null;

        // If the answer to a commit is lost, nobody knows what the database holds.
        _stored = null;
        Volatile.Write(ref _receipt, null);
        var database = tables.Open(services);
        var layout = tables.LayoutOf(database);
        if (known is not null && FindChanges(layout, known, state) is { } changes
            && await TrySaveAsync(new BatchWriter(database, known, cancellationToken), known, changes, point).ConfigureAwait(false))
        {
            _written = new(state);
            Finish(known, point.Updates, problems: []);
            return;
        }

        var wanted = layout.Project(room, state, known?.Rows.Count ?? 0);
        wanted.Problems.AddRange(layout.Faults.Except(tables.FaultsAtStart).Select(static fault => new Problem(fault.Value)));
        var stored = known ?? await ReadMarksAsync(database, layout.Marks, cancellationToken).ConfigureAwait(false);
        if (!point.IsResumed) await MarkCheck.CheckAsync(database, stored, point, cancellationToken).ConfigureAwait(false);
        try
        {
            await stored.ReadAsync(database, wanted, cancellationToken).ConfigureAwait(false);
            await SaveAsync(new BatchWriter(database, stored, cancellationToken), stored, wanted.Rows, point).ConfigureAwait(false);
        }
        catch (DbUpdateException failure) when (stored.IsOld && Refusal.IsCause(failure))
        {
            // A mark or a row is not as remembered.
            await WriteAsync(state, point, services, cancellationToken).ConfigureAwait(false);
            return;
        }

        wanted.Problems.AddRange(_refused.Select(static row => new Problem($"{row.Key} is set aside: It was refused.", row.Value.Cause)));
        _written = layout.HasDifferences && wanted.AreIndependent ? new(state) : null;
        Finish(stored, point.Updates, wanted.Problems);
    }

    private void Finish(StoredRows stored, long updates, List<Problem> problems)
    {
        stored.IsOld = true;
        _stored = stored;
        _updates = updates;
        if (problems.Count > 0) throw Report(problems);
        Volatile.Write(ref _receipt, new Receipt(ProjectionMark.Checksum(stored.Marks), stored.Rows.Count));
    }

    public async Task DeleteAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        var database = tables.Open(services);
        var layout = tables.LayoutOf(database);
        var none = new WantedRows(room, capacity: 0);
        foreach (var table in layout.Tables.Keys) none.Add(table, []);
        var stored = await ReadMarksAsync(database, layout.Marks, cancellationToken).ConfigureAwait(false);
        await stored.ReadAsync(database, none, cancellationToken).ConfigureAwait(false);
        await SaveAsync(new BatchWriter(database, stored, cancellationToken), stored, none.Rows, new(Updates: 0)).ConfigureAwait(false);
        none.Problems.AddRange(_refused.Select(static row => new Problem($"{row.Key} cannot be deleted.", row.Value.Cause)));
        if (none.Problems.Count > 0) throw Report(none.Problems);
        database.ChangeTracker.Clear();
        database.RemoveRange(stored.Marks);
        await database.SaveChangesAsync(cancellationToken).ConfigureAwait(false);
    }

    private static IncompleteProjectionException Report(List<Problem> problems)
    {
        var named = problems.Take(MostProblemsNamed).ToList();
        var message = string.Join(' ', named.Select(static problem => problem.Message));
        if (problems.Count > named.Count) message += $" Further problems: {problems.Count - named.Count}.";
        var causes = named.Select(static problem => problem.Cause?.GetBaseException()).OfType<Exception>().ToList();
        return new IncompleteProjectionException(message, causes.Count > 1 ? new AggregateException(causes) : causes.FirstOrDefault());
    }

    private async Task<StoredRows> ReadMarksAsync(DbContext database, string[] names, CancellationToken cancellationToken)
    {
        _writesUntilRetry = 0;
        foreach (var prepare in tables.Preparations) await prepare(database, cancellationToken).ConfigureAwait(false);
        if (names.Length == 0) return new StoredRows(room, []);
        return await StoredRows.ReadMarksAsync(database, room, names, cancellationToken).ConfigureAwait(false);
    }

    private List<Change>? FindChanges(ProjectedTables<TState>.Layout layout, StoredRows stored, TState state) => _written is { } old
        ? stored.FindChanges(layout.ProjectDiffering(room, old.Value!, state), layout.ProjectDiffering(room, state, old.Value!))
        : null;

    /// <summary>Saves changes that were found without comparing all rows. If that fails, the full comparison finds the cause.</summary>
    private static async Task<bool> TrySaveAsync(BatchWriter writer, StoredRows stored, List<Change> changes, ProjectionPoint point)
    {
        var marks = stored.NextMarks(point, (table, _) => changes.Exists(change => change.Row.Type.Table == table.Root));
        try
        {
            return changes.Count == 0 || await writer.TrySaveAtOnceAsync(changes, marks).ConfigureAwait(false);
        }
        catch (DbUpdateConcurrencyException)
        {
            return false;
        }
    }

    private async Task SaveAsync(BatchWriter writer, StoredRows stored, HashSet<Row> wanted, ProjectionPoint point)
    {
        var changes = Change.Between(stored.Rows, wanted);
        List<Refusal> refused = [];
        if (_writesUntilRetry > 0)
        {
            _writesUntilRetry--;
            refused.AddRange(changes.Where(WasRefused).Select(change => _refused[change.Row]));
            changes.RemoveAll(WasRefused);
        }

        // An earlier opening of the room may still be about to write an older state. New marks refuse that, even if no row changes.
        var isOpening = !stored.IsOld && room.Length > 0;
        var marks = stored.NextMarks(point, (table, marked) =>
            point.IsResumed || marked > point.Updates || (isOpening && marked < point.Updates)
            || changes.Exists(change => change.Row.Type.Table == table.Root));
        if (marks.Count > 0 && (changes.Exists(WasRefused) || !await writer.TrySaveAtOnceAsync(changes, marks).ConfigureAwait(false)))
        {
            marks = stored.NextMarks(point, static (_, _) => true);
            refused = await writer.InTransactionAsync(marks, new StepwiseWriter(writer, wanted).WriteAsync).ConfigureAwait(false);
            _writesUntilRetry = refused.Count / RetriesPerWrite;
        }

        // Entities that the next state shares with this one are then compared by reference.
        if (refused.Count == 0) stored.Rows = wanted;
        _refused = refused.ToDictionary(static refusal => refusal.Change.Row, Row.ByKey);
    }

    private bool WasRefused(Change change) => _refused.GetValueOrDefault(change.Row)?.Change is { } earlier
        && (change.After is null ? earlier.After is null : earlier.After?.Matches(change.After) == true);
}
