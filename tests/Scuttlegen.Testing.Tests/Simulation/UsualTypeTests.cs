using System.Collections.Immutable;
using System.Collections.ObjectModel;
using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

[GossipAction]
public sealed partial record Gathered(
    List<int> A, IList<int> B, ICollection<int> C, Collection<int> D, ReadOnlyCollection<int> E, ObservableCollection<int> F,
    IImmutableList<int> G, HashSet<int> H, ISet<int> I, IReadOnlySet<int> J, SortedSet<string> K, IImmutableSet<int> L,
    Dictionary<int, List<int>> M, IDictionary<int, int> N, IReadOnlyDictionary<int, int> O, ReadOnlyDictionary<int, int> P,
    SortedDictionary<string, int> Q, SortedList<string, int> R, IImmutableDictionary<int, int> S);

public sealed record Harvest(int Count)
{
    public static Harvest Initial { get; } = new(0);
}

[GossipStore(typeof(Harvest))]
public sealed partial class HarvestStore
{
    [Reducer]
    public static Harvest Add(Harvest state, Gathered action) => new(action.A.Count + action.I.Count + action.S.Count);

    [Reducer]
    public static Harvest Set(Harvest state, Numbered action) => new(Math.Sign(action.Number));

    [Reducer]
    public static Harvest Set(Harvest state, Renumbered action) => new(Math.Sign(action.Number));
}

[GossipAction(AllMembers = true)]
public sealed partial class Renumbered
{
    public int Number { get; private set; }
}

[GossipAction]
public sealed partial class Numbered
{
    public int Number { get; private set; }
}

/// <summary>Random actions with mutable collections, private setters and private constructors.</summary>
public sealed class UsualTypeTests
{
    [Fact]
    public void The_usual_collections_are_made_up_and_replayed()
    {
        var thrown = Assert.Throws<SimulationException>(() => Simulate.Store<HarvestStore, Harvest>(harvest => harvest.Count < 7));
        var network = new SimulatedNetwork<HarvestStore, Harvest>(peers: 1);
        network.Dispatch(0, network.Read(0, "Gathered", thrown.Code.Split('"')[^2]));
        Assert.True(network[0].Count >= 7);
    }

    [Fact]
    public void No_collection_expression_is_written_for_a_set_interface()
    {
        Assert.EndsWith("([1])", CSharpLiteral.TryWrite(new Box<HashSet<int>>([1])), StringComparison.Ordinal);
        Assert.Null(CSharpLiteral.TryWrite(new Box<ISet<int>>(new HashSet<int> { 1 })));
    }

    [Fact]
    public void The_expressions_of_queues_and_stacks_give_the_same_order()
    {
        Assert.EndsWith("([1, 2, 3])", CSharpLiteral.TryWrite(new Box<ImmutableQueue<int>>([1, 2, 3])), StringComparison.Ordinal);
        Assert.EndsWith("([1, 2, 3])", CSharpLiteral.TryWrite(new Box<ImmutableStack<int>>([1, 2, 3])), StringComparison.Ordinal);
    }

    [Fact]
    public void Private_constructors_and_setters_are_used()
    {
        var wallet = Make<Wallet>().First(wallet => wallet is { Id: > 0, Balance: > 0, Limit: > 0 });
        Assert.Contains($"Id = {wallet.Id}", ReflectedValue.Print(wallet), StringComparison.Ordinal);
        Assert.Contains($"Limit = {wallet.Limit}", ReflectedValue.Print(wallet), StringComparison.Ordinal);
        Assert.Null(CSharpLiteral.TryWrite(Make<Customer>().First(customer => customer.Id > 0)));
        Assert.Contains(Make<Numbered>(), action => action.Number > 0);
        Assert.Contains(Make<Renumbered>(), action => action.Number > 0);
        Assert.Contains(Make<Box<Customer>>(), box => box.Value is { Id: > 0 });
    }

    private static IEnumerable<T> Make<T>()
    {
        var make = RandomValues.MakerOf(typeof(T), "");
        return Enumerable.Range(0, 20).Select(seed => (T)make(new Random(seed), new StateValues(null))!);
    }

    private sealed record Box<T>(T Value);

    public abstract class Entity
    {
        public int Id { get; private set; }
    }

    public sealed class Customer : Entity;

    public sealed class Wallet : Entity
    {
        private Wallet(in int limit) => Limit = limit;

        public int Limit { get; }

        public int Balance { get; private set; }
    }
}
