namespace Scuttlegen.Testing;

/// <summary>Finds the innermost members in which the hashes of two states differ.</summary>
internal sealed class ChangedMembers(PairedLayout layout, byte[] recorded, byte[] present)
{
    // Types may contain themselves, and several members may have the same type.
    private readonly HashSet<int> _visited = [];

    /// <returns>Phrases such as <c>State.Cards[].Title differs</c>; none if the states are equal.</returns>
    public List<string> Find() => Differs(0) ? Describe(0, "State") : [];

    private bool Differs(int member) => MemberHash.Read(recorded, member) != MemberHash.Read(present, member);

    private List<string> Describe(int member, string path)
    {
        _visited.Add(member);
        if (layout.PresentNameOf(member) is null) return [$"{path} is missing in this build"];
        if (MemberHash.Read(recorded, member).Own != MemberHash.Read(present, member).Own) return [$"{path} differs"];

        // Other keys change the hashes of all values too.
        if (layout[member].Keys is { } keys && Differs(keys)) return [$"{path} has other keys"];
        var parts = layout.MembersIn(member).Select(inner => (Member: inner, Path: $"{path}.{NameOf(inner)}"));
        if (layout[member].Items is { } items) parts = parts.Append((items, $"{path}[]"));
        var changes = parts.Where(part => Differs(part.Member) && !_visited.Contains(part.Member))
            .SelectMany(part => Describe(part.Member, part.Path)).ToList();
        return changes.Count > 0 ? changes : [$"{path} differs"];
    }

    private string NameOf(int member)
    {
        var old = layout[member].Name;
        var name = layout.PresentNameOf(member) ?? old;
        return name == old ? name : $"{name} (was {old})";
    }
}
