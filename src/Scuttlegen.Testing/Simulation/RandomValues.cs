using System.Collections;
using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;

namespace Scuttlegen.Testing;

/// <summary>Makes random values of the types that actions usually have.</summary>
internal static class RandomValues
{
    // A value may hold another one of its own type, such as a comment its answer, but not for ever.
    private const int MaxNesting = 2;

    // Few different values, so that the actions of several peers often mean the same thing.
    private static readonly string[] Words = ["a", "b", "c", "d", ""];

    /// <summary>Makes a value from random numbers and from the values in a state.</summary>
    public delegate object? Maker(Random random, StateValues known);

    /// <param name="type">The type of the values.</param>
    /// <param name="path">Where the value is needed, for messages.</param>
    /// <exception cref="ArgumentException">There is no way to make such a value.</exception>
    public static Maker MakerOf(Type type, string path) => FindMaker(type, path, []) ?? throw CannotMake(type, path);

    /// <param name="type">The type of the values.</param>
    /// <param name="path">Where the value is needed, for messages.</param>
    /// <param name="around">The types of the objects that hold the value.</param>
    /// <returns><see langword="null"/> if the value would be nested too deeply. The object around it has to do without.</returns>
    private static Maker? FindMaker(Type type, string path, ImmutableList<Type> around)
    {
        if (Nullable.GetUnderlyingType(type) is { } underlying) return OrNull(FindMaker(underlying, path, around));
        if (type == typeof(bool)) return static (random, _) => random.Next(2) == 1;
        if (type.IsEnum) return PickFrom([.. Enum.GetValues(type).Cast<object>()]);
        if (type == typeof(PeerId)) return static (random, _) => NetworkRun.IdOf(random.Next(4));
        if (type == typeof(Source)) return OrKnown(type, mostlyKnown: true, static (random, _) => NewSource(random));
        if (type == typeof(Stamp)) return OrKnown(type, mostlyKnown: true, static (random, _) => new Stamp(1, NewSource(random)));
        if (type == typeof(Guid)) return OrKnown(type, mostlyKnown: true, static (random, _) => random.NextGuid());
        if (type == typeof(string)) return OrKnown(type, mostlyKnown: false, static (random, _) => Words[random.Next(Words.Length)]);
        if (type == typeof(Attachments.Attachment))
            return static (random, _) => Attachments.Attachment.Parse($"{random.Next(4):x80}", provider: null);
        if (type == typeof(DateTimeOffset)) return static (random, _) => SimulatedPeer.Beginning.AddHours(random.Next(4));
        if (type == typeof(DateTime)) return static (random, _) => SimulatedPeer.Beginning.UtcDateTime.AddHours(random.Next(4));
        if (type == typeof(DateOnly)) return static (random, _) => new DateOnly(2030, 1, 1 + random.Next(4));
        if (type == typeof(TimeOnly)) return static (random, _) => new TimeOnly(random.Next(4), 0);
        if (type == typeof(TimeSpan)) return static (random, _) => TimeSpan.FromMinutes(random.Next(4));
        if (type == typeof(char)) return static (random, _) => (char)('a' + random.Next(4));
        if (type.IsPrimitive || type == typeof(decimal)) return OrKnown(type, mostlyKnown: false, (random, _) => NewNumber(random, type));
        if (TableValues.IsTable(type) || TableValues.IsPatch(type))
            return TableValues.MakerOf(type, FindMaker(type.GenericTypeArguments[^1], path, around));
        if (PreparedMember.IsNeededFor(type)) return Prepared(type, path, around);
        return typeof(IEnumerable).IsAssignableFrom(type) && !DataMembers.IsOfLibrary(type)
            ? CollectionOf(type, path, around)
            : ObjectOf(type, path, around);
    }

    private static Maker? Prepared(Type type, string path, ImmutableList<Type> around)
    {
        var makeItem = type.IsGenericType ? FindMaker(type.GenericTypeArguments[0], $"{path}[]", around) : static (_, _) => null;
        return makeItem is null
            ? null
            : (random, known) => known.Prepare(new(type, random.Next(1 << 16), [makeItem(random, known)!, makeItem(random, known)!]));
    }

    private static Maker OrNull(Maker? make) =>
        (random, known) => make is null || random.Next(4) == 0 ? null : make(random, known);

    private static Source NewSource(Random random) => new(NetworkRun.IdOf(random.Next(4)), 1);

    private static Maker PickFrom(IReadOnlyList<object> values) => (random, _) => values[random.Next(values.Count)];

    private static Maker OrKnown(Type type, bool mostlyKnown, Maker makeNew) => (random, known) =>
    {
        var isNew = mostlyKnown ? random.Next(4) == 3 : random.Next(2) == 0;
        return !isNew && known.Of(type) is { Count: > 0 } values ? values[random.Next(values.Count)] : makeNew(random, known);
    };

    /// <summary>Mostly a number below 12; sometimes a negative one, if the type has any.</summary>
    private static object NewNumber(Random random, Type type)
    {
        var number = random.Next(16);
        var isUnsigned = Type.GetTypeCode(type) is TypeCode.Byte or TypeCode.UInt16 or TypeCode.UInt32 or TypeCode.UInt64;
        return Convert.ChangeType(number < 12 || isUnsigned ? number : 11 - number, type, CultureInfo.InvariantCulture);
    }

    private static Maker CollectionOf(Type type, string path, ImmutableList<Type> around)
    {
        if (RandomCollection.Of(type) is not { } collection) throw CannotMake(type, path);
        var (makeItem, makeKey) = (FindMaker(collection.Item, $"{path}[]", around), (Maker?)null);
        if (collection.Key is { } key) makeKey = FindMaker(key, $"{path}[]", around);
        var isEmpty = makeItem is null || (makeKey is null && collection.Key is not null);
        return (random, known) => collection.Make(
            isEmpty ? 0 : random.Next(4), () => makeKey!(random, known), () => makeItem!(random, known));
    }

    /// <summary>
    /// Calls the constructor of a record and sets its other properties, or picks one of the types that derive from an abstract one.
    /// </summary>
    private static Maker? ObjectOf(Type type, string path, ImmutableList<Type> around)
    {
        if (around.Count(other => other == type) == MaxNesting) return null;
        if (type.IsAbstract)
        {
            var cases = type.Assembly.GetTypes().Where(other => !other.IsAbstract && type.IsAssignableFrom(other)).ToList();
            var makers = cases.Select(one => FindMaker(one, path, around)).OfType<Maker>().ToList();
            if (cases.Count > 0) return makers.Count == 0 ? null : (random, known) => makers[random.Next(makers.Count)](random, known);
        }

        var isMessage = !DataMembers.IsOfLibrary(type) || DataMembers.IsAction(type);
        var usesPrivate = PrivateMembers.AreUsed(type, around);
        var constructor = DataMembers.ConstructorOf(type) ?? (usesPrivate ? PrivateMembers.ConstructorOf(type) : null);
        if (!isMessage || type.IsAbstract || (constructor is null && !type.IsValueType)) throw CannotMake(type, path);
        var nullability = new NullabilityInfoContext();
        var parameters = constructor?.GetParameters() ?? [];
        var arguments = parameters
            .Select(parameter => MemberOf(parameter.ParameterType, parameter.Name!, nullability.Create(parameter)))
            .ToList();
        var others = DataMembers.Of(type)
            .Where(static member => member.SetMethod is { IsPublic: true })
            .Concat(usesPrivate ? PrivateMembers.SettersOf(type) : [])
            .Where(member => !parameters.Any(parameter => PrivateMembers.IsFor(parameter, member)))
            .Select(member => (member, Make: MemberOf(member.PropertyType, member.Name, nullability.Create(member))))
            .ToList();
        if (arguments.Contains(null) || others.Exists(static other => other.Make is null)) return null;
        return (random, known) =>
        {
            object?[] values = [.. arguments.Select(argument => argument!(random, known))];
            var made = constructor is null ? Activator.CreateInstance(type)! : constructor.Invoke(values);
            foreach (var (member, make) in others) member.SetValue(made, make!(random, known));
            return made;
        };

        Maker? MemberOf(Type member, string name, NullabilityInfo info)
        {
            if (TableValues.FindInitialValue(type, name) is { } initial) return initial;
            if (member.IsByRef) member = member.GetElementType()!;
            var make = FindMaker(member, $"{path}.{name}", around.Add(type));

            // Reflection takes each item of a tuple for nullable.
            var isTuple = typeof(System.Runtime.CompilerServices.ITuple).IsAssignableFrom(type);
            return info.WriteState == NullabilityState.Nullable && !member.IsValueType && !isTuple ? OrNull(make) : make;
        }
    }

    private static ArgumentException CannotMake(Type type, string path) => new(
        $"The simulation cannot make up a value for {path} of type {Text.NameOf(type)}. Pass the argument 'actions': "
            + "a function that makes the store's actions.");
}
