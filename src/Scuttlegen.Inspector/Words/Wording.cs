namespace Scuttlegen.Inspector;

/// <summary>Says values in people's words: an id as the name of its thing, and an edit of a CRDT as what it does.</summary>
internal sealed class Wording(Names names)
{
    /// <summary>Called with the place of each unique id that has no name, as <c>Owner.Member</c>.</summary>
    public Action<string>? Missed { get; init; }

    /// <summary>What a value means; <see langword="null"/> if it speaks for itself.</summary>
    /// <param name="value">The value.</param>
    /// <param name="member">The member that holds it.</param>
    /// <param name="owner">The kind of the action that has this member; empty in a state.</param>
    public string? FindMeaning(Value value, string member, string owner = "")
    {
        if (SequenceEdit.TryRead(value) is { } edit) return Describe(edit, value);
        var (type, _) = value.GetCodec();
        if (value is ObjectValue removal && type.StartsWith("Scuttlegen.Crdt.OR", StringComparison.Ordinal)
            && type.EndsWith(">.Removal", StringComparison.Ordinal))
        {
            return $"removes {Summary.Of(Apply(removal.WithoutCodec()))}";
        }

        if (Ids.Of(value) is not { } id || (owner.Length == 0 && Ids.IsOwn(member))) return null;
        if (!Ids.IsUnique(id)) return names.Find(id, member, owner) is { } guess ? $"{guess} ({id})" : null;
        var name = names.Find(id);
        if (name is null) Missed?.Invoke($"{owner}.{member}");
        return name;
    }

    /// <summary>What people call an entry or an item; <see langword="null"/> for a member, or if it has no name.</summary>
    public string? FindTitle(Part part)
    {
        var key = part.Name ?? part.Key;

        // In a map from ids to names, the name would stand twice.
        if (Ids.KeyOf(part) is { } id && Ids.IsUnique(id))
            return Ids.TitleOf(part.Value) ?? (names.Find(id) is var name && name == part.Value.Text ? Ids.Shorten(id) : name);
        var isMember = part.Name is null && !char.IsAsciiDigit(key.FirstOrDefault());
        return !isMember && Ids.TitleOf(part.Value) is { } title && title != key ? $"{title} ({key})" : null;
    }

    /// <summary>The way to a part, such as <c>Cards › Paint the hall › Column</c>.</summary>
    public string Describe(IEnumerable<Part> path) => string.Join(" › ", path.Select(NameOf));

    /// <summary>The values before and after a change. An item that has moved is named, with its two positions.</summary>
    public (string? Before, string? After) Describe(Change change)
    {
        if (change is { Before: { } before, After: ObjectValue after } && ListEdit.FindMove(before, after) is var (item, from, to))
        {
            var name = Summary.Of(Apply(item));
            return ($"{name} at {Scalar.Print(from)}", $"{name} at {Scalar.Print(to)}");
        }

        var member = change.Path is [.., var last] ? last.Key : "";
        return Summary.Of(change with { Before = Say(change.Before), After = Say(change.After) });

        Value? Say(Value? value) => value is null ? null : Apply(value, member);
    }

    /// <summary>A view of a value for printing, in which all parts are replaced by their meanings, and other long ids are cut.</summary>
    public Value Apply(Value value, string member = "", string owner = "") =>
        FindMeaning(value, member, owner) is { } meaning ? new Phrase(meaning)
        : value.HasParts ? new Worded(value, part => part with { Value = Apply(part.Value, part.Key, owner), Name = NameOf(part) })
        : value.Form != ValueForm.Number && Ids.IsUnique(value.Text) ? new Phrase(Ids.Shorten(value.Text))
        : value;

    /// <summary>As <see cref="Apply"/>, for the first of a run of key strokes. Its edit is replaced by what the whole run does.</summary>
    public Value ApplyToRun(Value action, string kind, string run) => new Worded(action, part => part with
    {
        Value = SequenceEdit.TryRead(part.Value) is { Text: not null } ? new Phrase(run) : Apply(part.Value, part.Key, kind),
    });

    private string NameOf(Part part) =>
        FindTitle(part) ?? (Ids.KeyOf(part) is { } id && Ids.IsUnique(id) ? Ids.Shorten(id) : part.Name ?? part.Key);

    private string Describe(SequenceEdit edit, Value value) => edit switch
    {
        { Text: { } text } => SequenceEdit.Describe(text, edit.DeletedCount),
        { IsMove: true } => "moves an item",
        { DeletedCount: > 0 } => $"removes {SequenceEdit.Count(edit.DeletedCount, "item")}",
        _ when value is not ObjectValue => "inserts items",
        _ => value.Parts.Any() ? $"inserts {string.Join(", ", value.Parts.Select(part => Summary.Of(Apply(part.Value))))}" : "no change",
    };

    private sealed class Phrase(string text) : Value
    {
        public override ValueForm Form => ValueForm.Plain;

        public override string Text => text;

        public override bool IsSameAs(Value other) => false;
    }

    private sealed class Worded : Value
    {
        private readonly Value _value;
        private readonly Func<Part, Part> _say;

        public Worded(Value value, Func<Part, Part> say) => (_value, _say, IsCase) = (value, say, value.IsCase);

        public override ValueForm Form => _value.Form;

        public override string Type => _value.Type;

        public override IEnumerable<Part> Parts => _value.Parts.Select(_say);

        public override bool IsSameAs(Value other) => false;
    }
}
