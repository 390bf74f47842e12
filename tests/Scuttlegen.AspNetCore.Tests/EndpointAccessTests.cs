using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Streams;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>Which stores an endpoint of <c>MapGossip</c> serves, and with which policies it starts.</summary>
public sealed class EndpointAccessTests
{
    private static readonly string[] Policies = ["none", "anonymous", "user", "cooks", "clerks"];

    public static MatrixTheoryData<string, string> Pairs => new(Policies, Policies);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_path_with_a_room_reaches_no_other_room(bool opensLater)
    {
        await using var server = await NotesServer.StartAsync(static app => app.MapGossip("/gossip/{room}").AllowAnonymous());
        await using var early = opensLater ? null : await OpenAsync("payroll", server.Transport);

        // Both of the cook's stores use one connection, so the kitchen's frames come after those of the payroll.
        await using var line = new StreamTransport(new() { Dial = [new WebSocketEndPoint(new Uri(server.Gossip, "/gossip/kitchen"))] });
        await using var spy = await OpenAsync("payroll", line);
        await using var cook = await OpenAsync("kitchen", line);
        await Eventually.Holds(() => server.Transport.Connections is [{ Peers.Length: 2 }]);
        await using var late = opensLater ? await OpenAsync("payroll", server.Transport) : null;
        await using var kitchen = await OpenAsync("kitchen", o => o.UseTransports(
            first => first.UseTcp(server.Transport), static second => second.UseTransport(new InMemoryNetwork().Connect())));
        var payroll = early ?? late!;

        await payroll.DispatchAsync(new NoteWritten("salaries"), Cancel);
        await spy.DispatchAsync(new NoteWritten("a raise"), Cancel);
        await kitchen.DispatchAsync(new NoteWritten("menu"), Cancel);
        await cook.DispatchAsync(new NoteWritten("soup"), Cancel);
        await Eventually.Holds(() => kitchen.State.Texts.Count == 2 && cook.State.Texts.Count == 2);
        Assert.Equal([kitchen.Source], line.Connections.Single().Peers.Select(static member => member.Peer));
        Assert.Equal(["salaries"], payroll.State.Texts);
        Assert.Equal(["a raise"], spy.State.Texts);
        Assert.Empty(payroll.Peers.Concat(spy.Peers));
    }

    [Theory]
    [MemberData(nameof(Pairs))]
    public async Task Endpoints_that_share_stores_need_one_policy(string first, string second)
    {
        var refusal = await StartAsync(app =>
        {
            Protect(app.MapGossip("/one"), first);
            Protect(app.MapGroup("/other").MapGossip("/{room}"), second);
        });
        var expected = first == "none" || second == "none" ? "would let everybody" : first != second ? "different policies" : "started";
        Assert.Contains(expected, refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_endpoint_needs_no_policy_in_development_or_with_a_fallback()
    {
        Assert.Equal("started", await StartAsync(Map, static builder => builder.Environment.EnvironmentName = "Development"));
        Assert.Equal("started", await StartAsync(Map, static builder => builder.Services.AddAuthorizationBuilder()
            .SetFallbackPolicy(new AuthorizationPolicyBuilder().RequireAuthenticatedUser().Build())));

        static void Map(WebApplication app) => app.MapGossip();
    }

    private static void Protect(IEndpointConventionBuilder endpoint, string policy) => _ = policy switch
    {
        "none" => endpoint,
        "anonymous" => endpoint.AllowAnonymous(),
        "user" => endpoint.RequireAuthorization(),
        _ => endpoint.RequireAuthorization(policy),
    };

    private static async Task<string> StartAsync(Action<WebApplication> map, Action<WebApplicationBuilder>? configure = null)
    {
        try
        {
            await using var server = await NotesServer.StartAsync(map, configure: configure);
            return "started";
        }
        catch (InvalidOperationException refusal)
        {
            return refusal.Message;
        }
    }

    private static ValueTask<NotesStore> OpenAsync(string room, StreamTransport transport) => OpenAsync(room, o => o.UseTcp(transport));

    private static ValueTask<NotesStore> OpenAsync(string room, Func<StoreOptions, StoreOptions> connect) =>
        NotesStore.OpenAsync(o => connect(o.AllowUnsigned().UseMemory() with { Room = room }), Cancel);
}
