using System.Globalization;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// A replay begins with the initial state. So a member that a snapshot lacks gets its value from there, too. That holds for the records of
/// which each state has exactly one: the root, and the records that such a record always holds and that occur nowhere else.
/// </summary>
internal static class InitialMembers
{
    /// <summary>The objects of a state, with the defaults of those members replaced.</summary>
    public static List<ObjectModel> Apply(WireType root, List<ObjectModel> objects, List<HelperType> helpers)
    {
        var uses = objects.SelectMany(static model => model.Encoded).Select(static member => member.Type)
            .Concat(helpers.SelectMany(PartsOf)).Append(root)
            .Select(static type => type is NullableType nullable ? nullable.Inner : type)
            .Select(static type => (type as CodecType)?.Row ?? type)
            .OfType<ObjectType>().ToLookup(static type => type.Helper, StringComparer.Ordinal);
        var result = objects.ToList();
        Visit(root, "");
        return result;

        void Visit(WireType type, string path)
        {
            var index = type is ObjectType only && uses[only.Helper].Count() == 1 ? result.FindIndex(o => o.Helper == only.Helper) : -1;
            if (index < 0) return;
            var model = result[index];
            result[index] = model with { Members = model.Members.Select((member, i) => FromInitial(member, i, path)).ToEquatableArray() };
            foreach (var member in model.Encoded) Visit(member.Type, Join(path, member));
        }
    }

    public static IEnumerable<WireType> PartsOf(HelperType helper) => helper switch
    {
        SequenceType sequence => [sequence.Element],
        SetType set => [set.Element],
        MapType map => [map.Key, map.Value],
        UnionType union => union.Cases,
        _ => [],
    };

    private static MemberModel FromInitial(MemberModel member, int index, string path)
    {
        if (member is not { Missing: { } missing, ReadsField: false }) return member;

        // An initializer that reads a parameter depends on the other members, and the initial state has other values for these.
        if (missing.IsInitializer && missing.Text.Contains(FixedValues.Parameter)) return member;

        // The initial state may hold null in place of a record that the genesis creates.
        var holder = "initial_" + index.ToString(CultureInfo.InvariantCulture);
        var code = path.Length == 0
            ? $"{StateCodecModel.Initial}.{member.Access}"
            : $"({StateCodecModel.Initial} is {{ {path}: {{ }} {holder} }} ? {holder}.{member.Access} : {missing.Code})";
        return member with
        {
            Missing = missing with { Code = code },
            Initializer = UnusedInitializer.None,
            InitialPath = Join(path, member),
        };
    }

    private static string Join(string path, MemberModel member) => path.Length == 0 ? member.Access : path + "." + member.Access;
}
