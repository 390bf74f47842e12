using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using Scuttlegen.Crdt.Json;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt.Tests;

/// <summary>What <see cref="CrdtValueJsonConverter"/> writes. <see cref="JsonTests"/> brings a sample of each type.</summary>
public sealed class ValueJsonTests
{
    private static readonly Dot First = Peers.Dot(0, 1);
    private static readonly Stamp Early = Peers.Stamp(1, 0);
    private static readonly JsonSerializerOptions Values = new() { Converters = { new CrdtValueJsonConverter() } };
    private static readonly JsonSerializerOptions Strings = new(Values) { NumberHandling = JsonNumberHandling.WriteAsString };
    private static readonly JsonSerializerOptions CamelKeys = new(Values) { DictionaryKeyPolicy = JsonNamingPolicy.CamelCase };

    [Fact]
    public void A_map_of_states_shows_no_removed_data()
    {
        var map = ORMap<string, JsonTeam>.Empty
            .Update("k", static team => team.With(members: team.Members.Add("ann", First))).Value
            .Update("k", static team => team.With(members: team.Members.Remove("ann", Peers.Dot(0, 2)))).Value
            .Update("k", static team => team.With(members: team.Members.Add("bob", Peers.Dot(0, 3)))).Value;
        var teams = new Response<ORMap<string, JsonTeam>>(map);
        const string Expected = """{"Shown":{"k":{"Members":["bob"],"Marks":null}}}""";

        Assert.Equal(Expected, JsonSerializer.Serialize(teams));
        Assert.Throws<NotSupportedException>(() => JsonSerializer.Serialize(teams.Shown, Values));
    }

    [Fact]
    public void The_attribute_leaves_other_properties_alone()
    {
        var written = WholeJson.Of<object[]>([new Response<GCounter>(GCounter.Empty), GCounter.Empty]);
        Assert.Equal("""[{"Shown":0},{"value":0,"state":"oA=="}]""", written);
    }

    [Theory]
    [InlineData(5, false)]
    [InlineData(1L << 53, false)]
    [InlineData((1L << 53) + 1, true)]
    [InlineData(long.MaxValue, true)]
    public void Only_counts_that_JavaScript_would_round_become_strings(long count, bool isString)
    {
        var (source, amount) = (Peers.Source(0), (ulong)count);
        (object Counter, string Form)[] counters =
        [
            (GCounter.Empty.Increment(source, amount).Value, "'#'"),
            (PNCounter.Empty.Increment(source, amount).Value, "'#'"),
            (PNCounter.Empty.Decrement(source, amount).Value, "'-#'"),
            (ResettableCounter.Empty.Increment(source, amount).Value, "'#'"),
            (BoundedCounter.Empty.Increment(source, amount).Value, "'#'"),
            (PNCounterMap<string>.Empty.Add("k", source, -count).Value, """{"k":'-#'}"""),
            (MapOf(GCounter.Empty.Increment(source, amount).Value), """{"k":'#'}"""),
        ];
        foreach (var (counter, form) in counters)
        {
            var expected = form.Replace("#", $"{count}");
            Assert.Equal(expected.Replace("'", isString ? "\"" : ""), JsonSerializer.Serialize(counter, Strings));
            Assert.Equal(expected.Replace("'", ""), JsonSerializer.Serialize(counter, Values));
        }
    }

    [Fact]
    public void Keys_stay_as_they_are() =>
        Assert.Equal("""{"Ann":1}""", JsonSerializer.Serialize(LWWMap<string, int>.Empty.Set("Ann", 1, Early).Value, CamelKeys));

    /// <param name="value">A CRDT, or one of its deltas, edits or observations.</param>
    /// <param name="shown">The JSON of its value; <see langword="null"/> if it has none.</param>
    internal static void CheckInContainers<T>(T value, string? shown)
        where T : ICborCodec<T>
    {
        ValueCodec.Provide<Box<T>>();
        CheckAsElement(new Box<T>(value), $$"""{"Inner":{{shown ?? "null"}}}""");
        var asDelta = typeof(T).GetInterfaces().FirstOrDefault(static type => type.Name == "IDeltaCrdt`2");
        if (asDelta?.GenericTypeArguments.All(static type => type == typeof(T)) != true) return;

        // Only reflection can add the constraint.
        typeof(ValueJsonTests).GetMethod(nameof(CheckInMaps), BindingFlags.NonPublic | BindingFlags.Static)!
            .MakeGenericMethod(typeof(T)).Invoke(null, [value, shown ?? "null"]);
    }

    private static void CheckInMaps<T>(T value, string shown)
        where T : ICrdt<T>, ICborCodec<T>
    {
        var map = MapOf(value);
        var entries = map.Count == 0 ? "{}" : $$"""{"k":{{shown}}}""";
        Check(map, entries);
        ValueCodec.Provide<Box<ORMap<string, T>>>();
        Check(LWWRegister<Box<ORMap<string, T>>>.Empty.Set(new(map), Early).Value, $$"""{"Inner":{{entries}}}""");
    }

    private static void CheckAsElement<T>(T element, string shown)
        where T : notnull
    {
        Check(LWWRegister<T>.Empty.Set(element, Early).Value, shown);
        Check(MVRegister<T>.Empty.Set(element, First).Value, $"[{shown}]");
        Check(LWWMap<string, T>.Empty.Set("k", element, Early).Value, $$"""{"k":{{shown}}}""");
        Check(ReplicatedList<T>.Empty.Insert(0, element, First).Value, $"[{shown}]");
        Check(ReplicatedTree<T>.Empty.Create(TreeNodeId.Root, element, First, Early).Value, TreeOf(shown));
    }

    private static string TreeOf(string shown) => $$"""[{"id":"{{First}}","parent":"root","value":{{shown}}}]""";

    private static void Check<T>(T container, string shown) =>
        Assert.Equal($$"""{"Shown":{{shown}}}""", JsonSerializer.Serialize(new Response<T>(container)));

    private static ORMap<string, T> MapOf<T>(T value)
        where T : ICrdt<T>, ICborCodec<T> => ORMap<string, T>.Empty.Update("k", _ => new Mutation<T, T>(value, value));

    internal sealed record Response<T>([property: JsonConverter(typeof(CrdtValueJsonConverter))] T Shown);

    /// <summary>An element needs a codec, but these tests never read its bytes.</summary>
    private sealed record Box<T>(T Inner) : ICborCodec<Box<T>>
    {
        public static int GetMaxSize(Box<T> value) => 1;

        public static void Write(ref CborWriter writer, Box<T> value) => writer.WriteNull();

        public static Box<T> Read(ref CborReader reader) => throw new NotSupportedException();
    }
}

[CrdtState]
internal sealed partial record JsonTeam(RWSet<string> Members, TextMarks Marks);
