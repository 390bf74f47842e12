using System.Collections.Concurrent;
using System.Reflection;
using Scuttlegen.Crdt;

namespace Scuttlegen.Testing;

/// <summary>The properties in which a type holds its data.</summary>
internal static class DataMembers
{
    private static readonly ConcurrentDictionary<Type, PropertyInfo[]> Known = new();
    private static readonly ConcurrentDictionary<Type, PropertyInfo[]> KnownShown = new();

    /// <summary>
    /// The readable public properties that hold data: those that the constructor sets, or that have a setter. Others are computed.
    /// </summary>
    public static PropertyInfo[] Of(Type type) => Known.GetOrAdd(type, static type =>
    {
        if (IsScalar(type)) return [];
        var parameters = ConstructorOf(type)?.GetParameters() ?? [];
        var set = parameters.Select(static parameter => parameter.Name!).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return
        [
            .. type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
                .Where(property => property.CanRead && property.GetIndexParameters().Length == 0)
                .Where(property => set.Contains(property.Name) || property.CanWrite),
        ];
    });

    /// <summary>The properties that messages show: also those that a private constructor or an inherited private setter fills.</summary>
    public static PropertyInfo[] Shown(Type type) => KnownShown.GetOrAdd(type, static type =>
    {
        if (IsOfLibrary(type)) return Of(type);
        var parameters = (ConstructorOf(type) ?? PrivateMembers.ConstructorOf(type))?.GetParameters() ?? [];
        var filled = type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Where(property => property.CanRead && property.GetIndexParameters().Length == 0
                && parameters.Any(parameter => PrivateMembers.IsFor(parameter, property)));
        return [.. Of(type).Concat(filled).Concat(PrivateMembers.SettersOf(type)).DistinctBy(static property => property.Name)];
    });

    /// <summary>
    /// The constructor whose parameters have the names of properties, as that of a positional record; <see langword="null"/> if there is
    /// none.
    /// </summary>
    public static ConstructorInfo? ConstructorOf(Type type)
    {
        // The items of a tuple are fields.
        if (type.IsValueType && typeof(System.Runtime.CompilerServices.ITuple).IsAssignableFrom(type))
            return type.GetConstructors().FirstOrDefault();
        var names = type.GetProperties().Select(static property => property.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return type.GetConstructors()
            .Where(constructor => constructor.GetParameters().All(parameter => names.Contains(parameter.Name ?? "")))
            .MaxBy(static constructor => constructor.GetParameters().Length);
    }

    /// <summary>Whether values of a type have no parts that are worth looking at.</summary>
    public static bool IsScalar(Type type) =>
        type.IsPrimitive || type.IsEnum || type == typeof(string) || type == typeof(TreeNodeId)
        || typeof(IFormattable).IsAssignableFrom(type);

    public static bool IsAction(Type type) => type.IsDefined(typeof(GossipActionAttribute), inherit: false) || TableValues.IsEdit(type);

    /// <summary>Whether a type belongs to Scuttlegen, so that its parts mean nothing outside of a store.</summary>
    public static bool IsOfLibrary(Type type) => type.Assembly.GetName().Name is "Scuttlegen.Runtime" or "Scuttlegen.Crdt";
}
