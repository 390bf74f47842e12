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

    // Only the check level 0.7 refuses these.
    private static readonly (string Case, string Sent, string? Read)[] DoubtfulSamples =
    [
        ("enum", "'value':7", Same),
        ("name", "'value':9", Same),
        ("flags", "'value':9", Same),
        ("byEnum", "'value':{'9':1}", Same),
        ("line", "'value':{'part':@,'cents':4,'count':2}", "'value':{'part':@,'note':null,'cents':4,'count':2}"),
        ("line", "'value':{'part':@}", "'value':{'part':@,'note':null,'cents':null,'count':1}"),
    ];

    private static NatsBridgeOptions<Ledger> Rate => new NatsBridgeOptions<Ledger>("ledger.north", RequestJson.Default)
        .WithCommand<Rating>("rate", static (_, rating) => new Added(rating.Votes + rating.Bonus + rating.Rank));

    [Theory]
    [InlineData(0)]
    [InlineData(7)]
    public async Task A_request_of_any_shape_reads_back_as_it_was_sent_or_is_malformed(int level)
    {
        await using var store = await OpenAsync(offer: RequestJson.Echo<Shape>(), table: new LedgerTable { Level = level });
        await SendInManyShapesAsync(store, Samples);
        Assert.Equal(0, Log.Count(LogLevel.Warning, "may lose data"));
        Assert.Equal(0, Log.Count(LogLevel.Warning, "outdated state"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(6)]
    public async Task Below_the_level_undefined_enums_and_missing_nullable_parameters_are_stored_and_logged_once(int level)
    {
        await using var store = await OpenAsync(offer: RequestJson.Echo<Shape>(), table: new LedgerTable { Level = level });
        await SendInManyShapesAsync(store, DoubtfulSamples);
        Assert.Equal(1, Log.Count(LogLevel.Warning, "DayOfWeek does not define"));
        Assert.Equal(1, Log.Count(LogLevel.Warning, "lacks Line.Note"));
    }

    [Fact]
    public async Task At_the_level_undefined_enums_and_missing_nullable_parameters_are_refused()
    {
        await using var store = await OpenAsync(offer: RequestJson.Echo<Shape>(), table: new LedgerTable { Level = 7 });
        await SendInManyShapesAsync(store, [.. DoubtfulSamples.Select(static sample => sample with { Read = null })]);
    }

    [Theory]
    [InlineData(6, "new", 1)]
    [InlineData(7, "Malformed", 0)]
    public async Task A_missing_init_property_is_logged_once_and_at_the_level_refused(int level, string expected, int warnings)
    {
        await using var store = await OpenAsync(offer: RequestJson.Echo<Shape>(), table: new LedgerTable { Level = level });
        Assert.Equal(expected, await SendAsync("a", "echo", """{"$type":"init"}"""));
        Assert.Equal(expected, await SendAsync("b", "echo", """{"$type":"init"}"""));
        Assert.Equal(warnings, Log.Count(LogLevel.Warning, "lacks WithInit.Stock"));
    }

    [Fact]
    public async Task A_member_that_JSON_cannot_set_is_refused_only_if_its_value_would_be_lost()
    {
        await using var store = await OpenAsync(offer: RequestJson.Echo<Basket[]>());
        string[] lost = ["""[{"count":3}]""", """[{"items":[1]}]""", """[{"tags":["a"]}]"""];
        foreach (var body in lost) Assert.Equal((body, "Malformed"), (body, await SendAsync("id", "echo", body)));
        Assert.Equal("new", await SendAsync("id", "echo", """[{},{"count":"0","items":null,"tags":[],"isEmpty":true,"discount":5}]"""));
    }

    [Theory]
    [InlineData(6, "new", 1)]
    [InlineData(7, "Malformed", 0)]
    public async Task A_time_without_its_offset_is_logged_once_and_at_the_level_refused(int level, string expected, int warnings)
    {
        const string body = """{"$type":"offset","value":"2026-06-01T10:00:00"}""";
        await using var store = await OpenAsync(offer: RequestJson.Echo<Shape>(), table: new LedgerTable { Level = level });
        Assert.Equal(expected, await SendAsync("a", "echo", body));
        Assert.Equal(expected, await SendAsync("b", "echo", body));
        Assert.Equal(warnings, Log.Count(LogLevel.Warning, "without an offset"));
    }

    [Theory]
    [InlineData(6, "new", 1)]
    [InlineData(7, "Malformed", 0)]
    public async Task A_value_that_may_be_computed_is_logged_once_and_at_the_level_refused(int level, string expected, int warnings)
    {
        await using var store = await OpenAsync(offer: Rate, table: new LedgerTable { Level = level });
        Assert.Equal("new", await SendAsync("a", "rate", """{"votes":2,"share":50}"""));
        Assert.Equal(expected, await SendAsync("b", "rate", """{"votes":2,"share":0}"""));
        Assert.Equal(expected, await SendAsync("c", "rate", """{"votes":2,"share":1,"counts":[]}"""));
        Assert.Equal(warnings, Log.Count(LogLevel.Warning, "another value for Rating.Share"));
    }

    [Theory]
    [InlineData("""{"votes":0,"share":0}""", "DivideByZeroException")]
    [InlineData("""{"votes":2,"share":"half"}""", "JsonException")]
    public async Task A_computed_value_that_cannot_be_compared_is_logged(string body, string cause)
    {
        await using var store = await OpenAsync(offer: Rate);
        Assert.Equal("new", await SendAsync("id", "rate", body));
        Assert.Equal(1, Log.Count(LogLevel.Warning, cause));
    }

    [Fact]
    public async Task Below_the_level_a_get_only_property_is_refused_only_if_it_is_certainly_data()
    {
        await using var store = await OpenAsync(offer: RequestJson.Echo<Parcel>());
        string[] lost = ["""{"stops":[1]}""", """{"content":{"stock":1}}""", """{"width":{"meters":2}}"""];
        foreach (var body in lost) Assert.Equal((body, "Malformed"), (body, await SendAsync("id", "echo", body)));
        Assert.Equal("new", await SendAsync("id", "echo", """{"postage":0}"""));
    }

    [Theory]
    [InlineData(6)]
    [InlineData(7)]
    public async Task A_member_with_JsonIgnore_is_ignored(int level)
    {
        await using var store = await OpenAsync(offer: Rate, table: new LedgerTable { Level = level });
        Assert.Equal("new", await SendAsync("id", "rate", """{"votes":2,"bonus":10,"rank":100}"""));
        Assert.Equal(3, store.State.Value);
        Assert.Equal(0, Log.Count(LogLevel.Warning, "may lose data"));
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
