using System.Net.WebSockets;
using System.Runtime.Versioning;
using Scuttlegen.Sync;

namespace Scuttlegen.Streams;

/// <summary>Opens the WebSockets of dialled addresses.</summary>
internal static class WebSocketDialler
{
    // ASP.NET Core answers requests with this header or query parameter with 401 or 403. It redirects others to the page for signing in.
    private const string RequestedWith = "X-Requested-With", Script = "XMLHttpRequest";

    /// <summary>Opens a WebSocket. If that fails or is cancelled, nothing stays open.</summary>
    /// <exception cref="ConnectionRefusedException">The server has answered 401 or 403.</exception>
    public static async Task<Stream> ConnectAsync(
        WebSocketEndPoint server, StreamTransportOptions options, CancellationToken cancellationToken)
    {
        var token = server.AccessTokenProvider is { } provider
            ? await BearerToken.GetAsync(provider, cancellationToken).ConfigureAwait(false)
            : null;
        try
        {
            return await OpenAsync(server.Address, token, options, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception exception) when (token is not null && exception is not (OperationCanceledException or ConnectionRefusedException))
        {
            throw new IOException(BearerToken.Redact(exception.Message, token));
        }
    }

    private static async Task<Stream> OpenAsync(
        Uri address, string? token, StreamTransportOptions options, CancellationToken cancellationToken)
    {
        var socket = new ClientWebSocket();
        try
        {
            // As the clients of SignalR do it, so that a server takes the tokens of both in the same way.
            if (token is not null)
            {
                if (OperatingSystem.IsBrowser()) address = BearerToken.AddToQuery(address, token);
                else socket.Options.SetRequestHeader("Authorization", $"Bearer {token}");
            }

            if (!OperatingSystem.IsBrowser())
            {
                socket.Options.CollectHttpResponseDetails = true;
                socket.Options.SetRequestHeader(RequestedWith, Script);
            }

            Configure(socket.Options, options);
            if (OperatingSystem.IsBrowser())
                return await BrowserWebSocketStream.ConnectAsync(socket, address, cancellationToken).ConfigureAwait(false);
            await socket.ConnectAsync(address, options.HttpClient, cancellationToken).ConfigureAwait(false);
            return socket.ToStream();
        }
        catch (WebSocketException)
        {
            var status = OperatingSystem.IsBrowser() ? 0 : (int)socket.HttpStatusCode;
            var isForeign = !OperatingSystem.IsBrowser()
                && socket.HttpResponseHeaders?.GetValueOrDefault("Scuttlegen-Refused")?.Contains("origin") == true;
            socket.Dispose();
            if (OperatingSystem.IsBrowser())
                status = await AskAsync(address, token).WaitAsync(cancellationToken).ConfigureAwait(false) ?? 0;
            if (status is 401 or 403) throw new ConnectionRefusedException(status, isForeign);
            throw;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>
    /// A browser hides why a WebSocket has failed, so this asks the same address by HTTP. Another site has to allow that (CORS). Cookies go
    /// there only without a token, because the site would have to allow them, too.
    /// </summary>
    [SupportedOSPlatform("browser")]
    private static Task<int?> AskAsync(Uri address, string? token) => BrowserFetch.GetStatusAsync(
        new Uri($"{address.AbsoluteUri}{(address.Query.Length == 0 ? '?' : '&')}{RequestedWith}={Script}"),
        ("redirect", "manual"),
        ("credentials", token is null ? "include" : "same-origin"));

    private static void Configure(ClientWebSocketOptions webSocket, StreamTransportOptions options)
    {
        try
        {
            options.ConfigureWebSocket?.Invoke(webSocket);
        }
        catch (Exception exception)
        {
            // Users' code may throw anything. Report it as any other failure of this attempt, and go on dialling.
            throw new IOException(
                $"{nameof(StreamTransportOptions.ConfigureWebSocket)} threw {exception.GetType().Name}: {exception.Message}", exception);
        }
    }
}

/// <summary>A server has answered the request for a WebSocket with 401 or 403.</summary>
internal sealed class ConnectionRefusedException(int status, bool isForeign) : IOException(
    status == 401 ? "the server wants a sign-in (status 401)"
    : isForeign ? "the server refuses this origin, which differs from the header Host that it got. A proxy may change that (status 403)"
    : "the server refuses this peer (status 403)")
{
    public ConnectionRefusal Refusal => status == 401 ? ConnectionRefusal.Unauthenticated : ConnectionRefusal.Forbidden;
}
