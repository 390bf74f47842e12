using System.Net;
using System.Net.Sockets;

namespace Scuttlegen.Inspector;

/// <summary>Shows the inspector on this machine. Dispose of it to stop.</summary>
public sealed class InspectorServer : IAsyncDisposable
{
    private readonly HttpListener _listener;
    private readonly InspectorSite _site;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _loop;

    private InspectorServer(HttpListener listener, Uri address, InspectorSite site)
    {
        (_listener, Address, _site) = (listener, address, site);
        _loop = CleanContext.RunAsync(RunAsync);
    }

    /// <summary>The address to open in a browser.</summary>
    public Uri Address { get; }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        _listener.Close();
        await _loop.ConfigureAwait(false);
        _site.Dispose();
        _stopping.Dispose();
    }

    /// <summary>Takes the first free port, from <paramref name="port"/> on.</summary>
    internal static InspectorServer Start(int port, InspectorSite site)
    {
        const int Attempts = 20;
        for (var attempt = 1; ; attempt++, port++)
        {
            var listener = new HttpListener { IgnoreWriteExceptions = true };
            var address = $"http://localhost:{port}/";
            listener.Prefixes.Add(address);
            try
            {
                listener.Start();
                return new InspectorServer(listener, new Uri(address), site);
            }
            catch (Exception exception)
                when (exception is HttpListenerException or SocketException or ArgumentNullException && attempt < Attempts)
            {
                // Somebody else uses this port, for example another peer on this machine. Or an open page has connected while the listener
                // was being created: outside of Windows, .NET then throws an ArgumentNullException, and does not free the port.
                ((IDisposable)listener).Dispose();
            }
        }
    }

    private async Task RunAsync()
    {
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                _ = AnswerAsync(await _listener.GetContextAsync().ConfigureAwait(false));
            }
            catch (Exception exception) when (exception is HttpListenerException or ObjectDisposedException or InvalidOperationException)
            {
                return;
            }
        }
    }

    private async Task AnswerAsync(HttpListenerContext context)
    {
        try
        {
            using var response = context.Response;
            var request = await ReadAsync(context.Request).ConfigureAwait(false);
            var answer = await _site.AnswerAsync(request, _stopping.Token).ConfigureAwait(false);
            response.StatusCode = answer.Status;
            response.ContentType = answer.ContentType;
            response.ContentLength64 = answer.Body.Length;
            foreach (var (name, value) in InspectorResponse.Headers) response.Headers[name] = value;
            if (request.Method != "HEAD") await response.OutputStream.WriteAsync(answer.Body, _stopping.Token).ConfigureAwait(false);
        }
        catch (Exception exception) when (
            exception is IOException or HttpListenerException or ObjectDisposedException or OperationCanceledException)
        {
            // The browser has gone away, or the server stops.
        }
    }

    private async ValueTask<InspectorRequest> ReadAsync(HttpListenerRequest request)
    {
        var body = new MemoryStream();
        var buffer = new byte[16 * 1024];
        for (int read; (read = await request.InputStream.ReadAsync(buffer, _stopping.Token).ConfigureAwait(false)) > 0;)
        {
            if (body.Length + read > InspectorSite.MaxQuestionBytes) throw new IOException("The question is too long.");
            body.Write(buffer, 0, read);
        }

        return new InspectorRequest(
            request.HttpMethod, request.Url!.AbsolutePath.TrimStart('/'), request.IsLocal, name => request.Headers[name], body.ToArray());
    }
}
