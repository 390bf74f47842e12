using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Json.Schema;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Crdt;
using Scuttlegen.Crdt.Json;

namespace Scuttlegen.AspNetCore.Tests.WebApi;

/// <summary>The JSON of CRDTs in responses.</summary>
public sealed partial class ResponseTests
{
    private static readonly JsonSerializerOptions Values =
        new(JsonSerializerDefaults.Web) { Converters = { new CrdtValueJsonConverter() } };

    private static readonly JsonSerializerOptions Whole = new() { Converters = { new CrdtJsonConverterFactory() } };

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

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Responses_of_all_kinds_hold_values_without_any_setup(bool isSlim)
    {
        var builder = isSlim ? WebApplication.CreateSlimBuilder() : WebApplication.CreateBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        builder.Services.AddControllers();
        await using var app = builder.Build();
        var club = await CreateClubAsync();
        app.MapGet("/plain", () => club);
        app.MapGet("/object", object () => Results.Ok(new { club }));
        app.MapGet("/written", (HttpResponse response) => response.WriteAsJsonAsync(club, Cancel));
        app.MapGet("/events", () => TypedResults.ServerSentEvents(new[] { club }.ToAsyncEnumerable()));
        app.MapGet("/controller", (HttpContext http) => new ObjectResult(club).ExecuteResultAsync(new ActionContext(http, new(), new())));
        app.MapGet("/removal", () => club.Names.Observe("Ann"));
        await app.StartAsync(Cancel);

        using var client = new HttpClient { BaseAddress = new Uri(app.Urls.Single()) };
        foreach (var path in (string[])["plain", "object", "written", "events", "controller"])
        {
            var json = await client.GetStringAsync(new Uri(path, UriKind.Relative), Cancel);
            Assert.Contains("""{"members":{"ann@example.org":{"name":"Ann"}},"names":["Ann","Bob"]""", json, StringComparison.Ordinal);
            Assert.DoesNotContain("\"state\"", json, StringComparison.Ordinal);
        }

        Assert.Equal(club.Names.Observe("Ann"), await client.GetFromJsonAsync<ORSet<string>.Removal>("removal", Cancel));
    }

    [Fact]
    public async Task Reading_needs_the_full_form()
    {
        var names = (await CreateClubAsync()).Names;
        Assert.Equal(names, JsonSerializer.Deserialize<ORSet<string>>(JsonSerializer.Serialize(names, Whole), Values));
        Assert.Equal(names, JsonSerializer.Deserialize(JsonSerializer.Serialize(names, Whole), ValueJson.Default.ORSetString));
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
