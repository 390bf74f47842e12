using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Storage;

namespace Scuttlegen.Rooms;

/// <summary>Sorts the members of one entity type by how a projection writes them.</summary>
internal sealed class RowType
{
    // Each level is another query or join, and children may refer to their own type.
    private const int MostChildLevels = 4;

    private RowType(IEntityType entity, INavigation[] path, HashSet<IEntityType> tables, string provider)
    {
        Entity = entity;
        Table = entity.GetRootType();
        Key = [.. entity.FindPrimaryKey()!.Properties.Select(static property => new Column(property))];
        var fromParent = path.LastOrDefault()?.ForeignKey.Properties ?? [];
        var scalars = entity.GetProperties().Except(fromParent).Where(IsWritten);
        Columns = [.. scalars.Concat<IPropertyBase>(entity.GetComplexProperties()).Select(static property => new Column(property))];
        OwnKey = Array.FindAll(Key, column => !fromParent.Contains(column.Property));
        Room = Array.Find(Columns, static column => column.Property.Name == TableModel.RoomProperty);
        ForeignKeys = [.. entity.GetForeignKeys()];
        Roundings = [.. entity.GetProperties().Select(property => KeyRounding.For(property, provider)).OfType<KeyRounding>()];
        foreach (var link in entity.GetNavigations())
        {
            var target = link.TargetEntityType;
            if (link.IsOnDependent) Principals.Add(link);
            else if (tables.Contains(target.GetRootType())) Dependents.Add(link);
            else if (!target.IsOwned() && path.Length >= MostChildLevels) Unwritten.Add(link);
            else Parts.Add(new Part([.. path, link], ListFor(target, [.. path, link], tables, provider)));
        }

        Unwritten.AddRange(entity.GetSkipNavigations().Where(link => !tables.Contains(link.JoinEntityType)));
        HasHiddenValues = entity.GetComplexProperties().Any()
            || Parts.Exists(static part => part.IsOwned)
            || entity.GetProperties().Any(static property => property.IsConcurrencyToken && !IsWritten(property));
    }

    public IEntityType Entity { get; }

    /// <summary>The root of the type's hierarchy, within which keys are unique.</summary>
    public IEntityType Table { get; }

    public Column[] Key { get; }

    /// <summary>The key, without the properties that a part gets from its parent.</summary>
    public Column[] OwnKey { get; }

    public IForeignKey[] ForeignKeys { get; }

    public KeyRounding[] Roundings { get; }

    public Column? Room { get; }

    public Column[] Columns { get; }

    public List<Part> Parts { get; } = [];

    /// <summary>The navigations that only supply a foreign key.</summary>
    public List<INavigation> Principals { get; } = [];

    /// <summary>The navigations to children that are rows of a projected table.</summary>
    public List<INavigation> Dependents { get; } = [];

    /// <summary>The navigations that must be empty.</summary>
    public List<INavigationBase> Unwritten { get; } = [];

    /// <summary>Whether EF Core needs more than the columns to change a row, such as its row version.</summary>
    public bool HasHiddenValues { get; }

    /// <summary>Creates an entity as a query does. EF Core would compile it again for each call.</summary>
    public Func<MaterializationContext, object>? Materialize { get; set; }

    public IEnumerable<Part> AllParts => Parts.SelectMany(static part => part.Types.SelectMany(static type => type.AllParts).Prepend(part));

    /// <summary>Describes a type and those that derive from it, the most derived first.</summary>
    /// <param name="entity">The type.</param>
    /// <param name="path">The navigations that lead to it from a row of a projected table.</param>
    /// <param name="tables">The projected tables.</param>
    /// <param name="provider">The name of the database's provider.</param>
    public static RowType[] ListFor(IEntityType entity, INavigation[] path, HashSet<IEntityType> tables, string provider) =>
    [
        .. entity.GetDerivedTypesInclusive()
            .OrderByDescending(static type => type.GetAllBaseTypes().Count())
            .Select(type => new RowType(type, path, tables, provider)),
    ];

    private static bool IsWritten(IProperty property) => property.IsShadowProperty()
        ? property.GetContainingForeignKeys().Any(static key => (key.DependentToPrincipal ?? key.PrincipalToDependent) is not null)
        : property.GetBeforeSaveBehavior() == PropertySaveBehavior.Save && property != property.DeclaringType.FindDiscriminatorProperty();
}

/// <summary>A navigation to entities that are written with their parent: owned ones, or children without a projection.</summary>
internal sealed class Part(INavigation[] path, RowType[] types)
{
    public INavigation Link => path[^1];

    public RowType[] Types => types;

    public bool IsOwned => Link.ForeignKey.IsOwnership;

    public bool IsJson { get; } = path[^1].TargetEntityType.IsMappedToJson();

    public string Path { get; } = string.Join('.', path.Select(static link => link.Name));

    /// <summary>
    /// The name of the mark which says that the function has filled this navigation. Without it, the children are the application's.
    /// </summary>
    public string Mark => field ??= $"{path[0].DeclaringEntityType.ShortName()}.{Path}";
}
