using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using System.Text;
using Scuttlegen;

namespace ReleaseProgram;

/// <summary>Actions with a value of every type that travels.</summary>
public static class WireSamples
{
    public static Source Author { get; } = new(new PeerId([.. Enumerable.Range(0, 32).Select(n => (byte)n)]), 0x0102030405060708);

    public static Integers SmallIntegers { get; } =
        new(false, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 'a', new Rune('a'), Level.Ground);

    public static Integers LargeIntegers { get; } = new(
        true,
        sbyte.MinValue,
        byte.MaxValue,
        short.MinValue,
        ushort.MaxValue,
        int.MinValue,
        uint.MaxValue,
        long.MinValue,
        ulong.MaxValue,
        Int128.MinValue,
        UInt128.MaxValue,
        BigInteger.Pow(-7, 45),
        '\ud800',
        new Rune(0x1F98A),
        Level.Below);

    public static Fractions Fractions { get; } = new((Half)1.5, -0f, 0.1, 1234.500m, new Complex(0.5, double.NaN));

    public static Fractions OddFractions { get; } = new(
        Half.NegativeInfinity,
        BitConverter.Int32BitsToSingle(0x7FC00001),
        double.Epsilon,
        decimal.MinValue,
        new Complex(-0.0, double.MaxValue));

    public static Texts Texts { get; } = new(
        "Grüße, 世界 🦊",
        new Guid("00112233-4455-6677-8899-aabbccddeeff"),
        new Uri("https://example.org/a%20b?q=ä#top"),
        new Uri("../next/page", UriKind.Relative),
        new Version(1, 2, 3));

    public static Times Times { get; } = new(
        new DateTime(2024, 2, 29, 12, 34, 56, 789, DateTimeKind.Utc),
        new DateTimeOffset(2024, 2, 29, 12, 34, 56, TimeSpan.FromMinutes(-210)),
        new DateOnly(1999, 12, 31),
        new TimeOnly(23, 59, 59, 999),
        TimeSpan.FromTicks(-123_456_789));

    public static Names Names { get; } = new(Author.Peer, Author, new Stamp(77, Author));

    public static Nullables Nulls { get; } = new(null, null, null, null, null, null, null);

    public static Nullables NoNulls { get; } = new(
        1, "", Level.Above, Guid.Empty, [], new Address("Main Street", null) { Note = "left" }, new Point(1, -1));

    public static Blocks Blocks { get; } = new(
        [1, 2, 3],
        [4, 5],
        new byte[] { 6 },
        [-1, 1],
        [-2, 2],
        [3, ushort.MaxValue],
        [-4, 4],
        [5, uint.MaxValue],
        [-6, 6],
        [7, ulong.MaxValue],
        [(Half)0.5, Half.NaN],
        [1.5f, float.NegativeInfinity],
        new[] { 2.5, -0.0 });

    public static Lists Lists { get; } = new(
        ["b", "a"],
        [new Address("First", 1), new Address("Second", 2) { Note = "x" }],
        [1, 100_000, -1],
        [Level.Above, Level.Below],
        [["x", null], []],
        default);

    public static Sorted Sorted { get; } = new(
        ["zebra", "ant", "Ämter", "bee"],
        [300, -5, 20],
        ImmutableDictionary<int, string>.Empty.Add(500, "x").Add(-1, "y").Add(3, "z"),
        ImmutableSortedDictionary.Create<string, Point>(StringComparer.Ordinal).Add("b", new Point(1, 2)).Add("B", new Point(3, 4)));

    public static Composed Composed { get; } = new(
        new Address("Elm", 13),
        new Point(0.25, 1e300),
        (7, "seven"),
        new Range<int>(1, 9),
        new Money(-995),
        new Shape.Square(2),
        new Jumped(3),
        new Expression.Sum([new Expression.Number(1), new Expression.Sum([new Expression.Number(-2)])]));

    public static Composed OtherCases { get; } =
        Composed with { Shape = new Shape.Circle(0.5), Move = new Walked(10_000), Expression = new Expression.Number(0) };

    public static Members Members { get; } = new() { Number = 5, Text = "five", Address = new Address("Oak", 5) };

    /// <summary>Each action with its canonical bytes.</summary>
    public static IReadOnlyList<Sample> All { get; } =
    [
        Sample.OfAction(nameof(SmallIntegers), SmallIntegers),
        Sample.OfAction(nameof(LargeIntegers), LargeIntegers),
        Sample.OfAction(nameof(Fractions), Fractions),
        Sample.OfAction(nameof(OddFractions), OddFractions),
        Sample.OfAction(nameof(Texts), Texts),
        Sample.OfAction(nameof(Times), Times),
        Sample.OfAction(nameof(Names), Names),
        Sample.OfAction(nameof(Nulls), Nulls),
        Sample.OfAction(nameof(NoNulls), NoNulls),
        Sample.OfAction(nameof(Blocks), Blocks),
        Sample.OfAction(nameof(Lists), Lists),
        Sample.OfAction(nameof(Sorted), Sorted),
        Sample.OfAction(nameof(Composed), Composed),
        Sample.OfAction(nameof(OtherCases), OtherCases),
        Sample.OfAction(nameof(Members), Members),
        Sample.OfAction("CardAdded", new CardAdded("Buy milk")),
        Sample.OfAction("SeatTaken", new SeatTaken("Ann", Author.Peer)),
        Sample.OfAction("AccessGranted", new AccessGranted(Author.Peer, AccessRole.Writer)),
        Sample.OfAction("AccessRevoked", new AccessRevoked(Author.Peer, KeepGrants: true)),
        Sample.OfAction("OwnershipTransferred", new OwnershipTransferred(Author.Peer)),
    ];

    /// <summary>The hash of a state that holds all of them, which is that of its canonical bytes.</summary>
    public static async Task<string> HashStateAsync()
    {
        await using var store = await ArchiveStore.OpenAsync();
        store.Dispatch(LargeIntegers);
        store.Dispatch(Fractions);
        store.Dispatch(Texts);
        store.Dispatch(Times);
        store.Dispatch(Names);
        store.Dispatch(Blocks);
        store.Dispatch(Lists with { Missing = [] });
        store.Dispatch(Sorted);
        store.Dispatch(Composed);
        var before = store.ComputeStateHash();
        store.Dispatch(NoNulls);
        store.Dispatch(Members);
        return string.Create(CultureInfo.InvariantCulture, $"{before} {store.ComputeStateHash()}");
    }
}
