namespace Scuttlegen.Generators.Contract;

/// <summary>What deployed peers and this build could not read of each other.</summary>
internal sealed class LayoutComparison
{
    private const string NeitherReads = "deployed peers cannot read what this build writes, nor this build what they wrote";
    private const string Misplaced = "members are read by position, so from here on deployed peers misread what this build writes, and this build what they wrote";

    private const string Unreadable = "this build cannot read what deployed peers write and logs hold";
    private const string CorrectIt = $"correct it in {WireContract.ShippedName}";

    private static readonly Dictionary<string, (decimal Least, decimal Greatest)> Integers = new(StringComparer.Ordinal)
    {
        ["int8"] = (sbyte.MinValue, sbyte.MaxValue),
        ["uint8"] = (byte.MinValue, byte.MaxValue),
        ["int16"] = (short.MinValue, short.MaxValue),
        ["uint16"] = (ushort.MinValue, ushort.MaxValue),
        ["int32"] = (int.MinValue, int.MaxValue),
        ["uint32"] = (uint.MinValue, uint.MaxValue),
        ["int64"] = (long.MinValue, long.MaxValue),
        ["uint64"] = (ulong.MinValue, ulong.MaxValue),
    };

    private readonly List<LayoutChange> _changes = [];
    private readonly List<(RecordNode Owner, LayoutMember Member)> _appended = [];
    private readonly Dictionary<string, RecordNode> _shipped;
    private readonly Dictionary<string, RecordNode> _declared;
    private readonly HashSet<(RecordNode Shipped, RecordNode Declared)> _compared = [];
    private readonly HashSet<(string Shipped, string Declared)> _reported = [];

    // What else can be done about a state.
    private readonly string? _migration;

    private LayoutComparison(Dictionary<string, RecordNode> shipped, Dictionary<string, RecordNode> declared, string? migration = null)
    {
        _shipped = shipped;
        _declared = declared;
        _migration = migration;
    }

    private string RestoreOrder =>
        "restore the order, or " + (_migration ?? "declare a new action, of a kind of its own, beside this one");

    private string Restore =>
        "restore it, or " + (_migration ?? "leave this action as it was shipped and declare a new one, of a kind of its own, beside it");

    /// <summary>Incompatible changes and members without a default, in the order of the layout; none if every peer can read every other's bytes.</summary>
    public static IReadOnlyList<LayoutChange> Between(LayoutRoot shipped, LayoutRoot declared)
    {
        var comparison = new LayoutComparison(shipped.Records(), declared.Records());
        comparison.CompareRecords(shipped.Named, declared.Named, "");
        return comparison._changes;
    }

    /// <summary>The same of a state. Its path is empty where the change is of the state as a whole.</summary>
    /// <param name="shipped">The layout of the released state.</param>
    /// <param name="declared">The layout of the declared state.</param>
    /// <param name="migration">What to do if the old layout is not restored, as the end of a sentence.</param>
    public static IReadOnlyList<LayoutChange> Between(LayoutNode shipped, LayoutNode declared, string migration)
    {
        var comparison = new LayoutComparison(LayoutRoot.RecordsOf(shipped), LayoutRoot.RecordsOf(declared), migration);
        comparison.Compare(shipped, declared, "");
        return comparison._changes;
    }

    /// <summary>The members that a declared layout appends to shipped records, at any depth. Each comes with its declared record.</summary>
    public static IReadOnlyList<(RecordNode Owner, LayoutMember Member)> FindAppended(LayoutNode shipped, LayoutNode declared)
    {
        var comparison = new LayoutComparison(LayoutRoot.RecordsOf(shipped), LayoutRoot.RecordsOf(declared));
        comparison.Compare(shipped, declared, "");
        return comparison._appended;
    }

    private void Compare(LayoutNode shipped, LayoutNode declared, string path)
    {
        shipped = Resolve(shipped, _shipped);
        declared = Resolve(declared, _declared);
        switch (shipped, declared)
        {
            case (NullableNode a, NullableNode b):
                Compare(a.Inner, b.Inner, path);
                break;
            case (NullableNode a, _) when a.Inner.Describe() == declared.Describe():
                Retyped(path, shipped, declared, "deployed peers read what this build writes, but this build cannot read the null that they may have written");
                break;
            case (_, NullableNode b) when b.Inner.Describe() == shipped.Describe():
                Retyped(path, shipped, declared, "this build reads what deployed peers wrote, but they cannot read its null");
                break;
            case (DetailedNode a, DetailedNode b):
                Compare(a.Detail, b.Detail, path);
                break;
            case (DetailedNode { Detail: EnumNode values } a, AtomNode b) when a.Plain == b:
                Retyped(path, values, declared, "nothing would keep the meaning of the stored numbers");
                break;
            case (DetailedNode a, _):
                Compare(a.Plain, declared, path);
                break;

            // An integer becomes an enum, or the release did not record details yet.
            case (_, DetailedNode b):
                Compare(shipped, b.Plain, path);
                break;
            case (EnumNode a, EnumNode b) when a.Underlying != b.Underlying:
                Compare(new AtomNode(a.Underlying), new AtomNode(b.Underlying), path);
                break;
            case (EnumNode a, EnumNode b):
                if (EnumComparison.Between(a, b, path) is { } change && _reported.Add((a.Type, b.Type))) _changes.Add(change);
                break;
            case (GroupNode { Word: LayoutDetails.Codec } a, GroupNode { Word: LayoutDetails.Codec } b):
                CompareCodecs(new CodecParts(a), new CodecParts(b), path);
                break;
            case var _ when RecordedValues.FindSwitch(shipped, declared, path) is { } switched:
                _changes.Add(switched);
                break;
            case (RecordNode a, RecordNode b) when a.IsUnion == b.IsUnion:
                CompareRecords(a, b, path);
                break;
            case (GroupNode a, GroupNode b) when a.Word == b.Word && a.Open == b.Open && a.Items.Count == b.Items.Count:
                for (var i = 0; i < a.Items.Count; i++) Compare(a.Items[i].Type, b.Items[i].Type, path);
                break;
            case (AtomNode a, AtomNode b) when a.Text == b.Text:
            case (ReferenceNode c, ReferenceNode d) when c.Type == d.Type:
                break;
            default:
                Retyped(path, shipped, declared, IsWidened(shipped, declared)
                    ? $"this build reads what deployed peers wrote, but they cannot read its values beyond {shipped.Describe()}"
                    : NeitherReads);
                break;
        }
    }

    private void CompareRecords(RecordNode shipped, RecordNode declared, string path)
    {
        // A record that contains itself comes by again. One that is used in several places is reported once.
        var names = (shipped.Word, declared.Word);
        if (!_compared.Add((shipped, declared)) || _reported.Contains(names)) return;
        var known = _changes.Count;
        CompareMembers(declared.Correct(shipped), declared, path);
        if (_changes.Count > known && shipped.Word.Length > 0) _reported.Add(names);
    }

    private void CompareMembers(RecordNode shipped, RecordNode declared, string path)
    {
        for (var i = 0; i < shipped.Members.Count; i++)
        {
            var before = shipped.Members[i];
            if (i == declared.Members.Count)
            {
                Gone(shipped, i, path);
                return;
            }

            var now = declared.Members[i];
            var isMoved = shipped.IsUnion ? IsCaseMoved(shipped, declared, i) : before.Key != now.Key;
            if (isMoved)
            {
                Moved(shipped, declared, i, path);
                return;
            }

            var below = Join(path, shipped, now);
            CompareDefaults(shipped, before, now, below);
            Compare(before.Type, now.Type, below);
        }

        if (shipped.IsUnion) return;
        for (var i = shipped.Members.Count; i < declared.Members.Count; i++) Appended(shipped, declared, i, path);
    }

    /// <summary>A case may get another name. But not the name of another case, even if its namespace or outer type changes too.</summary>
    private static bool IsCaseMoved(RecordNode shipped, RecordNode declared, int index)
    {
        var (before, now) = (shipped.Members[index], declared.Members[index]);
        if (before.Key == now.Key) return false;
        return CaseName(before) == CaseName(now)
            ? declared.Members.Any(other => other.Key == before.Key) || shipped.Members.Any(other => other.Key == now.Key)
            : Has(declared, before) || Has(shipped, now);
    }

    private void Appended(RecordNode shipped, RecordNode declared, int index, string path)
    {
        var member = declared.Members[index];
        _appended.Add((declared, member));
        if (member is { Default: not null, Doubt: null }) return;
        var change = new LayoutChange(
            Join(path, declared, member), "is appended to what was shipped and " + (member.Doubt ?? "has no default"), Unreadable,
            DefaultFor(member)) { NeedsDefault = true };
        if (member.Default is null)
        {
            _changes.Add(change);
            return;
        }

        var added = declared.Members.Take(index + 1).Skip(shipped.Members.Count)
            .Select(static other => other with { Type = LayoutRoot.AsRecorded(other.Type) }).ToList();
        _changes.Add(change with
        {
            Consequence = "older bytes would get the default of its type instead",
            WayOut = $"make '{member.Name}' a positional parameter with a default value (if it is one, follow SCUT3035), "
                + $"or, if the default of its type is right, append it with '=' in {WireContract.ShippedName}",
            Amendment = added.Exists(static other => other.Default is null) ? null : new Amendment(
                $"Record that older bytes get the default of the type of '{member.Name}'",
                node => node is RecordNode record && IsSameType(record, shipped)
                    ? record with { Members = [.. record.Members, .. added] }
                    : node),
        });
    }

    private void CompareDefaults(RecordNode shipped, LayoutMember before, LayoutMember now, string path)
    {
        if (before.Default is null || before.Default == now.Default) return;
        if (now.Default is null)
        {
            var lost = "was appended with a default and " + (now.Doubt ?? "has none any more");
            _changes.Add(new LayoutChange(path, lost, Unreadable, DefaultFor(now)) { NeedsDefault = true });
            return;
        }

        var change = new LayoutChange(
            path,
            $"was shipped with {Spell(before.Default, "the default ")} and has {Spell(now.Default, "the default ")} now"
                + (now.Origin is { } origin ? $", from {origin}" : ""),
            "from what was written before the member was appended, this build reads another value than deployed peers", Restore);
        var amendment = new Amendment(
            $"Record that older bytes now mean {Spell(now.Default)} for '{now.Name}'",
            ReplaceMember(shipped, before, member => member with { Default = now.Default }));
        if (now.Origin is not null)
        {
            // Scuttlegen 0.2.0 used neither initializers nor the initial state. So the author may have changed nothing.
            var wayOut = $"to keep what those bytes mean, let {now.Origin} give it {Spell(before.Default)}, "
                + $"and set other values where you need them; or, if they shall mean {Spell(now.Default)} from now on, {CorrectIt}";
            change = change with { WayOut = wayOut, Amendment = amendment };
        }
        else if (IsExpression(before.Default) || IsExpression(now.Default))
            change = change with { WayOut = $"restore it, or, if both have the same value, {CorrectIt}", Amendment = amendment };

        _changes.Add(change);
    }

    private void CompareCodecs(CodecParts shipped, CodecParts declared, string path)
    {
        var fits = shipped.Arguments.Count == declared.Arguments.Count;
        if (fits && shipped.Name == declared.Name)
        {
            foreach (var (before, now) in shipped.PairWith(declared)) Compare(before, now, path);
            return;
        }

        var change = new LayoutChange(path, $"was shipped as {shipped.Name} and is {declared.Name} now", NeitherReads, Restore);
        _changes.Add(!fits || shipped.IsOfScuttlegen ? change : change with
        {
            Consequence = "the build cannot see whether the two codecs write the same bytes",
            WayOut = $"restore it, or, if they do, {CorrectIt}",
            Amendment = new Amendment(
                "Record that the new codec writes the same bytes",
                node => node is GroupNode { Word: LayoutDetails.Codec } codec && new CodecParts(codec) is var parts
                    && parts.Name == shipped.Name ? parts.RenamedTo(declared) : node),
        });
    }

    private void Gone(RecordNode shipped, int index, string path)
    {
        var member = shipped.Members[index];
        var consequence = shipped.IsUnion ? "this build cannot read it in what deployed peers wrote"
            : member.Default is null ? "deployed peers cannot read what this build writes, which ends before it, and this build drops it from what they wrote"
            : $"deployed peers read {Spell(member.Default)} in its place from what this build writes, and this build drops it from what they wrote";
        _changes.Add(new LayoutChange(Join(path, shipped, member), "was shipped and is gone", consequence, Restore));
    }

    private void Moved(RecordNode shipped, RecordNode declared, int index, string path)
    {
        var before = shipped.Members[index];
        var now = declared.Members[index];
        var beforeIsElsewhere = Has(declared, before);
        var nowWasShipped = Has(shipped, now);
        var misplaced = shipped.IsUnion ? Misplaced.Replace("members are", "cases are") : Misplaced;
        switch (beforeIsElsewhere, nowWasShipped)
        {
            case (true, true):
                _changes.Add(new LayoutChange(
                    Join(path, declared, now), $"stands where '{before.Key}' was shipped", misplaced, RestoreOrder));
                break;
            case (true, false):
                _changes.Add(new LayoutChange(Join(path, declared, now), $"is inserted before '{before.Key}', which was shipped", misplaced, shipped.IsUnion ? "append it after all that was shipped" : "append it, with a default, after all that was shipped"));
                break;
            case (false, false) when HasSameType(before, now):
                _changes.Add(new LayoutChange(
                    Join(path, declared, now), $"has the place of '{before.Key}', which was shipped",
                    $"deployed peers read as '{before.Key}' what this build writes as '{now.Key}'",
                    $"restore the name, or, if both mean the same, {CorrectIt}")
                {
                    Amendment = new Amendment(
                        $"Record that '{before.Key}' is now called '{now.Key}'",
                        ReplaceMember(shipped, before, member => member with { Name = now.Name })),
                });
                break;
            default:
                _changes.Add(new LayoutChange(Join(path, shipped, before), "was shipped and is gone", misplaced, Restore));
                break;
        }
    }

    /// <summary>Whether the types are compatible, or would be after other names inside them were recorded.</summary>
    private bool HasSameType(LayoutMember before, LayoutMember now)
    {
        var trial = new LayoutComparison(_shipped, _declared);
        trial._compared.UnionWith(_compared);
        trial.Compare(before.Type, now.Type, "");
        return trial._changes.TrueForAll(static change => change.Amendment is not null);
    }

    /// <summary>Changes a member wherever the layout spells out its record.</summary>
    private static Func<LayoutNode, LayoutNode> ReplaceMember(
        RecordNode owner, LayoutMember old, Func<LayoutMember, LayoutMember> replace) =>
        node => node is RecordNode record && IsSameType(record, owner)
            ? record with { Members = [.. record.Members.Select(member => member.Name == old.Name ? replace(member) : member)] }
            : node;

    // Tuples have no names.
    private static bool IsSameType(RecordNode one, RecordNode other) =>
        one.Word == other.Word && (one.Word.Length > 0 || one.Print() == other.Print());

    /// <summary>Whether a default is the text of an expression, which stands in single quotes as a character does.</summary>
    private static bool IsExpression(string value) => value.Length > "'x'".Length && value[0] == '\'' && value[1] != '\\';

    private void Retyped(string path, LayoutNode shipped, LayoutNode declared, string consequence) =>
        _changes.Add(new LayoutChange(path, $"was shipped as {shipped.Describe()} and is {declared.Describe()} now", consequence, Restore));

    private static LayoutNode Resolve(LayoutNode node, Dictionary<string, RecordNode> records) =>
        node is ReferenceNode reference && records.TryGetValue(reference.Type, out var record) ? record : node;

    private static bool IsWidened(LayoutNode shipped, LayoutNode declared) =>
        shipped is AtomNode { Text: var before } && declared is AtomNode { Text: var now }
        && Integers.TryGetValue(before, out var from) && Integers.TryGetValue(now, out var to)
        && to.Least <= from.Least && from.Greatest <= to.Greatest;

    private static string DefaultFor(LayoutMember member) => member.Doubt is null
        ? $"make '{member.Name}' nullable, or a positional parameter with a default value, or give it a constant initializer"
        : $"make '{member.Name}' a positional parameter that is nullable or has a default value";

    private static string Spell(string value, string noun = "") => value.Length == 0 ? "the default of its type" : noun + value;

    private static bool Has(RecordNode record, LayoutMember member) =>
        record.Members.Any(other => record.IsUnion ? CaseName(other) == CaseName(member) : other.Key == member.Key);

    /// <summary>The name of a case's type without its namespace and the types around it.</summary>
    private static string CaseName(LayoutMember member)
    {
        var name = member.Key;
        var end = name.IndexOfAny(['<', '(', '[']);
        return end == 0 ? name : name.Substring(name.LastIndexOf('.', (end < 0 ? name.Length : end) - 1) + 1);
    }

    private static string Join(string path, RecordNode record, LayoutMember member) =>
        record.IsUnion ? $"{path}({member.Key})" : path.Length == 0 ? member.Key : path + "." + member.Key;
}
