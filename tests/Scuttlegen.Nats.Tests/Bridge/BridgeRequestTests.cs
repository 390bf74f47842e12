using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging;
using Scuttlegen.Nats.Bridge;

namespace Scuttlegen.Nats.Tests.Bridge;

public sealed class BridgeRequestTests : BridgeTest
{
    private const string Same = "same";

    // The case of the union, its members as they are sent, and as they read back or null for a refusal. @ stands for another shape.
    private static readonly (string Case, string Sent, string? Read)[] Samples =
    [
        ("record", "'value':@", Same),
        ("record", "'value':{'value':1}", null),
        ("struct", "'value':{'part':@,'cents':0,'count':0}", Same),
        ("struct", "'value':{'part':@,'CENTS':4}", "'value':{'part':@,'cents':4,'count':1}"),
        ("struct", "'value':{'part':@,'count':2}", null),
        ("mutable", "'value':{'part':@,'cents':4}", "'value':{'part':@,'cents':4,'count':1}"),
        ("mutable", "'value':{'part':@}", null),
        ("mutable", "'value':null", Same),
        ("init", "'value':@,'stock':3", Same),
        ("init", "'stock':3", "'value':null,'stock':3"),
        ("set", "'value':@,'stock':3,'twice':6", Same),
        ("set", "'value':@,'twice':0", "'value':@,'stock':40,'twice':80"),
        ("list", "'value':[@,@]", Same),
        ("list", "'value':[@,null]", null),
        ("map", "'value':{'a':[@],'A':[]}", Same),
        ("map", "'value':{'a':[null]}", null),
        ("map", "'value':{'a':null}", null),
        ("gaps", "'value':['a',null]", Same),
        ("any", "'value':{'a':null}", Same),
        ("filled", "'value':[1,2]", Same),
        ("double", "'value':'1.5'", "'value':1.5"),
        ("double", "'value':'NaN'", null),
        ("double", "'value':1e999", null),
        ("float", "'value':1e39", null),
        ("float", "'value':'-Infinity'", null),
        ("nan", "'value':'NaN'", Same),
        ("nan", "'value':1e999", null),
        ("enum", "'value':6", Same),
        ("name", "'value':'Monday'", Same),
        ("name", "'value':'Monday, Tuesday'", null),
        ("flags", "'value':21", Same),
        ("byEnum", "'value':{'Monday':1}", Same),
        ("time", "'value':'2026-06-01T10:00:00'", Same),
        ("time", "'value':'2026-06-01T10:00:00+02:00'", "'value':'2026-06-01T08:00:00Z'"),
        ("time", "'value':'noon'", null),
        ("byTime", "'value':{'2026-06-01T10:00:00+00:00':1}", "'value':{'2026-06-01T10:00:00Z':1}"),
        ("offset", "'value':'2026-06-01T10:00:00+02:00'", Same),
    ];

    private static NatsBridgeOptions<Ledger> Rate => new NatsBridgeOptions<Ledger>("ledger.north", RequestJson.Default)
        .WithCommand<Rating>("rate", static (_, rating) => new Added(rating.Votes + rating.Bonus + rating.Rank));

    [Fact]
    public async Task A_request_of_any_shape_reads_back_as_it_was_sent_or_is_malformed()
    {
        await using var store = await OpenAsync(offer: RequestJson.Echo<Shape>());
        await SendInManyShapesAsync(store, Samples);
        Assert.Equal(0, Log.Count(LogLevel.Warning, "outdated state"));
    }

    [Fact]
    public async Task Undefined_enums_and_missing_nullable_parameters_are_refused()
    {
        await using var store = await OpenAsync(offer: RequestJson.Echo<Shape>());
        await SendInManyShapesAsync(store,
        [
            ("enum", "'value':7", null),
            ("name", "'value':9", null),
            ("flags", "'value':9", null),
            ("byEnum", "'value':{'9':1}", null),
            ("line", "'value':{'part':@,'cents':4,'count':2}", null),
            ("line", "'value':{'part':@}", null),
        ]);
    }

    [Fact]
    public async Task A_missing_init_property_is_refused()
    {
        await using var store = await OpenAsync(offer: RequestJson.Echo<Shape>());
        Assert.Equal("Malformed", await SendAsync("a", "echo", """{"$type":"init"}"""));
    }

    [Fact]
    public async Task A_time_without_its_offset_is_refused()
    {
        const string body = """{"$type":"offset","value":"2026-06-01T10:00:00"}""";
        await using var store = await OpenAsync(offer: RequestJson.Echo<Shape>());
        Assert.Equal("Malformed", await SendAsync("a", "echo", body));
    }

    [Fact]
    public async Task A_value_that_may_be_computed_is_refused()
    {
        await using var store = await OpenAsync(offer: Rate);
        Assert.Equal("new", await SendAsync("a", "rate", """{"votes":2,"share":50}"""));
        Assert.Equal("Malformed", await SendAsync("b", "rate", """{"votes":2,"share":0}"""));
        Assert.Equal("Malformed", await SendAsync("c", "rate", """{"votes":2,"share":1,"counts":[]}"""));
    }

    [Theory]
    [InlineData("""{"votes":0,"share":0}""", "Failed")]
    [InlineData("""{"votes":2,"share":"half"}""", "Malformed")]
    public async Task A_computed_value_that_cannot_be_compared_is_not_stored(string body, string reply)
    {
        await using var store = await OpenAsync(offer: Rate);
        Assert.Equal(reply, await SendAsync("id", "rate", body));
        Assert.Empty(store.History);
    }

    [Fact]
    public async Task A_member_with_JsonIgnore_is_ignored()
    {
        await using var store = await OpenAsync(offer: Rate);
        Assert.Equal("new", await SendAsync("id", "rate", """{"votes":2,"bonus":10,"rank":100}"""));
        Assert.Equal(3, store.State.Value);
    }

    private async Task SendInManyShapesAsync(Store<Ledger> store, (string Case, string Sent, string? Read)[] samples)
    {
        for (var seed = 0; seed < 10 * samples.Length; seed++)
        {
            var (sent, expected) = Nest(new Random(seed), samples[seed % samples.Length]);
            var before = store.State;
            var reply = await SendAsync($"{seed}", "echo", sent);
            var read = RequestJson.Last(store.State);
            var isRight = expected is null
                ? reply == "Malformed" && ReferenceEquals(before, store.State)
                : reply == "new" && JsonNode.DeepEquals(JsonNode.Parse(expected), JsonNode.Parse(read));
            Assert.True(isRight, $"Seed {seed}: {reply} for {sent}. Last stored: {read}");
        }
    }

    /// <summary>Puts a sample into up to four valid shapes.</summary>
    private static (string Sent, string? Read) Nest(Random random, (string Case, string Sent, string? Read) sample)
    {
        var holders = Array.FindAll(Samples, static each => each.Read is not null && each.Sent.Contains('@', StringComparison.Ordinal));
        var sent = "{'$type':'enum','value':1}";
        var read = sent;
        foreach (var each in random.GetItems(holders, random.Next(5)).Prepend(sample))
        {
            sent = Wrap(each.Case, each.Sent, sent);
            read = Wrap(each.Case, each.Read is Same or null ? each.Sent : each.Read, read);
        }

        return (sent, sample.Read is null ? null : read);

        string Wrap(string name, string members, string inner)
        {
            var json = random.Next(2) == 0 ? $"{{'$type':'{name}',{members}}}" : $"{{{members},'$type':'{name}'}}";
            return json.Replace("@", inner, StringComparison.Ordinal).Replace('\'', '"');
        }
    }
}
