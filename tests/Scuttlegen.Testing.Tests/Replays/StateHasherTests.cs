using System.Collections.Immutable;
using System.Text.Json;
using Scuttlegen.Crdt;
using Xunit;

namespace Scuttlegen.Testing.Tests.Replays;

public sealed class StateHasherTests
{
    private static readonly Dot First = new(default, 1, 0);
    private static readonly Stamp Now = new(1, default);

    // Each gives different values for 1 and 2.
    private static readonly Func<int, object?>[] Samples =
    [
        n => n, n => n == 1, n => n / 3.0, n => n / 3m, n => $"text {n}", n => (char)n, n => (Int128)n, n => n == 1 ? null : 0,
        n => new DateTime(n), n => DateTimeOffset.UnixEpoch.AddTicks(n), n => new TimeOnly(n), n => new TimeSpan(n),
        n => DateOnly.FromDayNumber(n), n => new Guid(n, 0, 0, new byte[8]), n => new Uri($"urn:{n}"), n => (Size)n,
        n => new[] { (byte)n }, n => new ReadOnlyMemory<int>([n]), n => (0, n), n => new[] { n, 3 - n }, n => new Lazy<int>(n),
        n => n == 1 ? default : ImmutableArray<int>.Empty, n => ImmutableHashSet.Create("a", "b", $"{n}"), n => new Secret(n),
        n => new Dictionary<string, int> { ["a"] = n, ["b"] = 3 - n }, n => n == 1 ? new Cash() : new Cheque(),
        n => new Stamp((ulong)n, default), n => new Dot(default, 1, (uint)n), n => PNCounter.Empty.Increment(default, (ulong)n).Value,
        n => ReplicatedText.Empty.Insert(0, $"{n}", First).Value, n => LWWRegister<int>.Empty.Set(n, Now).Value,
        n => ORSet<int>.Empty.Add(n, First).Value, n => LWWMap<int, int>.Empty.Set(0, n, Now).Value,
    ];

    private enum Size { Small, Large }

    private enum RenamedSize { Small, Big }

    private enum LongerSize { Small, Medium, Large }

    [Fact]
    public void Equal_values_pass_and_others_differ() => Assert.All(Samples, sample =>
    {
        Assert.Empty(Compare(sample(1), sample(1)));
        Assert.NotEmpty(Compare(sample(1), sample(2)));
    });

    /// <summary>If this fails, the recordings of users fail too.</summary>
    [Fact]
    public void The_hashes_of_the_first_format_stay()
    {
        var hashes = new StateHasher(new PairedLayout(Recording.Begin(0, 0), [])).Hash(Samples.Select(sample => sample(1)).ToList());
        Assert.Equal(14321006755228076907UL, ReplayHash.Of(hashes));
    }

    [Fact]
    public void Appended_members_are_ignored_in_sets_keys_and_CRDTs()
    {
        var old = new Sale(Guid.Empty, 1);
        var present = new NotedSale(Guid.Empty, 1, "note");
        Assert.Empty(Compare(ImmutableHashSet.Create(old), ImmutableHashSet.Create(present)));
        Assert.Empty(Compare(new Dictionary<Sale, Sale> { [old] = old }, new Dictionary<NotedSale, NotedSale> { [present] = present }));
        Assert.Empty(Compare(ORSet<Sale>.Empty.Add(old, First).Value, ORSet<NotedSale>.Empty.Add(present, First).Value));
        Assert.Empty(Compare(LWWRegister<Sale>.Empty.Set(old, Now).Value, LWWRegister<NotedSale>.Empty.Set(present, Now).Value));
    }

    [Fact]
    public void Moved_members_and_another_order_of_a_set_pass()
    {
        Assert.Empty(Compare(new { A = 1, B = 2 }, new { B = 2.00m, New = 3, A = 1L }));
        Assert.Empty(Compare(new HashSet<int> { 1, 2 }, new HashSet<int> { 2, 1 }));
    }

    [Fact]
    public void A_value_of_an_enum_may_change_its_name_or_its_number()
    {
        Assert.Empty(Compare(Size.Large, RenamedSize.Big));
        Assert.Empty(Compare(Size.Large, LongerSize.Large));
        Assert.NotEmpty(Compare(Size.Large, LongerSize.Medium));
    }

    [Fact]
    public void The_innermost_cause_is_reported()
    {
        Assert.Equal(["State.A is missing in this build"], Compare(new { A = "", B = 2 }, new { C = 2 }));
        Assert.Equal(["State has other keys"], Compare(new Dictionary<int, int> { [1] = 1 }, new Dictionary<int, int> { [2] = 1 }));
        Assert.Equal(["State.A differs"], Compare(new { A = new[] { new Secret(1) } }, new { A = Array.Empty<Secret>() }));
    }

    [Fact]
    public void Functions_and_cycles_are_refused_unless_they_are_left_out()
    {
        var cycle = new object[1];
        cycle[0] = cycle;
        Assert.Throws<InvalidOperationException>(() => Compare(cycle, cycle));
        var refusal = Assert.Throws<InvalidOperationException>(() => Compare(new { Rule = Samples[0] }, null));
        Assert.Contains("'Rule'", refusal.Message, StringComparison.Ordinal);
        Assert.Empty(Compare(new Cached(Samples[0]), new Cached(cycle)));
    }

    [Fact]
    public void Local_slices_are_left_out() => Assert.Empty(Compare(new { A = 1, Local = 1 }, new { A = 1, Local = 2 }));

    [Fact]
    public void A_renamed_case_of_a_union_is_known_by_its_position()
    {
        Payment[] old = [new Cheque(), new Cash()];
        Assert.Empty(Compare(old, new Tender[] { new Paper(), new Coins() }));
        Assert.NotEmpty(Compare(old, new Tender[] { new Coins(), new Paper() }));
        Assert.NotEmpty(Compare(new Cash(), new Paper()));
    }

    private static List<string> Compare(object? old, object? present)
    {
        var recording = Recording.Begin(0, 0);
        var recorded = new StateHasher(new PairedLayout(recording, ["Local"])).Hash(old);
        var json = JsonSerializer.Serialize(recording, RecordingJson.Default.Recording);
        var layout = new PairedLayout(JsonSerializer.Deserialize(json, RecordingJson.Default.Recording)!, []);
        return new ChangedMembers(layout, recorded, new StateHasher(layout).Hash(present)).Find();
    }

    private abstract record Payment;

    private sealed record Cash : Payment;

    private sealed record Cheque : Payment;

    private abstract record Tender;

    private sealed record Coins : Tender;

    private sealed record Paper : Tender;

    private sealed record Cached([field: NonSerialized] object Cache);

    private sealed class Secret(int number)
    {
        public bool Is(int guess) => guess == number;
    }
}
