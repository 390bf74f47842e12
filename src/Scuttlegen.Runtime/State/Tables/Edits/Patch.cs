using System.Globalization;
using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <summary>
/// New values for some members of a row. It leaves the other members alone, so two people who change different members both win. A patch
/// is immutable, and may be a member of any action.
/// </summary>
/// <remarks>
/// A patch cannot hold the key, a CRDT, a table, or a member with <c>[Editable(false)]</c>, whoever has made its bytes. These are an array
/// with one item for each member: <c>[]</c>, or <c>[value]</c>.
/// </remarks>
/// <typeparam name="TRow">The row.</typeparam>
public sealed partial class Patch<TRow> : IEquatable<Patch<TRow>>, ICborCodec<Patch<TRow>>
    where TRow : class, IRow<TRow>
{
    // In the order of the members.
    private readonly Entry[] _entries;

    // Further expected values, while a host judges a patch. Reducers must not notice them, because they are not in the log.
    private readonly Patch<TRow>? _alternatives;

    private Patch(Entry[] entries, Patch<TRow>? alternatives = null) => (_entries, _alternatives) = (entries, alternatives);

    /// <summary>The patch that changes nothing.</summary>
    public static Patch<TRow> Empty { get; } = new([]);

    /// <summary>The names of the members that a patch may change.</summary>
    public static IEnumerable<string> EditableMembers =>
        Members.Where(static member => member is { IsEditable: true, IsLocked: false }).Select(static member => member.Name);

    /// <summary>Whether the patch holds no member.</summary>
    public bool IsEmpty => _entries.Length == 0;

    /// <summary>The names of the members that the patch holds, each with its new value, in the order of the members.</summary>
    public IEnumerable<KeyValuePair<string, object?>> Values =>
        _entries.Select(static entry => KeyValuePair.Create(entry.Member.Name, entry.Value));

    private static List<RowMember<TRow>> Members => TRow.Schema.Members;

    /// <summary>The patch that holds the members in which a new row differs from an old one.</summary>
    /// <exception cref="ArgumentException">The rows differ in a member that a patch cannot hold.</exception>
    public static Patch<TRow> Between(TRow before, TRow after)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        var changed = Members.FindAll(member => !member.IsSameIn(before, after));
        return changed.Find(static member => !member.IsEditable) is { } fixedMember
            ? throw new ArgumentException(CannotChange(fixedMember.Name), nameof(after))
            : new([.. changed.Select(member => new Entry(member, member.Get(after)))]);
    }

    /// <summary>Whether the patch holds a member, even with the value <see langword="null"/>. Pass <c>nameof(Product.Price)</c>.</summary>
    public bool Has(string member) => Array.Exists(_entries, entry => entry.Member.Name == member);

    /// <summary>Returns the patch with a new value for one member.</summary>
    /// <exception cref="ArgumentException">A patch cannot hold the member, or the value has another type.</exception>
    public Patch<TRow> With(string member, object? value)
    {
        var found = Members.Find(known => known.IsEditable && known.Name == member)
            ?? throw new ArgumentException(CannotChange(member), nameof(member));
        if (!found.CanHold(value)) throw new ArgumentException($"'{member}' needs a value of the type {found.Type}.", nameof(value));
        var entries = _entries.Where(entry => entry.Member != found).Append(new Entry(found, value));
        return new([.. entries.OrderBy(static entry => Members.IndexOf(entry.Member))]);
    }

    /// <summary>Returns a row with the values of this patch.</summary>
    public TRow ApplyTo(TRow row)
    {
        ArgumentNullException.ThrowIfNull(row);
        foreach (var (member, value) in _entries) row = member.Set(row, value);
        return row;
    }

    /// <summary>Whether both patches hold the same members with the same values.</summary>
    public bool Equals(Patch<TRow>? other) => other?._entries.Length == _entries.Length
        && _entries.Zip(other._entries, static (x, y) => x.Member == y.Member && x.Member.AreSame(x.Value, y.Value)).All(same => same);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Patch<TRow>);

    /// <inheritdoc/>
    public override int GetHashCode() => _entries.Length;

    /// <summary>Lists the members and their values, as a record does.</summary>
    public override string ToString()
    {
        var values = Values.Select(static pair => string.Create(CultureInfo.InvariantCulture, $"{pair.Key} = {pair.Value}"));
        return $"{{ {string.Join(", ", values)} }}";
    }

    static int ICborCodec<Patch<TRow>>.GetMaxSize(Patch<TRow> value) => CborWriter.Measure(value, CborCodec.Write);

    static void ICborCodec<Patch<TRow>>.Write(ref CborWriter writer, Patch<TRow> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        writer.WriteArrayHeader(Members.Count);
        var next = 0;
        foreach (var member in Members)
        {
            var isHeld = next < value._entries.Length && value._entries[next].Member == member;
            writer.WriteArrayHeader(isHeld ? 1 : 0);
            if (isHeld) member.Write(ref writer, value._entries[next++].Value);
        }
    }

    static Patch<TRow> ICborCodec<Patch<TRow>>.Read(ref CborReader reader)
    {
        var entries = new List<Entry>();
        var count = reader.ReadArrayHeader();
        reader.Enter();
        for (var i = 0; i < count; i++)
        {
            var start = reader.Position;
            var values = reader.ReadArrayHeader();
            if (values == 0) continue;
            if (values > 1) throw new WireFormatException(WireFormatError.NotAllowed, start, "A patch has several values for one member");

            // Only a value counts as unread data, not the mere place of a member that a later version has appended.
            reader.Enter();
            if (i >= Members.Count) reader.SkipValues(1);
            else if (Members[i].IsEditable) entries.Add(new Entry(Members[i], Members[i].Read(ref reader)));
            else throw new WireFormatException(WireFormatError.NotAllowed, start, $"A patch cannot change '{Members[i].Name}'");
            reader.Leave();
        }

        reader.Leave();
        return new([.. entries]);
    }

    /// <summary>Leaves out the values that a row has already.</summary>
    internal Patch<TRow> Except(TRow row) => new(Array.FindAll(_entries, entry => !entry.IsIn(row)));

    /// <summary>This patch, with the values that another one has for its members.</summary>
    internal Patch<TRow> UpdateFrom(Patch<TRow> newer) => new(Array.ConvertAll(_entries, entry => newer.Find(entry.Member) ?? entry));

    /// <summary>This patch, with a row's values in place of some of its own.</summary>
    internal Patch<TRow> UpdateFrom(TRow row, Func<RowMember<TRow>, object?, bool> isReplaced) => new(Array.ConvertAll(
        _entries, entry => isReplaced(entry.Member, entry.Value) ? entry with { Value = entry.Member.Get(row) } : entry));

    internal bool Any(Func<RowMember<TRow>, object?, bool> fits) => Array.Exists(_entries, entry => fits(entry.Member, entry.Value));

    /// <summary>Equal expected values, for which <see cref="FindConflict"/> also accepts those of another patch.</summary>
    internal Patch<TRow> Or(Patch<TRow> alternatives) => new(_entries, alternatives);

    /// <summary>Leaves out the values that another patch has too.</summary>
    internal Patch<TRow> Except(Patch<TRow> other) => new(Array.FindAll(
        _entries, entry => other.Find(entry.Member) is not { } found || !entry.Member.AreSame(entry.Value, found.Value)));

    /// <summary>The values that this patch replaces: those of an earlier result if it has them, and else those of a row.</summary>
    internal Patch<TRow> FindReplaced(Patch<TRow> known, TRow row) => new(Array.ConvertAll(
        _entries, entry => known.Find(entry.Member) ?? new Entry(entry.Member, entry.Member.Get(row))));

    /// <summary>The first member whose value in a row is neither the expected one nor that of this patch.</summary>
    /// <remarks>Only stores with an authority ask this, and their replays keep its verdicts.</remarks>
    internal string? FindConflict(Patch<TRow> expected, TRow row) => expected._entries
        .Where(entry => !entry.Matches(row) && Find(entry.Member)?.Matches(row) != true)
        .Where(entry => expected._alternatives?.Find(entry.Member)?.IsIn(row) != true)
        .Select(static entry => entry.Member.Name).FirstOrDefault();

    /// <summary>The first validation rule that a value breaks, as <c>Member.Rule</c>.</summary>
    internal string? FindBrokenRule() => _entries
        .Select(static entry => entry.Member.FindBrokenRule(entry.Value) is { } rule ? $"{entry.Member.Name}.{rule}" : null)
        .FirstOrDefault(static rule => rule is not null);

    /// <summary>The patch that restores the earlier values, except of the members that have changed again since.</summary>
    internal static Patch<TRow> Invert(TRow before, TRow after, TRow now)
    {
        var restored = Members.Where(member => member.IsEditable && !member.IsSameIn(before, after) && member.IsSameIn(after, now));
        return new([.. restored.Select(member => new Entry(member, member.Get(before)))]);
    }

    private static string CannotChange(string member) =>
        $"A patch of '{typeof(TRow).Name}' cannot change '{member}'. It can change: {string.Join(", ", EditableMembers)}.";

    private Entry? Find(RowMember<TRow> member) =>
        Array.FindIndex(_entries, entry => entry.Member == member) is >= 0 and var index ? _entries[index] : null;

    private readonly record struct Entry(RowMember<TRow> Member, object? Value)
    {
        public bool IsIn(TRow row) => Member.AreSame(Value, Member.Get(row));

        public bool Matches(TRow row) => IsIn(row) || Member.AreEquivalent(Value, Member.Get(row));
    }
}
