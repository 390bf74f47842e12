using System.Collections.Immutable;

namespace Scuttlegen.Analyzers.Dots;

/// <summary>A value on one path through a reducer.</summary>
/// <param name="Id">A constant, or an object that stands for an unknown value. Integers and the numbers of dots are longs.</param>
internal sealed record Term(object Id)
{
    // Parameters of constructors differ from their members in case.
    private static readonly ImmutableDictionary<string, Term> NoMembers =
        ImmutableDictionary.Create<string, Term>(StringComparer.OrdinalIgnoreCase);

    public ImmutableDictionary<string, Term> Members { get; init; } = NoMembers;

    /// <summary>The changes that have led to this value of a CRDT.</summary>
    public ImmutableList<DotUse> Uses { get; init; } = ImmutableList<DotUse>.Empty;

    /// <summary>The writes that have led to this value of a last-writer-wins register or map.</summary>
    public ImmutableList<StampedWrite> Writes { get; init; } = ImmutableList<StampedWrite>.Empty;

    /// <summary>The keys under which this CRDT lies in an <c>ORMap</c>.</summary>
    public string Place { get; init; } = "";

    /// <summary>Runs a lambda.</summary>
    public Func<Term[], Term>? Call { get; init; }

    /// <summary>Makes the item at an index of a sequence.</summary>
    public Func<long, Term> Item { get; init; } = static _ => Unknown();

    public static Term Unknown() => new(new object());

    public static Term Tuple(IEnumerable<Term> items) =>
        items.Aggregate(Unknown(), static (tuple, item) => tuple.With($"Item{tuple.Members.Count + 1}", item));

    /// <summary>Whether both are certainly equal. A changed copy keeps the id of its original, but not its members.</summary>
    public bool IsSameAs(Term other) => Id.Equals(other.Id) && Members == other.Members;

    public Term With(string member, Term value) => this with { Members = Members.SetItem(member, value) };
}
