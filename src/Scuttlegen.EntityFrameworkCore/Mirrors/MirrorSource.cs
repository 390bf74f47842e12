using System.Collections.Immutable;
using System.Linq.Expressions;
using System.Runtime.CompilerServices;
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
        || entity.GetForeignKeys()
            .Any(key => (key.IsOwnership || key.GetReferencingSkipNavigations().Any()) && Reads(key.PrincipalEntityType));

    /// <summary>The entities whose rooms some changes concern. <see langword="null"/> stands for all rooms.</summary>
    public IEnumerable<EntityEntry?> Locate(List<EntityEntry> changed, List<EntityEntry> tracked) =>
        from ofType in changed.GroupBy(static entry => (Type: entry.Metadata, IsDeleted: entry.State == EntityState.Deleted))
        let type = ofType.Key.Type

        // A deletion may cascade to rows that the context has not loaded.
        where Reads(type) || (ofType.Key.IsDeleted && type.GetReferencingForeignKeys().Any(key => Reads(key.DeclaringEntityType)))
        from entry in IsLocated(type) ? ofType : FindParents(type, ofType, tracked)
        select entry;

    /// <summary>The rooms of an entity before and after its change.</summary>
    /// <param name="entry">The entity.</param>
    /// <param name="stored">Its row in the database, if it has one. An attached entity does not know its other values.</param>
    public IEnumerable<string> FindRooms(EntityEntry entry, PropertyValues? stored)
    {
        var after = stored?.Clone();
        foreach (var member in entry.Properties.Where(static member => member.IsModified)) after?[member.Metadata] = member.CurrentValue;
        object[] versions = stored is null ? [entry.Entity] : [stored.ToObject(), after!.ToObject()];
        return versions.Select(roomOf!).OfType<string>();
    }

    private bool IsLocated(IEntityType type) => located?.IsAssignableFrom(type.ClrType) == true;

    /// <summary>The line of an order is in the order's room. A parent is <see langword="null"/> if it is not known.</summary>
    private IEnumerable<EntityEntry?> FindParents(IEntityType type, IEnumerable<EntityEntry> children, List<EntityEntry> tracked)
    {
        if (type.GetForeignKeys().Where(key => IsLocated(key.PrincipalEntityType)).ToList()
            is not [{ Properties: [var reference], PrincipalKey.Properties: [var id] } key]) return [null];
        var parents = tracked.Where(entry => key.PrincipalEntityType.IsAssignableFrom(entry.Metadata))
            .ToLookup(entry => entry.Property(id).CurrentValue);
        return children.Select(child => child.Property(reference))
            .Select(static link => link.IsModified ? null : link.CurrentValue)
            .Distinct()
            .Select(parent => parents[parent].FirstOrDefault() ?? StandInFor(parent));

        // The context does not track the result. Its key is enough to read its row.
        EntityEntry? StandInFor(object? parent)
        {
            if (parent is null || !key.PrincipalKey.IsPrimaryKey() || key.PrincipalEntityType.IsAbstract()) return null;
            var entry = tracked[0].Context.Entry(RuntimeHelpers.GetUninitializedObject(key.PrincipalEntityType.ClrType));
            entry.Property(id).CurrentValue = parent;
            return entry;
        }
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
