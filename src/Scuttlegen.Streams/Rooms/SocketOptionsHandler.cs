using System.Net;
using System.Net.WebSockets;
using System.Runtime.Versioning;

namespace Scuttlegen.Rooms;

/// <summary>
/// Signs HTTP requests in as the application signs its WebSocket in. Headers and cookies are read for each request, because a new sign-in
/// changes them. Credentials, the proxy and certificates are read once.
/// </summary>
[UnsupportedOSPlatform("browser")]
internal sealed class SocketOptionsHandler(Action<ClientWebSocketOptions>? configure) : DelegatingHandler(CreateInner(configure))
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (configure is null) return await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
        using var socket = new ClientWebSocket();
        configure(socket.Options);
        var address = request.RequestUri!;
        var cookies = socket.Options.Cookies;
        await CopyHeadersAsync(socket, request).ConfigureAwait(false);
        if (cookies?.GetCookieHeader(address) is { Length: > 0 } sent) request.Headers.TryAddWithoutValidation("Cookie", sent);

        var response = await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
        foreach (var cookie in response.Headers.TryGetValues("Set-Cookie", out var received) ? received : [])
        {
            try
            {
                cookies?.SetCookies(address, cookie);
            }
            catch (CookieException)
            {
                // Browsers and HttpClient also ignore a cookie that is malformed, or for another domain.
            }
        }

        return response;
    }

    private static SocketsHttpHandler CreateInner(Action<ClientWebSocketOptions>? configure)
    {
        using var socket = new ClientWebSocket();
        var (options, defaultProxy) = (socket.Options, socket.Options.Proxy);
        configure?.Invoke(options);
        return new SocketsHttpHandler
        {
            // A redirect leads to a page for signing in.
            AllowAutoRedirect = false,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            UseCookies = false,
            Credentials = options.UseDefaultCredentials ? CredentialCache.DefaultCredentials : options.Credentials,
            UseProxy = options.Proxy is not null,
            Proxy = options.Proxy == defaultProxy ? null : options.Proxy,
            SslOptions = new()
            {
                ClientCertificates = options.ClientCertificates,
                RemoteCertificateValidationCallback = options.RemoteCertificateValidationCallback,
            },
        };
    }

    /// <summary>A socket's headers cannot be read. So it gives its handshake to a handler that copies them, and sends nothing.</summary>
    private static async Task CopyHeadersAsync(ClientWebSocket socket, HttpRequestMessage request)
    {
        // A socket takes no handler together with these.
        var options = socket.Options;
        options.Cookies = null;
        options.Credentials = null;
        options.UseDefaultCredentials = false;
        options.Proxy = null;
        options.ClientCertificates = [];
        options.RemoteCertificateValidationCallback = null;
        using var copier = new HeaderCopier(request);
        using var invoker = new HttpMessageInvoker(copier, disposeHandler: false);
        var address = new UriBuilder(request.RequestUri!) { Scheme = Uri.UriSchemeWs }.Uri;
        try
        {
            await socket.ConnectAsync(address, invoker, CancellationToken.None).ConfigureAwait(false);
        }
        catch (WebSocketException) when (copier.HasCopied)
        {
            // The copier refuses each handshake.
        }
    }

    private sealed class HeaderCopier(HttpRequestMessage target) : HttpMessageHandler
    {
        public bool HasCopied { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            foreach (var (name, values) in request.Headers.NonValidated)
            {
                if (name is "Connection" or "Upgrade" || name.StartsWith("Sec-WebSocket-", StringComparison.OrdinalIgnoreCase)) continue;
                target.Headers.Remove(name);
                target.Headers.TryAddWithoutValidation(name, values);
            }

            HasCopied = true;
            return Task.FromResult(new HttpResponseMessage(HttpStatusCode.NotImplemented));
        }
    }
}
