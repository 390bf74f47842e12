using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using NATS.Client.Core;

namespace Scuttlegen.Nats.Tests;

/// <summary>Fails if a newer client or server changes the texts or the order that <see cref="ClientLog"/> and its parser rely on.</summary>
public sealed class ServerErrorTests
{
    private const string Rules = """
        max_subscriptions: 2
        authorization { users: [ { user: ann, password: test, permissions: { publish: "open", subscribe: ["open", "brief"] } } ] }
        """;

    private readonly ConcurrentQueue<ServerError> _errors = [];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Errors_are_read_in_order_before_the_answer_to_a_ping()
    {
        await using var server = await NatsServer.StartAsync(Rules);
        using var log = CreateLog();
        await using var client = CreateClient(server, log);

        // No error may depend on the client's events, so the first event holds up all others.
        var events = new TaskCompletionSource();
        client.ConnectionOpened += (_, _) => new ValueTask(events.Task);
        await client.PublishAsync("closed", cancellationToken: Stop);
        await using var refused = await client.SubscribeCoreAsync<int>("secret.>", "workers", cancellationToken: Stop);
        await using var first = await SubscribeAsync(client, "open");
        await using var second = await SubscribeAsync(client, "open");
        await using var third = await SubscribeAsync(client, "open");
        await client.PingAsync(Stop);
        var read = _errors.Select(static error => $"{error.Kind} {error.Subject}").ToList();
        events.SetResult();

        Assert.Equal(["PublishRefused closed", "SubscriptionRefused secret.>", "TooManySubscriptions "], read);
    }

    [Fact]
    public async Task A_revoked_subscription_gives_the_same_error_as_a_refused_one()
    {
        await using var server = await NatsServer.StartAsync(Rules);
        using var log = CreateLog();
        await using var client = CreateClient(server, log);
        await using var revoked = await SubscribeAsync(client, "brief");
        await client.PingAsync(Stop);

        await server.ReloadAsync("brief", "other");
        await Eventually.Holds(() => !_errors.IsEmpty);
        await using var refused = await SubscribeAsync(client, "brief");
        await client.PingAsync(Stop);

        Assert.Equal(2, _errors.Count);
        Assert.Equal("brief", Assert.Single(_errors.Distinct()).Subject);
    }

    [Fact]
    public async Task The_client_logs_why_it_cannot_connect()
    {
        await using var server = NatsServer.Reserve();
        using var log = CreateLog();
        await using var client = CreateClient(server, log);

        await Assert.ThrowsAsync<NatsException>(async () => await client.ConnectAsync());

        Assert.Contains(log.Failures, static failure => failure.GetBaseException() is SocketException);
    }

    [Fact]
    public async Task An_error_that_the_client_logs_at_debug_level_is_read_too()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var log = CreateLog();
        await using var client = new NatsConnection(new NatsOpts
        {
            Url = $"nats://{listener.LocalEndpoint}",
            LoggerFactory = log,
            ConnectTimeout = TimeSpan.FromSeconds(30),
        });
        var connecting = client.ConnectAsync().AsTask();
        using var server = await listener.AcceptSocketAsync(Stop);

        await server.SendAsync("INFO {}\r\n-ERR 'Stale Connection'\r\n"u8.ToArray(), Stop);

        await Assert.ThrowsAnyAsync<NatsException>(() => connecting);
        Assert.Equal([new ServerError(ServerErrorKind.Other, "Stale Connection")], _errors);
    }

    private static ValueTask<INatsSub<int>> SubscribeAsync(NatsConnection client, string subject) =>
        client.SubscribeCoreAsync<int>(subject, cancellationToken: Stop);

    private static NatsConnection CreateClient(NatsServer server, ClientLog log) => new(
        new NatsTransportOptions { Url = server.Url }.ToClientOptions() with
        {
            AuthOpts = new() { Username = "ann", Password = "test" },
            LoggerFactory = log,
            ConnectTimeout = TimeSpan.FromSeconds(30),
        });

    private ClientLog CreateLog() => new(NullLoggerFactory.Instance, _errors.Enqueue, CancellationToken.None);
}
