using System.Collections.Immutable;
using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>Knows which entities the query of a mirror reads, and so which rooms a change concerns.</summary>
/// <param name="query">Builds the query of a room.</param>
/// <param name="located">The entity for which the application names the room, if any.</param>
/// <param name="roomOf">Returns the room of such an entity.</param>
internal sealed class MirrorSource(Func<DbContext, string, IQueryable> query, Type? located, Func<object, string?>? roomOf)
{
    // The entities that the queries so far have named. Until a query was built, any entity may matter.
    private ImmutableHashSet<Type> _read = [];

    public bool IsKnown => !_read.IsEmpty;

    public IQueryable Build(DbContext db, string room)
    {
        var built = query(db, room);
        var finder = new TypeFinder();
        finder.Visit(built.Expression);
        var entities = finder.Types.Where(type => db.Model.FindEntityTypes(type).Any()).ToList();
        ImmutableInterlocked.Update(ref _read, known => known.Union(entities));
        return built;
    }

    public bool Reads(IEntityType entity) => !IsKnown
        || _read.Any(type => type.IsAssignableFrom(entity.ClrType) || entity.ClrType.IsAssignableFrom(type))
        || entity.GetForeignKeys().Any(key => (key.IsOwnership || key.GetReferencingSkipNavigations().Any()) && Reads(key.PrincipalEntityType));

    /// <summary>The rooms that some changes concern. <see langword="null"/> stands for all rooms.</summary>
    public IEnumerable<string?> FindRooms(List<EntityEntry> changed, List<EntityEntry> tracked)
    {
        foreach (var ofType in changed.GroupBy(static entry => (Type: entry.Metadata, IsDeleted: entry.State == EntityState.Deleted)))
        {
            // A deletion may cascade to rows that the context has not loaded.
            var (type, isDeleted) = ofType.Key;
            if (!Reads(type) && !(isDeleted && type.GetReferencingForeignKeys().Any(key => Reads(key.DeclaringEntityType)))) continue;
            foreach (var entry in IsLocated(type) ? ofType : FindParents(type, ofType, tracked))
            {
                if (entry is null)
                {
                    yield return null;
                    yield break;
                }

                // The entity may have moved from one room to another.
                if (roomOf!(entry.Entity) is { } now) yield return now;
                if (entry.State != EntityState.Added && roomOf(entry.OriginalValues.ToObject()) is { } before) yield return before;
            }
        }
    }

    private bool IsLocated(IEntityType type) => located?.IsAssignableFrom(type.ClrType) == true;

    /// <summary>The line of an order is in the order's room. A parent is <see langword="null"/> if the context does not track it.</summary>
    private IEnumerable<EntityEntry?> FindParents(IEntityType type, IEnumerable<EntityEntry> children, List<EntityEntry> tracked)
    {
        if (type.GetForeignKeys().Where(key => IsLocated(key.PrincipalEntityType)).ToList()
            is not [{ Properties: [var reference], PrincipalKey.Properties: [var id] } key]) return [null];
        var parents = tracked.Where(entry => key.PrincipalEntityType.IsAssignableFrom(entry.Metadata))
            .ToLookup(entry => entry.Property(id).CurrentValue);
        return children.Select(child => child.Property(reference))
            .Select(static link => link.IsModified ? null : link.CurrentValue)
            .Distinct()
            .Select(parent => parents[parent].FirstOrDefault());
    }

    private sealed class TypeFinder : ExpressionVisitor
    {
        public HashSet<Type> Types { get; } = [];

        public override Expression? Visit(Expression? node)
        {
            if (node is not null) Add(node.Type);
            return base.Visit(node);
        }

        private void Add(Type type)
        {
            if (Types.Add(type)) Array.ForEach(type.GenericTypeArguments, Add);
        }
    }
}
