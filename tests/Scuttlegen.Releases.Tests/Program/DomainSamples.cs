using System.Collections.Immutable;
using System.Collections.ObjectModel;
using OlderApplication;
using Scuttlegen;

namespace ReleaseProgram;

[GossipAction("domain.lists")]
public sealed partial record MutableLists(
    List<int> List,
    IList<string> AnyList,
    ICollection<byte> AnyCollection,
    Collection<int?> Collection,
    ReadOnlyCollection<int> ReadOnly,
    ObservableCollection<int> Observable,
    IImmutableList<int> Immutable);

[GossipAction("domain.sets")]
public sealed partial record MutableSets(
    HashSet<string> Hashed, SortedSet<int> Sorted, ISet<int> AnySet, IReadOnlySet<int> ReadOnly, IImmutableSet<int> Immutable);

[GossipAction("domain.maps")]
public sealed partial record MutableMaps(
    Dictionary<int, string> Hashed,
    SortedDictionary<int, string> Sorted,
    SortedList<int, string> List,
    ReadOnlyDictionary<int, string> Wrapped,
    IDictionary<int, string> AnyMap,
    IReadOnlyDictionary<int, string> ReadOnly,
    IImmutableDictionary<int, string> Immutable);

[GossipAction("domain.whole", AllMembers = true)]
public sealed partial record HamperSold(Hamper Hamper, GrossPrice Price);

[GossipAction("domain.private")]
public sealed partial record VoucherIssued(Voucher Voucher);

public sealed class Voucher
{
    private Voucher(string code) => Code = code;

    public string Code { get; }

    public int Uses { get; private set; }

    public static Voucher Create(string code, int uses) => new(code) { Uses = uses };
}

/// <summary>Actions with the types of an ordinary domain model: mutable collections, private members, and another project.</summary>
public static class DomainSamples
{
    private static readonly Dictionary<int, string> Map = new() { [300] = "c", [-1] = "a", [2] = "b" };
    private static readonly HashSet<int> Set = [300, -1, 2];

    public static IReadOnlyList<Sample> All { get; } =
    [
        Sample.OfAction("lists", new MutableLists([3, 1], ["b", "a"], [2, 1], [null, 4], new([6, 5]), [8, 7], [10, 9])),
        Sample.OfAction("sets", new MutableSets(["aa", "b"], [.. Set], Set, Set, [.. Set])),
        Sample.OfAction("maps", new MutableMaps(Map, new(Map), new(Map), new(Map), Map, Map, Map.ToImmutableDictionary())),
        Sample.OfAction("all members", new HamperSold(new Hamper { Owner = "Ann" }.Add(3), new GrossPrice(10))),
        Sample.OfAction("private members", new VoucherIssued(Voucher.Create("spring", 2))),
    ];
}

/// <summary>Counts the actions of <see cref="DomainSamples"/>. An action without a reducer would get a warning.</summary>
public sealed record DomainCount(int Actions)
{
    public static DomainCount Initial { get; } = new(0);
}

[GossipStore(typeof(DomainCount), Name = "domain", OrdersByClock = false)]
public sealed partial class DomainStore
{
    [Reducer]
    public static DomainCount Count(DomainCount state, MutableLists action) => new(state.Actions + 1);

    [Reducer]
    public static DomainCount Count(DomainCount state, MutableSets action) => new(state.Actions + 1);

    [Reducer]
    public static DomainCount Count(DomainCount state, MutableMaps action) => new(state.Actions + 1);

    [Reducer]
    public static DomainCount Count(DomainCount state, HamperSold action) => new(state.Actions + 1);

    [Reducer]
    public static DomainCount Count(DomainCount state, VoucherIssued action) => new(state.Actions + 1);
}
