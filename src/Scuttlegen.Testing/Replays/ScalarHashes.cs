using System.Collections;
using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using Scuttlegen.Crdt;
using Scuttlegen.Wire;

namespace Scuttlegen.Testing;

/// <summary>Hashes the values of .NET and Scuttlegen that are compared as a whole. A number keeps its hash in a larger type.</summary>
internal static class ScalarHashes
{
    private static readonly Dictionary<Type, Func<object, ulong>> Known = new()
    {
        [typeof(string)] = static value => ReplayHash.Of((string)value),
        [typeof(int)] = static value => ReplayHash.Of((int)value),
        [typeof(long)] = static value => ReplayHash.Of((long)value),
        [typeof(decimal)] = static value => OfFormatted(value, "0.############################"),
        [typeof(Guid)] = static value => ReplayHash.Of(((Guid)value).ToByteArray()),
        [typeof(DateTime)] = static value => ReplayHash.Add(ReplayHash.Of(((DateTime)value).Ticks), (ulong)((DateTime)value).Kind),
        [typeof(DateTimeOffset)] = static value => OfFormatted(value, "O"),
        [typeof(TimeOnly)] = static value => OfFormatted(value, "O"),
        [typeof(TimeZoneInfo)] = static value => ReplayHash.Of(((TimeZoneInfo)value).Id),
        [typeof(Uri)] = static value => ReplayHash.Of(((Uri)value).OriginalString),
        [typeof(byte[])] = static value => ReplayHash.Of((byte[])value),
        [typeof(ImmutableArray<byte>)] = static value => ReplayHash.Of(((ImmutableArray<byte>)value).AsSpan()),
        [typeof(Stamp)] = static value => ReplayHash.Of((Stamp)value),
        [typeof(Genesis)] = static value => ReplayHash.Of(((Genesis)value).Bytes.Span),
        [typeof(ReplicatedText)] = static value => ReplayHash.Of(((ReplicatedText)value).ToString()),
    };

    /// <returns><see langword="null"/> if the type is not such a scalar.</returns>
    public static Func<object, ulong>? For(Type type)
    {
        if (Known.TryGetValue(type, out var known)) return known;
        if (typeof(IEnumerable).IsAssignableFrom(type) || TypeParts.IsOfApplication(type)) return null;
        if (typeof(IFormattable).IsAssignableFrom(type)) return static value => OfFormatted(value, null);
        if (TypeParts.Implements(type, typeof(ICborCodec<>)))
        {
            return typeof(ScalarHashes).GetMethod(nameof(OfEncoded), BindingFlags.Static | BindingFlags.NonPublic)!
                .MakeGenericMethod(type).CreateDelegate<Func<object, ulong>>();
        }

        if (TypeParts.HasMembers(type)) return null;
        var printsItself = type.GetMethod(nameof(ToString), [])!.DeclaringType == type;
        return printsItself ? static value => ReplayHash.Of($"{value}") : null;
    }

    /// <summary>A value of an enum keeps its hash if it keeps its name, or if it was renamed and keeps its number.</summary>
    public static Func<object, ulong> ForEnum(Type type, RecordedMember member)
    {
        var present = Enum.GetNames(type).ToDictionary(static name => name, name => Enum.Format(type, Enum.Parse(type, name), "D"));
        var recorded = member.Enum ??= present;
        var taken = recorded.Where(old => present.TryGetValue(old.Key, out var now) && now != old.Value)
            .Select(static old => old.Value).ToHashSet();
        return value =>
        {
            var name = $"{value}";
            if (recorded.TryGetValue(name, out var former)) return ReplayHash.Of(former);
            var number = ((Enum)value).ToString("D");
            return ReplayHash.Of(taken.Contains(number) ? name : number);
        };
    }

    private static ulong OfFormatted(object value, string? format)
    {
        var text = ((IFormattable)value).ToString(format, CultureInfo.InvariantCulture);
        return long.TryParse(text, CultureInfo.InvariantCulture, out var number) ? ReplayHash.Of(number) : ReplayHash.Of(text);
    }

    private static ulong OfEncoded<T>(object value)
        where T : ICborCodec<T> => ReplayHash.Of(CodecLaws.Encode((T)value));
}
