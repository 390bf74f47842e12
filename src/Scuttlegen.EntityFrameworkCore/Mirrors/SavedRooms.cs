using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>
/// Finds the rooms in which one save may change one mirror. It reads them from the database before and after the save's commands, because
/// an attached entity does not know its stored values, and the database may fill some in.
/// </summary>
internal sealed class SavedRooms(MirrorSource source)
{
    private const int MostKeys = 1000, MostCombinations = 5 * MostKeys, LongestPath = 4;

    private readonly HashSet<string> _rooms = [];
    private readonly List<(IEntityType Type, Func<Task> Find)> _later = [];

    // The keys whose rooms this half of the work has found already.
    private readonly Dictionary<IReadOnlyList<IProperty>, HashSet<object?[]>> _found = [];
    private bool _concernsAll;
    private Caller _caller;

    public MirrorSource Source => source;

    /// <summary>Finds the rooms that some entities are in before the commands.</summary>
    public async Task BeginAsync(List<EntityEntry> changed, Caller caller)
    {
        _caller = caller;
        var groups = changed.GroupBy(static entry => (Type: entry.Metadata, entry.State))
            .Where(group => Concerns(source, group.Key.Type, group.Key.State))
            .OrderBy(group => source.LocatorsOf(group.Key.Type) is []);
        foreach (var group in groups)
            await RunAsync(group.Key.Type, () => BeginAsync(group.Key.Type, group.Key.State, [.. group])).ConfigureAwait(false);
    }

    /// <summary>Adds the rooms that they are in after the commands.</summary>
    /// <returns>The rooms. <see langword="null"/> stands for all.</returns>
    public async Task<IEnumerable<string?>> EndAsync(Caller caller)
    {
        _caller = caller;
        _found.Clear();
        foreach (var (type, find) in _later) await RunAsync(type, find).ConfigureAwait(false);
        return _concernsAll ? [null] : _rooms.ToList<string?>();
    }

    public static bool Concerns(MirrorSource source, IEntityType type, EntityState state) =>
        source.DependsOn(TableGraph.Of(type.Model), [.. TableGraph.TablesOf(type)], mayDelete: state == EntityState.Deleted);

    private static List<object?[]> ValuesOf(List<EntityEntry> entries, IReadOnlyList<IProperty> columns) =>
        entries.ConvertAll(entry => columns.Select(column => entry.Property(column).CurrentValue).ToArray());

    /// <summary>Compares keys as the change tracker does.</summary>
    private static EqualityComparer<object?[]> ComparerOf(IReadOnlyList<IProperty> columns)
    {
        var comparers = columns.Select(static column => column.GetKeyValueComparer()).ToList();
        return EqualityComparer<object?[]>.Create(
            (x, y) => comparers.Index().All(each => each.Item.Equals(x![each.Index], y![each.Index])),
            key => key.Zip(comparers, static (value, by) => value is null ? 0 : by.GetHashCode(value)).Aggregate(0, HashCode.Combine));
    }

    private static bool IsOfDatabase(Exception? failure) =>
        failure is not null && (failure is DbException or OperationCanceledException || IsOfDatabase(failure.InnerException));

    private async Task RunAsync(IEntityType type, Func<Task> find)
    {
        if (_concernsAll) return;
        try
        {
            await find().ConfigureAwait(false);
        }
        catch (Exception failure) when (!IsOfDatabase(failure))
        {
            // The application's roomOf may throw anything. That must not fail its save.
            _caller.Logger.RoomsNotFound(failure, source.Context.Name);
            _concernsAll = true;
        }

        _concernsAll |= _rooms.Count > MostKeys || !_rooms.All(RoomMessage.IsName);
        if (_concernsAll) source.Notes.CountFullCheck(source, type.ShortName(), _caller.Logger);
    }

    private async Task BeginAsync(IEntityType type, EntityState state, List<EntityEntry> entries)
    {
        // An owned entity counts as a change of its owner. These are the entries' columns with the owner's key.
        var (root, columns) = (type, type.FindPrimaryKey()!.Properties);
        if (type.FindOwnership() is { } ownership)
        {
            (root, columns, state) = (ownership.PrincipalEntityType, ownership.Properties, EntityState.Modified);
            for (; root.FindOwnership() is { } outer && ownership.PrincipalKey.Properties.ToList() is var key; ownership = outer)
            {
                _concernsAll |= !outer.Properties.All(key.Contains);
                if (_concernsAll) return;
                (root, columns) = (outer.PrincipalEntityType, [.. outer.Properties.Select(each => columns[key.IndexOf(each)])]);
            }

            _concernsAll |= !ownership.PrincipalKey.IsPrimaryKey();
        }

        var links = source.LocatorsOf(root) is [] ? FindLinks(root) : [];
        _concernsAll |= links is null || !source.IsKnown || !source.Context.IsInstanceOfType(_caller.Db) || HasWiderEffect(root, state);
        if (_concernsAll) return;
        if (state != EntityState.Added) await FindAsync(root, ValuesOf(entries, columns), links!).ConfigureAwait(false);
        if (state == EntityState.Deleted) return;
        if (links is [])
        {
            _later.Add((type, () => state == EntityState.Added && FindPaths(root, []) is [] && !root.GetNavigations().Any(IsOwning)
                ? AddNew(root, entries)
                : FindAsync(root, ValuesOf(entries, columns), links)));
        }

        // Only a new reference can lead to another room. A change of the parent has an entry of its own.
        foreach (var link in links!.Where(link => link.DeclaringEntityType.IsAssignableFrom(type)))
        {
            var moved = entries.FindAll(entry => state == EntityState.Added || link.Properties.Any(key => entry.Property(key).IsModified));
            _later.Add((type, () => FindParentsAsync(link, ValuesOf(moved, link.Properties), links!)));
        }

        static bool IsOwning(INavigation navigation) => navigation.ForeignKey.IsOwnership;
    }

    /// <summary>
    /// The references between a child and the entities that have rooms. A meter's readings are in the meter's room, and the meter may also
    /// refer to its last one.
    /// </summary>
    /// <returns><see langword="null"/> if the entity is no such child, or if the query may reach it in another way.</returns>
    private List<IForeignKey>? FindLinks(IEntityType type)
    {
        var parents = type.GetForeignKeys().Where(key => source.LocatorsOf(key.PrincipalEntityType) is not []).ToList();
        var others = type.GetReferencingForeignKeys().Where(key => !key.IsOwnership && source.Reads(key.DeclaringEntityType)).ToList();
        return parents is [] || others.Exists(key => source.LocatorsOf(key.DeclaringEntityType) is []) ? null : [.. parents, .. others];
    }

    /// <summary>Whether the database may change more than the entity and its own children.</summary>
    private bool HasWiderEffect(IEntityType type, EntityState state)
    {
        var (graph, tables) = (TableGraph.Of(type.Model), TableGraph.TablesOf(type).ToList());
        var cascades = state == EntityState.Deleted ? graph.FindCascades(tables) : [];
        return tables.Concat(cascades.SelectMany(static key => TableGraph.TablesOf(key.DeclaringEntityType))).Any(graph.HasTriggers)
            || cascades.Any(key => !key.IsOwnership && source.Reads(key.DeclaringEntityType) && !IsOwnChild(key));

        bool IsOwnChild(IForeignKey key) => key.PrincipalEntityType.IsAssignableFrom(type)
            && source.LocatorsOf(key.DeclaringEntityType) is []
            && FindLinks(key.DeclaringEntityType) is [var only] && only == key;
    }

    /// <summary>The references that <c>roomOf</c> may follow: those to the entities that the query reads.</summary>
    private List<string> FindPaths(IEntityType type, List<IForeignKey> used) =>
    [
        .. from navigation in type.GetNavigations()
           where used.Count < LongestPath && navigation is { IsCollection: false, ForeignKey.IsOwnership: false }
           where !used.Contains(navigation.ForeignKey) && source.Reads(navigation.TargetEntityType)
           from rest in FindPaths(navigation.TargetEntityType, [.. used, navigation.ForeignKey]).DefaultIfEmpty()
           select rest is null ? navigation.Name : $"{navigation.Name}.{rest}",
    ];

    /// <summary>Needs no query, which could make unrelated serializable transactions conflict.</summary>
    private Task AddNew(IEntityType type, List<EntityEntry> entries)
    {
        var key = type.FindPrimaryKey()!.Properties;
        TakeUnseen(key, ValuesOf(entries, key));
        Add(type, entries.Select(static entry => entry.CurrentValues.ToObject()));
        return Task.CompletedTask;
    }

    /// <summary>Finds the stored rooms of some entities, or of those that they are linked to.</summary>
    private async Task FindAsync(IEntityType type, List<object?[]> keys, List<IForeignKey> links)
    {
        var primary = type.FindPrimaryKey()!.Properties;
        if (links is []) await ReadAsync(type, primary, keys).ConfigureAwait(false);
        else _concernsAll |= keys.Count > MostKeys;
        foreach (var link in links.TakeWhile(_ => !_concernsAll))
        {
            var isParent = link.DeclaringEntityType.IsAssignableFrom(type);
            var wanted = isParent ? link.Properties : link.PrincipalKey.Properties;
            var values = await ListAsync(KeyQuery.Of(type).Values(_caller.Db, primary, keys, wanted), primary).ConfigureAwait(false);
            await (isParent ? FindParentsAsync(link, values, links) : ReadAsync(link.DeclaringEntityType, link.Properties, values))
                .ConfigureAwait(false);
        }
    }

    private Task FindParentsAsync(IForeignKey link, List<object?[]> references, List<IForeignKey> links)
    {
        // A row without any parent may be meant for all rooms, as a default price is.
        _concernsAll |= references.RemoveAll(static key => key.Contains(null)) > 0
            && !links.Exists(other => other.IsRequired && other.DeclaringEntityType == link.DeclaringEntityType);
        return ReadAsync(link.PrincipalEntityType, link.PrincipalKey.Properties, references);
    }

    private async Task ReadAsync(IEntityType type, IReadOnlyList<IProperty> columns, List<object?[]> keys)
    {
        keys = TakeUnseen(columns, keys);
        _concernsAll |= keys.Count > MostKeys;
        if (_concernsAll || keys is []) return;
        var query = KeyQuery.Of(type).Entities(_caller.Db, columns, keys, FindPaths(type, []));
        Add(type, await ListAsync(query, columns).ConfigureAwait(false));
    }

    /// <summary>A query by several columns finds all combinations of their values, which may be the square of its keys.</summary>
    private async Task<List<T>> ListAsync<T>(IQueryable<T> query, IReadOnlyList<IProperty> columns)
    {
        if (columns is [_]) return await _caller.ListAsync(query).ConfigureAwait(false);

        // EF Core warns of a limit without an order.
        var rows = await _caller.ListAsync(query.OrderBy(static _ => 0).Take(MostCombinations + 1)).ConfigureAwait(false);
        _concernsAll |= rows.Count > MostCombinations;
        return rows;
    }

    private List<object?[]> TakeUnseen(IReadOnlyList<IProperty> columns, List<object?[]> keys) =>
        keys.FindAll((_found.TryGetValue(columns, out var seen) ? seen : _found[columns] = new(ComparerOf(columns))).Add);

    private void Add(IEntityType type, IEnumerable<object> entities) => _rooms.UnionWith(
        entities.SelectMany(_ => source.LocatorsOf(type), static (entity, locator) => locator.RoomOf(entity)).OfType<string>());
}
