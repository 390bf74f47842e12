using System.Linq.Expressions;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>Reaches the set of an entity type that is known only at run time. Its queries ignore query filters.</summary>
internal abstract class EntityQuery
{
    private static readonly ConditionalWeakTable<IEntityType, EntityQuery> Known = [];

    public static EntityQuery Of(IEntityType type) => Known.GetValue(
        type, static type => (EntityQuery)Activator.CreateInstance(typeof(Typed<>).MakeGenericType(type.ClrType), type)!);

    public abstract EntityEntry Entry(DbContext database, object entity);

    /// <summary>The entities that have some values, with some of their children.</summary>
    public abstract IQueryable<object> Where(
        DbContext database, IEnumerable<(IProperty, object?)> values, IEnumerable<Part> parts, bool isTracked = false);

    /// <summary>Counts the rows of each room. The empty name stands for all rows.</summary>
    public abstract Task<Dictionary<string, long>> CountAsync(DbContext database, List<string> rooms, CancellationToken stop);

    private sealed class Typed<T>(IEntityType type) : EntityQuery
        where T : class
    {
        public override EntityEntry Entry(DbContext database, object entity) => SetIn(database).Entry((T)entity);

        public override IQueryable<object> Where(
            DbContext database, IEnumerable<(IProperty, object?)> values, IEnumerable<Part> parts, bool isTracked = false)
        {
            var rows = SetIn(database).IgnoreQueryFilters().IgnoreAutoIncludes();
            foreach (var (property, value) in values) rows = rows.Where(Has(property, value));
            foreach (var part in parts) rows = rows.Include(part.Path).AsSplitQuery();
            return isTracked ? rows.AsTracking() : rows.AsNoTracking();
        }

        public override async Task<Dictionary<string, long>> CountAsync(DbContext database, List<string> rooms, CancellationToken stop)
        {
            var rows = SetIn(database).IgnoreQueryFilters();
            if (rooms is [""]) return new() { [""] = await rows.LongCountAsync(stop).ConfigureAwait(false) };
            return await rows.Select(static row => EF.Property<string>(row, TableModel.RoomProperty))
                .Where(room => rooms.Contains(room))
                .GroupBy(static room => room, static (room, group) => new { Room = room, Rows = group.LongCount() })
                .ToDictionaryAsync(static count => count.Room, static count => count.Rows, stop).ConfigureAwait(false);
        }

        private static Expression<Func<T, bool>> Has(IProperty property, object? value)
        {
            var name = property.Name;
            return row => Equals(EF.Property<object>(row, name), value);
        }

        private DbSet<T> SetIn(DbContext database) => type.HasSharedClrType ? database.Set<T>(type.Name) : database.Set<T>();
    }
}
