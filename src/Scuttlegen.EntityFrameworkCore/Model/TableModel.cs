using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>One projected table, or one hierarchy of entity types.</summary>
internal sealed class TableModel
{
    public const string RoomProperty = "Room";

    /// <param name="sets">The types that the application has chosen, all of one hierarchy.</param>
    /// <param name="tables">The roots of all projected hierarchies.</param>
    /// <param name="provider">The name of the database's provider.</param>
    public TableModel(IEntityType[] sets, HashSet<IEntityType> tables, string provider)
    {
        Root = sets[0].GetRootType();
        Marks = [.. sets.Select(static set => set.ShortName())];
        Sets = Array.FindAll(sets, set => !set.GetAllBaseTypes().Any(sets.Contains));
        Types = [.. Sets.SelectMany(set => RowType.ListFor(set, [], tables, provider))];
        Children = [.. Types.SelectMany(static type => type.AllParts).Where(static part => !part.IsOwned)];
    }

    public IEntityType Root { get; }

    /// <summary>The names under which the table is in <see cref="ProjectionMark"/>.</summary>
    public string[] Marks { get; }

    /// <summary>The types to query. They have no row in common.</summary>
    public IEntityType[] Sets { get; }

    public RowType[] Types { get; }

    /// <summary>The parts that are not owned.</summary>
    public Part[] Children { get; }

    /// <summary>Says why a type cannot be projected; <see langword="null"/> if it can.</summary>
    public static string? FindFault(IEntityType type, bool hasRooms) =>
        type.Model.FindEntityType(typeof(ProjectionMark)) is null ? "Its context does not call AddProjectionMarks in OnModelCreating."
        : hasRooms && type.FindProperty(RoomProperty)?.PropertyInfo?.PropertyType != typeof(string) ? "It has no string property Room."
        : type.FindPrimaryKey()?.Properties.Any(static key => key.IsShadowProperty()) != false ? "Its class has no key."
        : type.GetTableName() is null && (type.GetViewName() ?? type.GetSqlQuery()) is not null ? "It is mapped to no table."
        : null;

    /// <summary>Reads the rows of a room, with the children that have a mark. An empty name reads all rows.</summary>
    public async Task<List<Row>> ReadAsync(DbContext database, string room, Func<string, bool> hasMark, CancellationToken cancellationToken)
    {
        var rows = new List<Row>();
        foreach (var set in Sets)
        {
            var types = Array.FindAll(Types, type => set.IsAssignableFrom(type.Entity));
            var parts = types.SelectMany(static type => type.AllParts).Where(part => part.IsOwned || hasMark(part.Mark)).ToList();

            // Only the change tracker has the values of shadow properties.
            var isTracked = types.Concat(parts.SelectMany(static part => part.Types))
                .Any(static type => type.Columns.Any(static column => column.Property.IsShadowProperty()));
            (IProperty, object?)[] filter = room.Length == 0 ? [] : [(set.GetProperty(RoomProperty), room)];
            var entities = await EntityQuery.Of(set).Where(database, filter, parts.Where(static part => !part.IsOwned), isTracked)
                .ToListAsync(cancellationToken).ConfigureAwait(false);
            rows.AddRange(entities.Select(entity => Row.Of(types, entity, isTracked ? database : null)));
            database.ChangeTracker.Clear();
        }

        return rows;
    }
}
