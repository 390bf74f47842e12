using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>Saves batches of changes, each as a whole or not at all, and keeps the memory of the stored rows in step.</summary>
internal sealed class BatchWriter(DbContext database, StoredRows stored, CancellationToken cancellationToken)
{
    private readonly Stack<Change> _saved = [];

    // For each entity, the smallest batch with it that has ended a transaction. Npgsql drops its connection for some values.
    private readonly Dictionary<object, (int Size, Exception Cause)> _fatal = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<Row, Exception> _invalid = [];
    private int _savepoints;
    private bool _isTransactionLost;

    public HashSet<Row> Rows => stored.Rows;

    /// <summary>The usual write: changes and marks in one call of <c>SaveChangesAsync</c>.</summary>
    /// <returns>Whether that has worked.</returns>
    public async Task<bool> TrySaveAtOnceAsync(List<Change> changes, List<ProjectionMark> marks)
    {
        if (await SaveAsync(changes, marks).ConfigureAwait(false) is not null) return false;
        stored.Note(marks);
        return true;
    }

    /// <summary>Runs work in a transaction, perhaps several times. The marks come first, which keeps other writers out.</summary>
    public async Task<T> InTransactionAsync<T>(List<ProjectionMark> marks, Func<Task<T>> work)
    {
        while (true)
        {
            try
            {
                return await database.Database.CreateExecutionStrategy().ExecuteAsync(RunAsync, cancellationToken).ConfigureAwait(false);
            }
            catch (Exception) when (_isTransactionLost)
            {
                // The next round refuses that batch with its cause, and does not send it.
                _isTransactionLost = false;
            }
        }

        async Task<T> RunAsync(CancellationToken stop)
        {
            UndoTo(0);
            var transaction = await database.Database.BeginTransactionAsync(stop).ConfigureAwait(false);
            await using var ending = transaction.ConfigureAwait(false);
            if (await SaveAsync([], marks).ConfigureAwait(false) is { } failure) throw failure;
            var result = await work().ConfigureAwait(false);
            await transaction.CommitAsync(stop).ConfigureAwait(false);
            stored.Note(marks);
            return result;
        }
    }

    /// <summary>Runs a step of the transaction, and takes it back unless it returns <see langword="true"/>.</summary>
    public async Task<bool> AttemptAsync(Func<Task<bool>> step)
    {
        var transaction = database.Database.CurrentTransaction!;
        var name = $"step{_savepoints++}";
        var saved = _saved.Count;
        await transaction.CreateSavepointAsync(name, cancellationToken).ConfigureAwait(false);
        var isKept = await step().ConfigureAwait(false);
        if (!isKept)
        {
            await transaction.RollbackToSavepointAsync(name, cancellationToken).ConfigureAwait(false);
            UndoTo(saved);
        }

        await transaction.ReleaseSavepointAsync(name, cancellationToken).ConfigureAwait(false);
        return isKept;
    }

    /// <summary>Saves a batch within the transaction.</summary>
    /// <returns>Why it was refused; <see langword="null"/> if it is saved.</returns>
    public async Task<Exception?> TrySaveAsync(List<Change> changes)
    {
        foreach (var change in changes)
        {
            if (_invalid.TryGetValue(change.Row, out var earlier)) return earlier;
            if (_fatal.TryGetValue(change.Row.Entity, out var known) && known.Size <= changes.Count) return known.Cause;
        }

        Exception? cause = null;
        try
        {
            await AttemptAsync(async () => (cause = await SaveAsync(changes, []).ConfigureAwait(false)) is null).ConfigureAwait(false);
            if (changes is [{ After: { } row }] && cause is not null && Refusal.IsByValue(cause)) _invalid[row] = cause;
            return cause;
        }
        catch (Exception) when (cause is not null)
        {
            foreach (var change in changes) _fatal[change.Row.Entity] = (changes.Count, cause);
            _isTransactionLost = true;
            throw;
        }
    }

    /// <summary>Whether deleting a row would delete or change rows that the application has written itself.</summary>
    public async Task<bool> HasForeignDependentsAsync(Row row)
    {
        foreach (var (part, key) in row.SelfAndParts.SelectMany(ForeignCascades, static (part, key) => (part, key)))
        {
            if (key.DeclaringEntityType.IsOwned()) return true;
            var values = key.Properties.Zip(key.PrincipalKey.Properties.Select(part.Get));
            var dependents = EntityQuery.Of(key.DeclaringEntityType).Where(database, values, []);
            if (await dependents.AnyAsync(cancellationToken).ConfigureAwait(false)) return true;
        }

        return false;
    }

    private IEnumerable<IForeignKey> ForeignCascades(Row row) => row.Type.Entity.GetReferencingForeignKeys()
        .Where(key => key.DeleteBehavior is DeleteBehavior.Cascade or DeleteBehavior.SetNull && !stored.Covers(key.DeclaringEntityType));

    private async Task<Exception?> SaveAsync(List<Change> changes, List<ProjectionMark> marks)
    {
        try
        {
            if (FindObstacle(changes) is { } obstacle) return new InvalidOperationException(obstacle);
            await new ChangeStager(database, stored.HasMark).StageAsync(changes, cancellationToken).ConfigureAwait(false);
            var defaulted = FindDefaulted();
            if (defaulted.Count > 0 && database.Database.CurrentTransaction is null)
                return new InvalidOperationException("An insert and its correction need a transaction.");
            stored.Stage(database, marks);

            // An override or an interceptor may change entities.
            database.ChangeTracker.AutoDetectChangesEnabled = true;
            await database.SaveChangesAsync(cancellationToken).ConfigureAwait(false);
            defaulted.ForEach(static property => property.CurrentValue = property.Metadata.Sentinel);
            if (defaulted.Count > 0) await database.SaveChangesAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (Exception failure) when (Refusal.IsCause(failure) && !(failure is DbUpdateConcurrencyException && stored.IsOld))
        {
            return failure;
        }
        finally
        {
            database.ChangeTracker.AutoDetectChangesEnabled = false;
            database.ChangeTracker.Clear();
        }

        changes.ForEach(change => change.ApplyTo(Rows));
        changes.ForEach(_saved.Push);
        return null;
    }

    private string? FindObstacle(List<Change> changes)
    {
        // EF Core changes a type only within one table, and leaves the columns of the old type filled. So that is the last resort.
        var isRetyped = changes.Exists(change => change is ({ } before, { } after) && before.Type != after.Type
            && (before.Type.Table.FindDiscriminatorProperty() is null || !ForeignCascades(before).Any()));
        return isRetyped
            ? "Its type changes, and the old row cannot be replaced."
            : References.FindBroken(Rows, changes).Select(static broken => $"{broken.Row} still refers to it.").FirstOrDefault();
    }

    /// <summary>The values that an insert will replace by the default of their column.</summary>
    private List<PropertyEntry> FindDefaulted() =>
    [
        .. from entry in database.ChangeTracker.Entries()
           where entry.State == EntityState.Added
           from property in entry.Metadata.GetProperties()
           where property.ValueGenerated == ValueGenerated.OnAdd && !property.IsShadowProperty() && Column.DefaultHidesValue(property)
           where Equals(entry.Property(property).CurrentValue, property.Sentinel)
           where !property.TryGetDefaultValue(out var constant) || !Equals(constant, property.Sentinel)
           select entry.Property(property),
    ];

    private void UndoTo(int count)
    {
        while (_saved.Count > count)
        {
            var (before, after) = _saved.Pop();
            new Change(after, before).ApplyTo(Rows);
        }
    }
}
