using System.Buffers;
using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.WebSockets;
using System.Text;
using Scuttlegen.Attachments;
using static Scuttlegen.Attachments.AttachmentUnavailableReason;

namespace Scuttlegen.Rooms;

/// <summary>Uploads and fetches the pieces of files at a host, over HTTP. <c>docs/protocol/attachments.md</c> has the requests.</summary>
internal sealed class AttachmentClient : IDisposable
{
    // Twice the longest list of missing pieces.
    private const int MaxTextBytes = 16 * 1024;

    // Three pieces at a time still pass a line of 100 kbit/s.
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromMinutes(5);

    private static readonly Lazy<HttpClient> OfAllStores = new(static () => CreateClient(configure: null));

    private readonly Uri _address;
    private readonly Func<CancellationToken, Task<string?>>? _accessToken;
    private readonly TimeProvider _time;
    private readonly Lazy<HttpClient> _http;

    /// <param name="address">The address of the host's WebSocket.</param>
    /// <param name="accessToken">Gets a bearer token.</param>
    /// <param name="configure">Configures that WebSocket. Requests use its headers, cookies, credentials, proxy and certificates.</param>
    /// <param name="time">Measures timeouts.</param>
    public AttachmentClient(
        Uri address, Func<CancellationToken, Task<string?>>? accessToken, Action<ClientWebSocketOptions>? configure, TimeProvider time)
    {
        (_address, _accessToken, _time) = (address, accessToken, time);
        _http = configure is null ? OfAllStores : new(() => CreateClient(configure), LazyThreadSafetyMode.PublicationOnly);
    }

    /// <summary>Returns the ticket of the device's connection, if it is connected. Without it, requests have no ticket.</summary>
    public Func<string?>? GetTicket { get; init; }

    /// <summary>The application's client, which takes the place of this one's own.</summary>
    public HttpClient? Http { get; init; }

    /// <param name="name">The room's name; <see langword="null"/> if the address has it.</param>
    public IAttachmentServer ForRoom(string? name) => new Room(this, name is null ? "files" : $"{name}/files");

    public void Dispose()
    {
        if (_http != OfAllStores && _http.IsValueCreated) _http.Value.Dispose();
    }

    private static HttpClient CreateClient(Action<ClientWebSocketOptions>? configure)
    {
#pragma warning disable CA2000 // The client owns its handler.
        var client = OperatingSystem.IsBrowser() ? new HttpClient() : new HttpClient(new SocketOptionsHandler(configure));
#pragma warning restore CA2000
        client.Timeout = Timeout.InfiniteTimeSpan;
        return client;
    }

    // A WebSocket does so by itself. The host has to allow it (CORS), so only requests that need a cookie ask for it.
    private static void SendCookiesToOtherOrigin(HttpRequestMessage request) => request.Options.Set(
        new HttpRequestOptionsKey<IDictionary<string, object>>("WebAssemblyFetchOptions"),
        new Dictionary<string, object> { ["credentials"] = "include" });

    private static AttachmentUnavailableException Failure(HttpMethod method, HttpStatusCode status, string text) => (int)status switch
    {
        404 when method == HttpMethod.Get => new(NotArrived, "The file has not arrived at the host yet."),
        410 => new(Deleted, "The host has deleted the file."),
        422 => new(Damaged, "The host has found a piece of the file damaged."),
        401 or (>= 300 and < 400) => new(Refused, "The host wants a sign-in."),
        408 or 409 or 429 or >= 500 => new(Offline, $"The host cannot handle the file now (status {(int)status})."),
        _ => new(Refused, $"The host refuses the file (status {(int)status}). {text[..Math.Min(text.Length, 300)]}".TrimEnd()),
    };

    private static AttachmentUnavailableException NoHost() => new(Offline, "The answer is not that of a host for attachments.");

    /// <summary>Reads an answer. The client's own buffering would leave a copy of each piece as garbage.</summary>
    /// <returns>Its length; one more than <paramref name="buffer"/> has if it does not fit.</returns>
    private static async Task<int> ReadAsync(HttpContent content, Memory<byte> buffer, CancellationToken cancellationToken)
    {
        var body = await content.ReadAsStreamAsync(cancellationToken).ConfigureAwait(false);
        var length = await body.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken).ConfigureAwait(false);
        return length + await body.ReadAsync(new byte[1], cancellationToken).ConfigureAwait(false);
    }

    private static async Task<string> ReadTextAsync(HttpContent content, CancellationToken cancellationToken)
    {
        using var rented = MemoryPool<byte>.Shared.Rent(MaxTextBytes);
        var length = await ReadAsync(content, rented.Memory[..MaxTextBytes], cancellationToken).ConfigureAwait(false);
        return Encoding.UTF8.GetString(rented.Memory.Span[..Math.Min(length, MaxTextBytes)]);
    }

    private async Task<T> SendAsync<T>(
        HttpMethod method,
        string path,
        HttpContent? content,
        Func<HttpContent, CancellationToken, Task<T>> read,
        CancellationToken cancellationToken)
    {
        var ticket = GetTicket?.Invoke();
        if (GetTicket is not null && ticket is null) throw new AttachmentUnavailableException(Offline, "The host is not connected.");
        var address = $"http{_address.GetLeftPart(UriPartial.Path)["ws".Length..].TrimEnd('/')}/{path}{_address.Query}";
        using var request = new HttpRequestMessage(method, address) { Content = content };
        request.Headers.Add("X-Requested-With", "XMLHttpRequest");
        if (ticket is not null) request.Headers.Add(RoomMessage.TicketHeader, ticket);
        using var timeout = new CancellationTokenSource(RequestTimeout, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        AttachmentUnavailableException refusal;
        try
        {
            if (_accessToken is not null && await _accessToken(either.Token).ConfigureAwait(false) is { Length: > 0 } token)
                request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
            else if (ticket is not null && OperatingSystem.IsBrowser())
                SendCookiesToOtherOrigin(request);
            using var response = await (Http ?? _http.Value).SendAsync(request, HttpCompletionOption.ResponseHeadersRead, either.Token)
                .ConfigureAwait(false);

            // HTML comes from a captive portal, a page for signing in, or the fallback of an application. The piece is not damaged.
            if (!response.IsSuccessStatusCode)
                refusal = Failure(method, response.StatusCode, await ReadTextAsync(response.Content, either.Token).ConfigureAwait(false));
            else if (response.Content.Headers.ContentType?.MediaType == "text/html") refusal = NoHost();
            else return await read(response.Content, either.Token).ConfigureAwait(false);
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            // The function for the token is the application's code, and may throw anything.
            throw new AttachmentUnavailableException(Offline, $"The host was not reached: {failure.Message}", failure);
        }

        throw refusal;
    }

    private sealed class Room(AttachmentClient client, string path) : IAttachmentServer
    {
        private const string Missing = "missing";

        // A captive portal may answer anything with 200. So an empty answer does not mean that the file is complete.
        public async Task<IReadOnlyList<int>> ReserveAsync(Attachment file, CancellationToken cancellationToken)
        {
            var answer = await client.SendAsync(HttpMethod.Post, $"{path}/{file}", content: null, ReadTextAsync, cancellationToken)
                .ConfigureAwait(false);
            var words = answer.Split(' ');
            var pieces = words[1..].Select(static word => int.TryParse(word, CultureInfo.InvariantCulture, out var piece) ? piece : -1)
                .ToList();
            return words[0] == Missing && !pieces.Contains(-1) ? pieces : throw NoHost();
        }

        public async Task WritePieceAsync(Attachment file, int piece, ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
        {
            using var content = new ReadOnlyMemoryContent(bytes);
            await client.SendAsync(HttpMethod.Put, PathOf(file, piece), content, ReadTextAsync, cancellationToken).ConfigureAwait(false);
        }

        public async Task<bool> TryReadPieceAsync(
            Attachment file, int piece, Memory<byte> destination, CancellationToken cancellationToken)
        {
            return await client.SendAsync(HttpMethod.Get, PathOf(file, piece), content: null, FillAsync, cancellationToken)
                .ConfigureAwait(false) == destination.Length;

            Task<int> FillAsync(HttpContent answer, CancellationToken token) => ReadAsync(answer, destination, token);
        }

        private string PathOf(Attachment file, int piece) => FormattableString.Invariant($"{path}/{file}/{piece}");
    }
}
