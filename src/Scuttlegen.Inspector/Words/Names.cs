namespace Scuttlegen.Inspector;

/// <summary>
/// The titles and names of the things in a state, by their ids. A thing is a record with an <c>Id</c>, or an entry of a map. The names of
/// removed things are kept.
/// </summary>
internal sealed class Names
{
    private static readonly string[] IdSuffixes = ["Id", "ID", "Key", "Number"];

    // Numbers and short keys are unique only among things of one sort, such as "Card". Unique ids have the empty sort.
    private readonly Dictionary<(string Sort, string Id), (string Name, Rank Rank)> _names = [];
    private readonly HashSet<string> _sorts = [];
    private Value? _newest;

    private enum Rank
    {
        OfEarlierState,
        Text,
        Title,
    }

    /// <summary>Knows the persons to whom keys belong.</summary>
    public AccessControl? Access { get; set; }

    /// <summary>Learns the names in the newest state. It looks only at the parts that have changed.</summary>
    public void Follow(Value newest)
    {
        Learn(newest, _newest, "", Rank.Title);
        _newest = newest;
    }

    /// <summary>Learns the names of things that are only in an earlier state.</summary>
    public void Recall(Value earlier) => Learn(earlier, _newest, "", Rank.OfEarlierState);

    /// <summary>The name for a unique id, also for the key of a person's device.</summary>
    public string? Find(string id)
    {
        if (Access is { } access && PeerId.TryParse(id, null, out var key) && access.PersonOf(key) is var person)
        {
            if (person.Name.Length > 0) return Summary.ShortenName(person.Name);
            id = person.Id.ToString();
        }

        return _names.GetValueOrDefault(("", id)).Name;
    }

    /// <summary>The name for another id, if the member says what it is of: <c>Card</c>, <c>CardId</c>, or <c>CardMoved.Id</c>.</summary>
    public string? Find(string id, string member, string owner)
    {
        var suffix = IdSuffixes.FirstOrDefault(suffix => member.EndsWith(suffix, StringComparison.Ordinal)) ?? "";
        var sort = member.Length > suffix.Length
            ? member[..^suffix.Length]
            : _sorts.Where(sort => owner.StartsWith(sort, StringComparison.OrdinalIgnoreCase)).MaxBy(static sort => sort.Length);
        return string.IsNullOrEmpty(sort) ? null : _names.GetValueOrDefault((sort, id)).Name;
    }

    public string? Find(Source author) => Find(author.Peer.ToString()) ?? Find(author.ToString());

    private void Learn(Value value, Value? known, string member, Rank highest)
    {
        if (!value.HasParts || (known is not null && value.IsSameAs(known))) return;
        var parts = value.Parts.ToList();
        if (value.Form == ValueForm.Record && parts.Find(static part => Ids.IsOwn(part.Key)).Value is { } own) Add(Ids.Of(own), value);

        // JSON writes an entry as a pair, unless its key is a text.
        var isPair = value is ObjectValue { Form: ValueForm.List, Type: "" } && parts.Count == 2;
        if (isPair && Ids.Of(parts[0].Value) is { } key && Ids.IsUnique(key)) Add(key, parts[1].Value);

        var former = known?.Parts.DistinctBy(static part => part.Key).ToDictionary(static part => part.Key, static part => part.Value);
        foreach (var part in parts)
        {
            var old = former?.GetValueOrDefault(part.Key);
            if (old is not null && part.Value.IsSameAs(old)) continue;
            if (value.Form is ValueForm.Map or ValueForm.Record) Add(Ids.KeyOf(part), part.Value);
            Learn(part.Value, old, value.Form == ValueForm.Record ? part.Key : member, highest);
        }

        void Add(string? id, Value thing)
        {
            if (id is null) return;
            var (name, rank) = thing.HasParts ? (Ids.TitleOf(thing), Rank.Title) : (Ids.TextOf(thing), Rank.Text);
            var sort = Ids.IsUnique(id) ? "" : thing is { HasParts: true, Type.Length: > 0 } ? thing.Type : member.TrimEnd('s');
            rank = rank < highest ? rank : highest;
            if (name is null || _names.GetValueOrDefault((sort, id)).Rank > rank) return;
            _names[(sort, id)] = (name, rank);
            if (sort.Length > 0) _sorts.Add(sort);
        }
    }
}
