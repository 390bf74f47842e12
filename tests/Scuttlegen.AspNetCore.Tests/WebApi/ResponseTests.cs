using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Json.Schema;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Crdt;
using Scuttlegen.Crdt.Json;

namespace Scuttlegen.AspNetCore.Tests.WebApi;

/// <summary>The JSON of CRDTs in responses.</summary>
public sealed partial class ResponseTests
{
    private static readonly JsonSerializerOptions Values =
        new(JsonSerializerDefaults.Web) { Converters = { new CrdtValueJsonConverter() } };

    private static readonly JsonSerializerOptions AfterClosedConverter = new()
    {
        Converters = { new CrdtJsonConverter<ORSet<string>>(), new CrdtValueJsonConverter() },
    };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Values_have_neither_ignored_members_nor_removed_keys()
    {
        var club = await CreateClubAsync();
        Assert.Equal("""{"ann@example.org":{"name":"Ann"}}""", JsonSerializer.Serialize(club.Members, Values));
        Assert.Equal("""["Ann","Bob"]""", JsonSerializer.Serialize(club.Names, AfterClosedConverter));
        Assert.Equal("""["Ann","Bob"]""", JsonSerializer.Serialize(club.Names, ValueJson.Default.ORSetString));
    }

    [Fact]
    public async Task Reading_needs_the_full_form()
    {
        var names = (await CreateClubAsync()).Names;
        Assert.Equal(names, JsonSerializer.Deserialize<ORSet<string>>(JsonSerializer.Serialize(names), Values));
        Assert.Equal(names, JsonSerializer.Deserialize(JsonSerializer.Serialize(names), ValueJson.Default.ORSetString));
        Assert.Throws<JsonException>(static () => JsonSerializer.Deserialize<ORSet<string>>("""["Ann"]""", Values));
    }

    [Fact]
    public void A_CRDT_without_a_value_throws()
    {
        var refused = Assert.Throws<NotSupportedException>(static () => JsonSerializer.Serialize(TextMarks.Empty, Values));
        Assert.Contains("TextMarks has no value to show", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_schemas_of_the_guide_accept_real_responses_and_refuse_other_values()
    {
        await using var empty = await ClubStore.OpenAsync(cancellationToken: Cancel);
        var club = await CreateClubAsync();
        await using var server = await NotesServer.StartAsync(Map, configure: static builder => builder.Services
            .ConfigureHttpJsonOptions(static json => json.SerializerOptions.Converters.Add(new CrdtValueJsonConverter()))
            .AddOpenApi(static api => api.AddSchemaTransformer<ValueSchemas>()));
        using var http = new HttpClient { BaseAddress = server.Address };
        var schemas = (await GetAsync("/openapi/v1.json"))["components"]!["schemas"]!.ToJsonString();
        var schema = JsonSchema.FromText($$"""{"$ref":"#/$defs/Club","$defs":{{schemas.Replace("components/schemas", "$defs")}}}""");

        var response = await GetAsync("/club");
        Assert.True(IsValid(response), $"{response} {schemas}");
        Assert.True(IsValid(await GetAsync("/empty")), schemas);
        foreach (var (name, _) in response.AsObject())
        {
            var wrong = response.DeepClone();
            wrong[name] = 0.5;
            Assert.False(IsValid(wrong), $"{name} {schemas}");
        }

        response["posts"]![0]!["tags"] = 1;
        Assert.False(IsValid(response));

        bool IsValid(JsonNode value) => schema.Evaluate(JsonElement.Parse(value.ToJsonString())).IsValid;

        void Map(WebApplication app)
        {
            app.MapOpenApi();
            app.MapGet("/club", Club () => club);
            app.MapGet("/empty", Club () => empty.State);
        }

        async Task<JsonNode> GetAsync(string path) => JsonNode.Parse(await http.GetStringAsync(new Uri(path, UriKind.Relative), Cancel))!;
    }

    private static async Task<Club> CreateClubAsync()
    {
        await using var store = await ClubStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(new Joined("ann@example.org", new Member("Ann", "hash of Ann")));
        store.Dispatch(new Joined("bob@example.org", new Member("Bob", "hash of Bob")));
        store.Dispatch(new Left("bob@example.org"));
        store.Dispatch(new Posted(new Post(1, ["news"]), []));
        return store.State;
    }

    [JsonSourceGenerationOptions(Converters = [typeof(CrdtValueJsonConverter)])]
    [JsonSerializable(typeof(ORSet<string>))]
    [JsonSerializable(typeof(string))]
    private sealed partial class ValueJson : JsonSerializerContext;
}
