using System.Net.WebSockets;

namespace Scuttlegen.Streams;

/// <summary>Opens the WebSockets of dialled addresses.</summary>
internal static class WebSocketDialler
{
    /// <summary>Opens a WebSocket. If that fails or is cancelled, nothing stays open.</summary>
    public static async Task<Stream> ConnectAsync(Uri address, StreamTransportOptions options, CancellationToken cancellationToken)
    {
        var socket = new ClientWebSocket();
        try
        {
            Configure(socket.Options, options);
            if (OperatingSystem.IsBrowser())
                return await BrowserWebSocketStream.ConnectAsync(socket, address, cancellationToken).ConfigureAwait(false);
            await socket.ConnectAsync(address, cancellationToken).ConfigureAwait(false);
            return socket.ToStream();
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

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
