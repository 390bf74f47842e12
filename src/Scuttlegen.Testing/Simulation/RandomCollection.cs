using System.Collections;
using System.Collections.Immutable;

namespace Scuttlegen.Testing;

/// <summary>Makes collections of a type that is known only at run time.</summary>
internal sealed class RandomCollection
{
    private static readonly Dictionary<Type, Type> Implementations = new()
    {
        [typeof(ISet<>)] = typeof(HashSet<>),
        [typeof(IReadOnlySet<>)] = typeof(HashSet<>),
        [typeof(IImmutableList<>)] = typeof(ImmutableList<>),
        [typeof(IImmutableSet<>)] = typeof(ImmutableHashSet<>),
        [typeof(IImmutableDictionary<,>)] = typeof(ImmutableDictionary<,>),
    };

    private readonly Func<object, object> _convert;

    private RandomCollection(Type? key, Type item, Func<object, object> convert) => (Key, Item, _convert) = (key, item, convert);

    /// <summary>The type of the keys; <see langword="null"/> if the collection is no dictionary.</summary>
    public Type? Key { get; }

    /// <summary>The type of the items, or of the values of a dictionary.</summary>
    public Type Item { get; }

    /// <returns><see langword="null"/> if there is no way to make such a collection.</returns>
    public static RandomCollection? Of(Type type)
    {
        if (type.IsArray && type.GetArrayRank() > 1) return null;
        Type[] arguments = type.IsArray ? [type.GetElementType()!] : type.GenericTypeArguments;
        if (arguments.Length is not (1 or 2)) return null;
        var source = arguments is [var item] ? item.MakeArrayType() : typeof(Dictionary<,>).MakeGenericType(arguments);
        return FindConverter(type, source) is { } convert
            ? new RandomCollection(arguments.Length == 2 ? arguments[0] : null, arguments[^1], convert)
            : null;
    }

    /// <summary>Makes a collection. A dictionary gets fewer items if keys are equal.</summary>
    public object Make(int count, Func<object?> makeKey, Func<object?> makeItem)
    {
        if (Key is null)
        {
            var items = Array.CreateInstance(Item, count);
            for (var i = 0; i < count; i++) items.SetValue(makeItem(), i);
            return _convert(items);
        }

        var pairs = (IDictionary)Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(Key, Item))!;
        for (var i = 0; i < count; i++) pairs[makeKey()!] = makeItem();
        return _convert(pairs);
    }

    private static Func<object, object>? FindConverter(Type type, Type source)
    {
        if (type.IsAssignableFrom(source)) return static items => items;
        if (Implementations.TryGetValue(type.GetGenericTypeDefinition(), out var implementation))
            type = implementation.MakeGenericType(type.GenericTypeArguments);

        // Beside ImmutableList<T> there is ImmutableList.CreateRange<T>, and so for all immutable collections.
        var creator = type.Assembly.GetType($"{type.Namespace}.{type.Name.Split('`')[0]}")?.GetMethods().FirstOrDefault(method =>
            method.Name == "CreateRange" && method.GetParameters().Length == 1
            && method.GetGenericArguments().Length == type.GenericTypeArguments.Length);
        if (creator?.MakeGenericMethod(type.GenericTypeArguments) is { } create) return items => create.Invoke(null, [items])!;
        return type.GetConstructor([source]) is { } constructor ? items => constructor.Invoke([items]) : null;
    }
}
