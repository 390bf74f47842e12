using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Ed25519;
using Scuttlegen.Extensions;
using Scuttlegen.Tables;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.WebApi;

/// <summary>What the client and the log are told of each kind of refusal.</summary>
public sealed class RefusalTests
{
    private static readonly Fruit Apple = new(1, "apple", 5, [], [], new([]));
    private static readonly Fruit Pear = Apple with { Id = 2, Name = "pear" };
    private static readonly FruitOrdered Order = new("", [], new([]));

    private static readonly Dictionary<string, Case> Cases = new()
    {
        ["a range"] = new((Pear with { Price = -5 }).PrepareAdd(), 400, """{"Price":["A price is from 0 to 99."]}"""),
        ["a range in a patch"] = new(Patch(Apple with { Price = 100 }), 400, """{"Price":["A price is from 0 to 99."]}"""),
        ["no text in a row"] = Missing((Pear with { Name = null! }).PrepareAdd(), "Name"),
        ["no array in a row"] = Missing((Pear with { Tags = default }).PrepareAdd(), "Tags"),
        ["no bytes in a row"] = Missing((Pear with { Picture = default }).PrepareAdd(), "Picture"),
        ["no array in a row's record"] = Missing((Pear with { Crate = new(default) }).PrepareAdd(), "Sizes"),
        ["no array in a patch"] = Missing(Patch(Apple with { Tags = default }), "Tags"),
        ["no array in a patch's record"] = Missing(Patch(Apple with { Crate = new(default) }), "Sizes"),
        ["no text"] = Missing(Order with { Text = null! }, "Text"),
        ["no list"] = Missing(Order with { Notes = null! }, "Notes"),
        ["no record"] = Missing(Order with { Crate = null! }, "Crate"),
        ["no item"] = new(Order with { Notes = [null!] }, 400, """{"":["A value is missing."]}""", LogLevel.Warning),
        ["a long text"] = new(Order with { Text = new('x', 40_000) }, 400, """{"Text":["The value of""", LogLevel.Warning),
        ["many texts"] = new(Order with { Notes = [new('x', 20_000), new('x', 20_000)] }, 400, "too large", LogLevel.Warning),
        ["a guard"] = new(Order with { Text = "guard" }, 409),
        ["a reason"] = new(Order with { Text = "reason" }, 409, "\"reasonKind\":\"stall.closed\""),
        ["a taken name"] = new((Pear with { Name = "apple" }).PrepareAdd(), 409, """{"ByName":["Another row"""),
        ["a taken key"] = new((Pear with { Id = 1 }).PrepareAdd(), 409),
        ["a right"] = new(new StallSold(), 403),
        ["a verifier"] = new(Order with { Text = "verifier" }, 403),
        ["a reducer"] = new(Order with { Text = "reducer" }, 500, Level: LogLevel.Error),
        ["a signer"] = new(Order with { Text = "signer" }, 500, Level: LogLevel.Error),
    };

    public static TheoryData<string> Names => [.. Cases.Keys];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_refusal_gets_its_status_and_only_a_mistake_is_logged(string name)
    {
        var (action, status, text, level) = Cases[name];
        using var log = new LogRecorder();
        await using var store = await OpenAsync(log);
        Assert.Null(await store.TryDispatchAsync(Apple.PrepareAdd(), Cancel));

        var cause = await store.TryDispatchAsync(action, Cancel);

        var result = cause!.ToProblem(store);
        string[] bodies =
        [
            await WriteAsync(result.ExecuteAsync, new ServiceCollection()),
            await WriteAsync(result.ExecuteAsync, new ServiceCollection().AddOptions().AddProblemDetails()),
            await WriteAsync(http => result.ExecuteResultAsync(new ActionContext { HttpContext = http }), new ServiceCollection()),
        ];
        Assert.All(bodies, body => Assert.Contains($"\"status\":{status}", body, StringComparison.Ordinal));
        Assert.All(bodies, body => Assert.Contains(text, body, StringComparison.Ordinal));
        Assert.All(bodies, body => Assert.DoesNotMatch("secret|Exception|StallStore", body));
        Assert.Equal(level == LogLevel.Warning ? 1 : 0, log.Count(LogLevel.Warning, "bad value"));
        Assert.Equal(level == LogLevel.Error ? 1 : 0, log.Count(LogLevel.Error, "secret"));
        Assert.Single(store.History);

        async Task<string> WriteAsync(Func<HttpContext, Task> execute, IServiceCollection services)
        {
            using var body = new MemoryStream();
            await using var provider = services.BuildServiceProvider();
            var http = new DefaultHttpContext { RequestServices = provider, Response = { Body = body } };
            await execute(http);
            Assert.Equal((status, "application/problem+json"), (http.Response.StatusCode, http.Response.ContentType));
            using var json = JsonDocument.Parse(body.ToArray());
            return json.RootElement.GetRawText();
        }
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task The_answer_follows_the_applications_options_and_has_only_the_named_reasons(bool isController, bool hasService)
    {
        using var log = new LogRecorder();
        await using var store = await OpenAsync(log);
        var services = new ServiceCollection().AddLogging();
        if (isController) services.AddControllers().AddJsonOptions(static json => UseSnakeCase(json.JsonSerializerOptions));
        else services.ConfigureHttpJsonOptions(static json => UseSnakeCase(json.SerializerOptions));
        if (hasService) services.AddProblemDetails(static o => o.CustomizeProblemDetails = static it => it.ProblemDetails.Instance = "/a");
        await using var provider = services.BuildServiceProvider();
        var invalid = await store.TryDispatchAsync((Pear with { Price = -5 }).PrepareAdd(), Cancel);
        var closed = await store.TryDispatchAsync(Order with { Text = "reason" }, Cancel);

        Assert.Contains("\"errors\":{\"price\":", await WriteAsync(invalid!.ToProblem(store)), StringComparison.Ordinal);
        Assert.DoesNotContain("opens_at", await WriteAsync(closed!.ToProblem(store).WithReason<BrokenRule>()), StringComparison.Ordinal);
        var body = await WriteAsync(closed!.ToProblem(store).WithReason<StallClosed>().WithReason<BrokenRule>());
        Assert.Contains("\"reason_kind\":\"stall.closed\",\"reason\":{\"opens_at\":9}", body, StringComparison.Ordinal);
        Assert.Equal(hasService, body.Contains("\"instance\":\"/a\"", StringComparison.Ordinal));

        static void UseSnakeCase(JsonSerializerOptions json) =>
            json.PropertyNamingPolicy = json.DictionaryKeyPolicy = JsonNamingPolicy.SnakeCaseLower;

        async Task<string> WriteAsync(RefusalResult result)
        {
            using var written = new MemoryStream();
            var http = new DefaultHttpContext { RequestServices = provider, Response = { Body = written } };
            await (isController ? result.ExecuteResultAsync(new ActionContext { HttpContext = http }) : result.ExecuteAsync(http));
            return System.Text.Encoding.UTF8.GetString(written.ToArray());
        }
    }

    [Fact]
    public async Task A_peer_without_a_role_is_forbidden_to_write()
    {
        using var log = new LogRecorder();
        await using var store = await OpenAsync(log, role: AccessRole.None);
        Assert.Equal(403, (await store.TryDispatchAsync(Order, Cancel))!.ToProblem(store).StatusCode);
        Assert.Equal(403, (await store.TryDispatchAsync(Apple.PrepareAdd(), Cancel))!.ToProblem(store).StatusCode);
    }

    [Fact]
    public async Task Only_a_newly_written_array_must_be_there()
    {
        using var log = new LogRecorder();
        await using var store = await OpenAsync(log);
        var stored = Apple with { Tags = default, Optional = [1] };
        await store.DispatchAsync((stored with { Tags = [] }).PrepareAdd(), Cancel);

        Assert.Null(await store.TryDispatchAsync(stored.PreparePatch(stored with { Price = 6, Optional = default }), Cancel));

        // Only a store with an authority takes the condition, but the array in it is not what is refused.
        var form = stored.Edit();
        form.Tags = ["red"];
        var conditional = form.PreparePatchIfUnchanged();
        Assert.Equal("Fruit.NeedsAuthority", (await store.TryDispatchAsync(conditional, Cancel))?.DecidedBy);
    }

    [Fact]
    public async Task A_condition_without_an_authority_is_the_developers_mistake()
    {
        using var log = new LogRecorder();
        await using var store = await OpenAsync(log);
        await store.DispatchAsync(Apple.PrepareAdd(), Cancel);
        var form = Apple.Edit();
        form.Price = 6;

        var cause = await store.TryDispatchAsync(form.PreparePatchIfUnchanged(), Cancel);

        Assert.Equal((500, 1), (cause!.ToProblem(store).StatusCode, log.Count(LogLevel.Error, "HasAuthority = true")));
    }

    [Fact]
    public async Task A_frequent_mistake_does_not_hide_another_of_the_same_action()
    {
        using var log = new LogRecorder();
        await using var store = await OpenAsync(log, time: new FakeTimeProvider());

        foreach (var thrower in (string[])["reducer", "reducer", "signer", "reducer", "signer"])
            await store.TryDispatchAsync(Order with { Text = thrower }, Cancel);
        await store.TryDispatchAsync(Order with { Text = null! }, Cancel);
        await store.TryDispatchAsync(Order with { Text = new('x', 40_000) }, Cancel);

        Assert.Equal((2, 2), (log.Count(LogLevel.Error, "secret"), log.Count(LogLevel.Warning, "bad value")));
    }

    [Fact]
    public async Task Bad_requests_neither_flood_the_log_nor_hide_a_failure()
    {
        var time = new FakeTimeProvider();
        using var log = new LogRecorder();
        await using var store = await OpenAsync(log, time: time);
        for (var i = 0; i < 100; i++) await store.TryDispatchAsync(Order with { Text = null! }, Cancel);
        var failure = await store.TryDispatchAsync(Order with { Text = "reducer" }, Cancel);
        Assert.Equal((1, 1), (log.Count(LogLevel.Warning, "bad value"), log.Count(LogLevel.Error, "secret")));

        time.Advance(TimeSpan.FromMinutes(1));
        await store.TryDispatchAsync(Order with { Text = null! }, Cancel);

        Assert.Equal(1, log.Count(LogLevel.Warning, "(99 similar cases"));
        Assert.Equal(new UnappliedCause(failure!.Reason, failure.Kind, failure.DecidedBy, failure.Detail), failure);
    }

    private static RowPatched<int, Fruit> Patch(Fruit changed) => Apple.PreparePatch(changed);

    private static Case Missing(IGossipAction action, string member) =>
        new(action, 400, $"{{\"{member}\":[\"The value of", LogLevel.Warning);

    private static ValueTask<StallStore> OpenAsync(LogRecorder log, AccessRole role = AccessRole.Writer, TimeProvider? time = null)
    {
        using var owner = Ed25519Key.Create();
        var genesis = Genesis.Create(owner.Peer, defaultRole: role);
        return StallStore.OpenAsync(
            o => o.UseEd25519() with { LoggerFactory = log, Genesis = genesis, TimeProvider = time ?? TimeProvider.System }, Cancel);
    }

    private sealed record Case(IGossipAction Action, int Status, string Text = "", LogLevel Level = LogLevel.None);
}
