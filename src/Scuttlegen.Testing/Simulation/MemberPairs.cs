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
        var free = present.ToList();
        var places = Match(old.ConvertAll(Describe), present.ConvertAll(Describe));
        foreach (var (member, place) in old.Zip(places))
        {
            if (present.ElementAtOrDefault(place) is not { } partner)
            {
                Unpaired.Add($"{Text.NameOf(oldType)}.{member.Name}, which only the old version has");
                continue;
            }

            free.Remove(partner);
            Pairs.Add((partner.Name == member.Name ? member.Name : $"{partner.Name} (was {member.Name})", member, partner));
        }

        Unpaired.AddRange(free.Select(member => $"{Text.NameOf(newType)}.{member.Name}, which only the new version has"));
    }

    /// <summary>The members that both versions have, with the name that messages show.</summary>
    public List<(string Name, Member Old, Member New)> Pairs { get; } = [];

    /// <summary>Describes the members that only one version has.</summary>
    public List<string> Unpaired { get; } = [];

    public static MemberPairs Of(Type old, Type present) => Known.GetOrAdd((old, present), static types => new(types.Old, types.New));

    /// <summary>The place of each old member among the present ones; -1 if it has none.</summary>
    public static List<int> Match(List<(string Name, string Sort)> old, List<(string Name, string Sort)> present)
    {
        var free = Enumerable.Range(0, present.Count).Where(place => !old.Exists(other => other.Name == present[place].Name)).ToList();
        List<int> places = [];

        // The place of a member is behind the partner of the member before it. So an inserted or removed member does not hide a rename.
        var next = 0;
        foreach (var (position, member) in old.Index())
        {
            var place = present.FindIndex(other => other.Name == member.Name);
            if (place < 0) place = new[] { next, position }.Where(free.Contains).FirstOrDefault(at => present[at].Sort == member.Sort, -1);
            if (place >= 0) next = place + 1;
            free.Remove(place);
            places.Add(place);
        }

        return places;
    }

    public static (string Name, string Sort) Describe(Member member) => (member.Name, SortOf(member.Type).ToString());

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
