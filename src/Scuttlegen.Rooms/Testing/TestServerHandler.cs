using System.Net;
using System.Security.Claims;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Scuttlegen.Rooms;

/// <summary>Adds a user, cookies, upgrades to WebSockets and outages to the handlers of a <c>TestServer</c>.</summary>
internal sealed class TestServerHandler(Func<Action<HttpContext>, HttpMessageHandler> server, Claim[]? user) : HttpMessageHandler
{
    private readonly CookieContainer _cookies = new();
    private readonly Lock _gate = new();
    private readonly List<MemoryConnection> _connections = [];
    private volatile bool _isOnline = true;

    public bool IsOnline
    {
        get => _isOnline;
        set
        {
            lock (_gate)
            {
                _isOnline = value;
                if (!value) _connections.ForEach(static connection => connection.Dispose());
            }
        }
    }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var scheme = request.RequestUri!.Scheme.Replace("ws", "http", StringComparison.Ordinal);
        var address = request.RequestUri = new UriBuilder(request.RequestUri) { Scheme = scheme }.Uri;
        if (_cookies.GetCookieHeader(address) is { Length: > 0 } sent) request.Headers.Add("Cookie", sent);
        var upgraded = new TaskCompletionSource<HttpResponseMessage>(TaskCreationOptions.RunContinuationsAsynchronously);
        var response = await Task.WhenAny(upgraded.Task, ServeAsync(request, upgraded, cancellationToken)).Unwrap().ConfigureAwait(false);
        foreach (var cookie in response.Headers.TryGetValues("Set-Cookie", out var received) ? received : [])
            _cookies.SetCookies(address, cookie);
        return response;
    }

    /// <summary>After an upgrade, this lasts as long as the WebSocket.</summary>
    private async Task<HttpResponseMessage> ServeAsync(
        HttpRequestMessage request, TaskCompletionSource<HttpResponseMessage> upgraded, CancellationToken cancellationToken)
    {
        using var connection = new MemoryConnection();
        lock (_gate) _connections.Add(_isOnline ? connection : throw new HttpRequestException("The device is offline."));
        try
        {
            using var invoker = new HttpMessageInvoker(server(context =>
            {
                if (user is not null) context.User = new ClaimsPrincipal(new ClaimsIdentity(user, "Test"));
                context.Features.Set<IHttpUpgradeFeature>(new Upgrade(context, connection, upgraded));
            }));
            return await invoker.SendAsync(request, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            lock (_gate) _connections.Remove(connection);
        }
    }

    /// <summary>The server's side of an upgrade, and the content of its response.</summary>
    private sealed class Upgrade(HttpContext request, MemoryConnection connection, TaskCompletionSource<HttpResponseMessage> upgraded)
        : HttpContent, IHttpUpgradeFeature
    {
        public bool IsUpgradableRequest => request.Request.Headers.Upgrade.Count > 0;

        public Task<Stream> UpgradeAsync()
        {
            var response = new HttpResponseMessage(HttpStatusCode.SwitchingProtocols) { Content = this };
            request.Response.StatusCode = StatusCodes.Status101SwitchingProtocols;
            foreach (var (name, values) in request.Response.Headers) response.Headers.TryAddWithoutValidation(name, values.ToArray());
            upgraded.SetResult(response);
            return Task.FromResult<Stream>(connection);
        }

        protected override Stream CreateContentReadStream(CancellationToken cancellationToken) => connection.OtherEnd;

        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) => connection.OtherEnd.CopyToAsync(stream);

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}
