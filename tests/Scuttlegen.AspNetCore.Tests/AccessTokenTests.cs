using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Streams;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary><c>UseWebSocket</c> against a server that demands a JSON Web Token.</summary>
public sealed class AccessTokenTests : IAsyncLifetime
{
    private const string Secret = "s3cret";

    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly TokenIssuer _issuer = new();
    private readonly LogRecorder _log = new();
    private readonly ConcurrentQueue<(string Authorization, string? Query)> _requests = new();
    private NotesServer _server = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _server = await NotesServer.StartAsync(Map, configure: builder =>
    {
        builder.Services.AddSingleton<TimeProvider>(_time);

        // The transport keeps the real time. Otherwise it would close connections because they were silent for an hour.
        builder.Services.Replace(ServiceDescriptor.Singleton(static _ => new StreamTransport()));
        _issuer.AddTo(builder.Services);
    });

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _log.Dispose();
    }

    [Fact]
    public async Task A_peer_goes_on_with_a_new_token_when_its_token_expires()
    {
        var token = Issue("Alice");
        await using var alice = await OpenAsync(_ => Task.FromResult<string?>(Volatile.Read(ref token)));
        await WriteAsync(alice, "first");
        Assert.Equal(($"Bearer {token}", ""), Assert.Single(_requests));

        _time.Advance(Hour + TimeSpan.FromSeconds(1));
        await FailsAsync(alice, "401");
        alice.Dispatch(new NoteWritten("offline"));
        Assert.DoesNotContain("offline", _server.Store.State.Texts);
        Assert.Equal(0, _log.Count(LogLevel.Trace, token));

        Volatile.Write(ref token, Issue("Alice again"));
        await Eventually.Holds(() => _server.Store.State.Texts.Contains("offline"));
        Assert.StartsWith("Alice again at ", Assert.Single(_server.Transport.Connections).Remote, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("throws", "the access token provider threw FormatException")]
    [InlineData("faults", "the access token provider threw FormatException")]
    [InlineData("cancels", "the access token provider threw TaskCanceledException")]
    [InlineData("prefix", "without the word Bearer")]
    [InlineData("line break", "a line break")]
    [InlineData("wrong", "401")]
    [InlineData("none", "401")]
    public async Task A_failing_provider_is_reported_without_secrets_and_asked_again(string fault, string reason)
    {
        var isMended = false;
        await using var alice = await OpenAsync(_ => fault switch
        {
            _ when Volatile.Read(ref isMended) => Task.FromResult<string?>(Issue("Alice")),
            "throws" => throw new FormatException(Secret),
            "faults" => Task.FromException<string?>(new FormatException(Secret)),
            "cancels" => Task.FromCanceled<string?>(new CancellationToken(canceled: true)),
            "prefix" => Task.FromResult<string?>($"Bearer {Secret}"),
            "line break" => Task.FromResult<string?>($"{Secret}\n"),
            "wrong" => Task.FromResult<string?>(Secret),
            _ => Task.FromResult<string?>(null),
        });
        await FailsAsync(alice, reason);
        Assert.NotEqual(0, _log.Count(LogLevel.Information, reason));
        Assert.DoesNotContain(_log.Entries, static entry => $"{entry.Text} {entry.Exception}".Contains(Secret, StringComparison.Ordinal));
        if (fault == "none") Assert.All(_requests, static request => Assert.Empty(request.Authorization));

        Volatile.Write(ref isMended, true);
        await WriteAsync(alice, "mended");
    }

    [Fact]
    public async Task A_message_that_quotes_the_token_is_reported_without_it()
    {
        await using var alice = await OpenAsync(
            static _ => Task.FromResult<string?>($"{Secret}+"),
            static o => o with { ConfigureWebSocket = static _ => throw new InvalidOperationException($"{Secret}+ or {Secret}%2B") });
        await FailsAsync(alice, "[token] or [token]");
    }

    [Fact]
    public async Task A_provider_that_hangs_is_cancelled_and_asked_again()
    {
        var (clock, calls) = (new FakeTimeProvider(), new ConcurrentQueue<CancellationToken>());
        await using var alice = await OpenAsync(Hang(calls), o => o with { TimeProvider = clock });
        await Eventually.Holds(() =>
        {
            clock.Advance(TimeSpan.FromSeconds(5));
            return calls.Count > 1;
        });
        Assert.True(calls.First().IsCancellationRequested);
        await FailsAsync(alice, "the access token provider did not answer within ConnectTimeout");
    }

    [Fact]
    public async Task Closing_the_store_cancels_the_provider_and_does_not_wait_for_it()
    {
        var calls = new ConcurrentQueue<CancellationToken>();
        var alice = await OpenAsync(Hang(calls), static o => o with { ConnectTimeout = Hour });
        await Eventually.Holds(() => !calls.IsEmpty);
        await alice.DisposeAsync().AsTask().WaitAsync(Patience, Cancel);
        Assert.True(Assert.Single(calls).IsCancellationRequested);
        Assert.Equal(0, _log.Count(LogLevel.Trace, "provider"));
    }

    [Fact]
    public async Task A_token_goes_only_to_its_own_address()
    {
        await using var alice = await OpenAsync(
            _ => Task.FromResult<string?>(Issue("Alice")),
            o => o with { Dial = o.Dial.Add(new WebSocketEndPoint(new Uri(_server.Gossip, "?other"))) });
        await WriteAsync(alice, "first");
        await Eventually.Holds(() => _requests.Any(static request => request.Query == "?other"));
        Assert.All(_requests, static request => Assert.Equal(request.Query == "?other", request.Authorization.Length == 0));
    }

    [Theory]
    [InlineData("https://notes.example/a%20b/gossip?room=1", "wss://notes.example/a%20b/gossip?room=1")]
    [InlineData("HTTP://notes.example:8080/gossip", "ws://notes.example:8080/gossip")]
    [InlineData("wss://notes.example/gossip?access_token=fixed", "wss://notes.example/gossip?access_token=fixed")]
    public void The_address_may_be_written_as_that_of_a_page(string address, string expected)
    {
        StreamTransportOptions? options = null;
        _ = new StoreOptions().UseWebSocket(address, configure: o => options = o);
        Assert.Equal(expected, Assert.IsType<WebSocketEndPoint>(Assert.Single(options!.Dial)).Address.AbsoluteUri);
    }

    [Theory]
    [InlineData("", "address")]
    [InlineData("/gossip", "address")]
    [InlineData("peer.example:7400", "address")]
    [InlineData("wss://notes.example/gossip?key=s3cret#top", "address")]
    [InlineData("wss://notes.example/gossip?access_token=s3cret", "AccessTokenProvider")]
    public void A_wrong_address_is_refused_at_once(string address, string parameter)
    {
        var refused = Assert.Throws<ArgumentException>(
            () => new StoreOptions().UseWebSocket(address, static _ => Task.FromResult<string?>(null)));
        Assert.Equal(parameter, refused.ParamName);
        Assert.DoesNotContain(Secret, refused.Message, StringComparison.Ordinal);
    }

    private static Func<CancellationToken, Task<string?>> Hang(ConcurrentQueue<CancellationToken> calls) => cancellationToken =>
    {
        calls.Enqueue(cancellationToken);
        return new TaskCompletionSource<string?>().Task;
    };

    private static Task FailsAsync(NotesStore peer, string reason) => Eventually.Holds(
        () => peer.Health.Disconnection?.Reason.Contains(reason, StringComparison.Ordinal) == true, () => $"{peer.Health.Disconnection}");

    private void Map(WebApplication application)
    {
        application.Use((context, next) =>
        {
            _requests.Enqueue((context.Request.Headers.Authorization.ToString(), context.Request.QueryString.Value));
            return next(context);
        });
        application.UseAuthentication();
        application.UseAuthorization();
        application.MapGossip().RequireAuthorization();
    }

    private string Issue(string user) => _issuer.Issue(user, _time.GetUtcNow() + Hour);

    private ValueTask<NotesStore> OpenAsync(
        Func<CancellationToken, Task<string?>> accessToken, Func<StreamTransportOptions, StreamTransportOptions>? configure = null) =>
        NotesStore.OpenAsync(
            o => (o with { LoggerFactory = _log }).AllowUnsigned().UseMemory().UseWebSocket(
                $"{_server.Address}gossip",
                accessToken,
                streams => (configure?.Invoke(streams) ?? streams) with { ReconnectDelayMax = TimeSpan.FromMilliseconds(100) }),
            Cancel);

    private async Task WriteAsync(NotesStore peer, string text)
    {
        peer.Dispatch(new NoteWritten(text));
        await Eventually.Holds(() => _server.Store.State.Texts.Contains(text));
    }
}
