using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;

namespace Scuttlegen.Testing;

/// <summary>
/// Says which members of two versions of a type are the same. Those with the same name are. Of the others, a member was renamed if the new
/// version has a member of the same sort in its place: the wire knows members by their places, too.
/// </summary>
internal sealed class MemberPairs
{
    private static readonly ConcurrentDictionary<(Type Old, Type New), MemberPairs> Known = new();

    private MemberPairs(Type oldType, Type newType)
    {
        var (old, present) = (MembersOf(oldType), MembersOf(newType));
        var free = present.FindAll(member => !old.Exists(other => other.Name == member.Name));

        // The place of a member is behind the partner of the member before it. So an inserted or removed member does not hide a rename.
        var next = 0;
        foreach (var (position, member) in old.Index())
        {
            var partner = present.Find(other => other.Name == member.Name)
                ?? new[] { next, position }.Select(present.ElementAtOrDefault)
                    .FirstOrDefault(other => other is not null && free.Contains(other) && SortOf(other.Type) == SortOf(member.Type));
            if (partner is null)
            {
                Unpaired.Add($"{Text.NameOf(oldType)}.{member.Name}, which only the old version has");
                continue;
            }

            free.Remove(partner);
            next = present.IndexOf(partner) + 1;
            Pairs.Add((partner.Name == member.Name ? member.Name : $"{partner.Name} (was {member.Name})", member, partner));
        }

        Unpaired.AddRange(free.Select(member => $"{Text.NameOf(newType)}.{member.Name}, which only the new version has"));
    }

    /// <summary>The members that both versions have, with the name that messages show.</summary>
    public List<(string Name, Member Old, Member New)> Pairs { get; } = [];

    /// <summary>Describes the members that only one version has.</summary>
    public List<string> Unpaired { get; } = [];

    public static MemberPairs Of(Type old, Type present) => Known.GetOrAdd((old, present), static types => new(types.Old, types.New));

    /// <summary>The properties and public fields that hold data: first those that the constructor takes, as on the wire.</summary>
    private static List<Member> MembersOf(Type type)
    {
        var parameters = (DataMembers.ConstructorOf(type)?.GetParameters() ?? []).ToList();
        var inner = DataMembers.IsOfLibrary(type) ? [] : type.GetProperties(BindingFlags.NonPublic | BindingFlags.Instance)
            .Where(static property => property is { GetMethod.IsAssembly: true, CanWrite: true }
                && property.GetIndexParameters().Length == 0);
        return
        [
            .. DataMembers.Of(type).Concat(inner)
                .Select(static property => new Member(property.Name, property.PropertyType, property.GetValue))
                .Concat(type.GetFields(BindingFlags.Public | BindingFlags.Instance)
                    .Select(static field => new Member(field.Name, field.FieldType, field.GetValue)))
                .OrderBy(member => parameters.Find(parameter => member.Name.Equals(parameter.Name, StringComparison.OrdinalIgnoreCase))
                    ?.Position ?? int.MaxValue),
        ];
    }

    /// <summary>What two types have in common if one is a copy of the other, or a larger type of number.</summary>
    private static Type SortOf(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        return type.IsEnum ? typeof(Enum)
            : Type.GetTypeCode(type) is >= TypeCode.SByte and <= TypeCode.Decimal ? typeof(decimal)
            : DataMembers.IsScalar(type) ? type
            : DataMembers.IsOfLibrary(type) ? type.IsGenericType ? type.GetGenericTypeDefinition() : type
            : typeof(IDictionary).IsAssignableFrom(type) ? typeof(IDictionary)
            : typeof(IEnumerable).IsAssignableFrom(type) ? typeof(IEnumerable)
            : typeof(object);
    }

    /// <summary>A property or field.</summary>
    internal sealed record Member(string Name, Type Type, Func<object?, object?> GetValue);
}
