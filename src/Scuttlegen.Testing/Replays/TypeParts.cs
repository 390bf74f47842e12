using System.Collections;
using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.CompilerServices;
using Scuttlegen.Crdt;

namespace Scuttlegen.Testing;

/// <summary>Says where the values of a type hold their data, for a replay test.</summary>
internal static class TypeParts
{
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly Dictionary<Type, Func<object, object?>> Wrappers = new()
    {
        [typeof(LWWRegister<>)] = ReadRegister,
        [typeof(MaxRegister<>)] = ReadRegister,
        [typeof(MinRegister<>)] = ReadRegister,
        [typeof(Lazy<>)] = static lazy => StateParts.Read(lazy, "Value"),
        [typeof(Memory<>)] = ReadMemory,
        [typeof(ReadOnlyMemory<>)] = ReadMemory,
    };

    public static bool IsOfApplication(Type type) => !IsOfDotNet(type) && !DataMembers.IsOfLibrary(type);

    public static bool Implements(Type type, Type definition) => type.GetInterfaces().Any(contract => DefinitionOf(contract) == definition);

    /// <summary>Reads the one value in a wrapper, such as a register; <see langword="null"/> for other types.</summary>
    public static Func<object, object?>? ContentOf(Type type) => Wrappers.GetValueOrDefault(DefinitionOf(type));

    /// <summary>The value of a collection type that cannot be enumerated, if there is one.</summary>
    public static object? UnsetValueOf(Type type) => DefinitionOf(type) == typeof(ImmutableArray<>) ? Activator.CreateInstance(type) : null;

    public static bool HasMembers(Type type)
    {
        if (typeof(Delegate).IsAssignableFrom(type)) return false;
        if (typeof(IEnumerable).IsAssignableFrom(type)) return IsOfApplication(type) && MembersOf(type).Count > 0;
        return !IsOfDotNet(type) || typeof(ITuple).IsAssignableFrom(type) || DefinitionOf(type) == typeof(KeyValuePair<,>);
    }

    /// <summary>The fields, so that private data is compared and computed properties are not.</summary>
    public static List<MemberPairs.Member> MembersOf(Type type)
    {
        // A collection's items stand for its private fields, which may depend on hash codes.
        var isCollection = typeof(IEnumerable).IsAssignableFrom(type);
        var fields = BasesOf(type).Where(IsOfApplication).Reverse().Append(type)
            .SelectMany(static owner => owner.GetFields(Declared).OrderBy(static field => field.MetadataToken))
            .Where(static field => !field.IsDefined(typeof(NonSerializedAttribute)))
            .Where(field => !isCollection || field.IsPublic || field.Name.EndsWith("BackingField", StringComparison.Ordinal));
        List<MemberPairs.Member> members = [];
        foreach (var field in fields)
        {
            // The compiler calls the field of a property "<Title>k__BackingField". A base type may have a field of the same name.
            var name = field.Name.TrimStart('<').Split('>')[0];
            while (members.Exists(member => member.Name == name)) name += "'";
            members.Add(new(name, field.FieldType, field.GetValue));
        }

        return members;
    }

    /// <summary>Whether the order of a collection's items is data. In sets and maps it follows from hash codes or keys.</summary>
    public static bool IsOrdered(Type type)
    {
        if (DataMembers.IsOfLibrary(type) && !type.IsArray)
            return Implements(type, typeof(IReadOnlyList<>)) || DefinitionOf(type) == typeof(ReplicatedTree<>);
        Type[] unordered =
            [typeof(ISet<>), typeof(IReadOnlySet<>), typeof(IImmutableSet<>), typeof(IDictionary<,>), typeof(IReadOnlyDictionary<,>)];
        return !unordered.Any(definition => Implements(type, definition));
    }

    /// <summary>The type of a map's entries; <see langword="null"/> for other collections.</summary>
    public static Type? EntryOf(Type type) => type.GetInterfaces()
        .Where(static contract => DefinitionOf(contract) == typeof(IEnumerable<>))
        .Select(static contract => contract.GenericTypeArguments[0])
        .FirstOrDefault(static item => DefinitionOf(item) == typeof(KeyValuePair<,>));

    /// <summary>The types that share a base type or an interface of the application with this one.</summary>
    public static List<Type> CasesBeside(Type type)
    {
        var unions = UnionsOf(type).ToHashSet();
        if (unions.Count == 1 && type.IsSealed) return [type];
        if (!IsOfApplication(type)) return [type];
        var cases = type.Assembly.GetTypes().Where(other => !other.IsAbstract && unions.Overlaps(UnionsOf(other)));
        return [.. cases.OrderBy(static other => other.MetadataToken)];
    }

    private static IEnumerable<Type> UnionsOf(Type type) =>
        BasesOf(type).Concat(type.GetInterfaces()).Append(type).Where(IsOfApplication).Select(DefinitionOf);

    private static IEnumerable<Type> BasesOf(Type type) => type.BaseType is { } parent ? BasesOf(parent).Prepend(parent) : [];

    private static bool IsOfDotNet(Type type) => $"{type.Namespace}.".StartsWith("System.", StringComparison.Ordinal);

    private static Type DefinitionOf(Type type) => type.IsGenericType ? type.GetGenericTypeDefinition() : type;

    private static object? ReadRegister(object register) =>
        StateParts.Read(register, "IsEmpty") is true ? null : StateParts.Read(register, "Value");

    private static object? ReadMemory(object memory) => memory.GetType().GetMethod("ToArray")!.Invoke(memory, null);
}
