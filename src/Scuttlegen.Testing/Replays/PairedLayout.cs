namespace Scuttlegen.Testing;

/// <summary>Pairs the types and members of this build with those of a recording. Types that the recording lacks are added to it.</summary>
/// <param name="recording">The recording.</param>
/// <param name="localSlices">The members of the state that no stored update writes.</param>
internal sealed class PairedLayout(Recording recording, IReadOnlyList<string> localSlices)
{
    private readonly int _recordedTypes = recording.Types.Count;
    private readonly Dictionary<Type, int> _addedTypes = [];
    private readonly Dictionary<int, string?> _presentNames = [];

    public RecordedMember this[int member] => recording.Members[member];

    public int KeysOf(int member) => this[member].Keys ??= AddMember(this[member].Name, "keys");

    public int ItemsOf(int member) => this[member].Items ??= AddMember(this[member].Name, "items");

    /// <summary>The name of a member in this build; <see langword="null"/> if it was removed.</summary>
    public string? PresentNameOf(int member) => _presentNames.GetValueOrDefault(member, this[member].Name);

    /// <summary>The members of the objects in a member.</summary>
    public IEnumerable<int> MembersIn(int member) => this[member].Types.SelectMany(type => recording.Types[type].Members);

    /// <summary>Finds the recorded type of a member's value, and the getters of its recorded members that still exist.</summary>
    public (int Type, List<(int Member, Func<object?, object?> Get)> Getters) Pair(int member, Type type)
    {
        var present = TypeParts.MembersOf(type);
        if (member == 0) present.RemoveAll(slice => localSlices.Contains(slice.Name));
        var described = present.ConvertAll(MemberPairs.Describe);
        var index = FindType(member, type) ?? AddType(type, described);
        if (!this[member].Types.Contains(index)) this[member].Types.Add(index);

        var recorded = recording.Types[index].Members;
        var places = MemberPairs.Match(recorded.ConvertAll(old => (this[old].Name, this[old].Sort)), described);
        List<(int, Func<object?, object?>)> getters = [];
        foreach (var (old, place) in recorded.Zip(places))
        {
            var partner = present.ElementAtOrDefault(place);
            _presentNames[old] = partner?.Name;
            if (partner is not null) getters.Add((old, partner.GetValue));
        }

        return (index, getters);
    }

    /// <summary>Prefers the type with the same name to a renamed one. A renamed case without members must keep its position.</summary>
    private int? FindType(int member, Type type)
    {
        var cases = TypeParts.CasesBeside(type);
        var position = cases.IndexOf(type);
        var name = Text.NameOf(type);
        var candidates =
            from index in this[member].Types
            where index < _recordedTypes
            let old = recording.Types[index]
            let isGone = !cases.Exists(other => Text.NameOf(other) == old.Name)
            let mayBeRenamed = old.Members.Count > 0 || old.Case == position
            where old.Name == name || (isGone && mayBeRenamed)
            orderby old.Name != name, old.Case != position
            select (int?)index;
        return candidates.FirstOrDefault();
    }

    private int AddType(Type type, List<(string Name, string Sort)> members)
    {
        if (_addedTypes.TryAdd(type, recording.Types.Count))
        {
            var position = TypeParts.CasesBeside(type).IndexOf(type);
            recording.Types.Add(new(Text.NameOf(type), position, members.ConvertAll(member => AddMember(member.Name, member.Sort))));
        }

        return _addedTypes[type];
    }

    private int AddMember(string name, string sort)
    {
        recording.Members.Add(new RecordedMember(name, sort, []));
        return recording.Members.Count - 1;
    }
}
