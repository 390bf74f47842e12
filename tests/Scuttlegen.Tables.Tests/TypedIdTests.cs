using Scuttlegen;
using Scuttlegen.Tables.Tests;
using Scuttlegen.Testing;
using Scuttlegen.Wire;
using Vogen;

[assembly: GossipCodec<OrderId, OrderIdCodec>]
[assembly: GossipCodec<Sku, TypeConverterCodec<Sku>>]

namespace Scuttlegen.Tables.Tests;

/// <summary>Ids with a declared codec, here those of Vogen, are ordered by the values that they write.</summary>
public sealed class TypedIdTests
{
    private static readonly long[] Numbers = [long.MinValue, -257, -25, -24, -1, 0, 9, 10, 23, 24, 256, long.MaxValue];
    private static readonly string[] Texts = ["B", "Ba", "a", "aa", "b", "\U0001F600", "\uFF21"];

    [Fact]
    public void Ids_of_Vogen_are_keys_and_are_indexed_on_every_peer()
    {
        var network = new SimulatedNetwork<OrderStore, Orders>(peers: 2);
        var orders = Numbers.Select(static (number, i) => new Order(OrderId.From(number), i < Texts.Length ? Sku.From(Texts[i]) : null))
            .ToArray();
        new Random(1).Shuffle(orders);
        foreach (var (i, order) in orders.Index()) network.Dispatch(i % 2, order.PrepareAdd());
        network.Settle();
        Assert.Throws<ActionRefusedException>(() => network.Dispatch(0, new Order(OrderId.From(1), Sku.From("a")).PrepareAdd()));
        network.Cut(0, TimeSpan.Zero);

        var table = network[1].All;
        Assert.Equal(Numbers, table.Keys.Select(static id => id.Value));
        Assert.Equal(Texts, table.BySku().Skip(Numbers.Length - Texts.Length).Select(static order => order.Sku!.Value.Value));
        Assert.Equal(-25, Assert.Single(table.BySku(Sku.From("a"))).Id.Value);
        Assert.Equal(3, table.Between(OrderId.From(-1), OrderId.From(9)).Count);
    }

    [Fact]
    public void Written_values_are_ordered_as_their_plain_types()
    {
        var random = new Random(2);
        var ids = Enumerable.Range(0, 50).Select(_ => new Guid(random.GetItems<byte>([0, 1, 200], 16))).Order().Distinct();
        AssertAscending([.. ids], static (ref writer, id) => writer.WriteGuid(id));
        AssertAscending(
            [double.NegativeInfinity, -1.1, -1, 0, -0.0, 0.1, 0.5, 1e300], static (ref writer, value) => writer.WriteDouble(value));
        AssertAscending<string?[]>([[], [null], ["a"], ["a", null], ["a", "b"], ["b"]], static (ref writer, items) =>
        {
            writer.WriteArrayHeader(items.Length);
            foreach (var item in items)
            {
                if (item is null) writer.WriteNull();
                else writer.WriteString(item);
            }
        });
    }

    private static void AssertAscending<T>(T[] values, CborWriter.PartWriter<T> write)
    {
        foreach (var (i, one) in values.Index())
        {
            foreach (var (j, other) in values.Index()) Assert.Equal(i.CompareTo(j), Math.Sign(TableCode.CompareWritten(one, other, write)));
        }
    }
}

/// <summary>Its own order is descending, and tables must not use it.</summary>
[ValueObject<long>(comparison: ComparisonGeneration.Omit)]
public readonly partial struct OrderId
{
    public int CompareTo(OrderId other) => other.Value.CompareTo(Value);
}

[ValueObject<string>]
public readonly partial struct Sku;

public sealed class OrderIdCodec : ICborCodecFor<OrderId>
{
    public static int GetMaxSize(OrderId value) => 9;

    public static void Write(ref CborWriter writer, OrderId value) => writer.WriteInt64(value.Value);

    public static OrderId Read(ref CborReader reader) => OrderId.From(reader.ReadInt64());
}

[Row, SortedBy(nameof(Sku), IsUnique = true)]
public sealed partial record Order(OrderId Id, Sku? Sku);

public sealed record Orders([EditedBy(AccessRole.Writer)] Table<OrderId, Order> All);

[GossipStore(typeof(Orders), StateVersion = 1)]
public sealed partial class OrderStore;
