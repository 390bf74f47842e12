using System.Text;
using System.Text.Json;
using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector;

/// <summary>
/// Answers the requests of a web server that shows the inspector: the files of the page, and its questions about the stores. Hosts only
/// pass requests on. It answers this machine only, and no pages of other sites.
/// </summary>
internal sealed class InspectorSite : IDisposable
{
    /// <summary>The most bytes of a question. The page asks short ones, and even the largest action fits.</summary>
    public const int MaxQuestionBytes = 1024 * 1024;

    private readonly Func<IReadOnlyList<IGossipStore>> _findStores;
    private readonly Dictionary<IGossipStore, StoreInspector> _inspectors = [];
    private readonly Lock _gate = new();

    /// <param name="findStores">Lists the stores to show.</param>
    public InspectorSite(Func<IReadOnlyList<IGossipStore>> findStores)
    {
        ArgumentNullException.ThrowIfNull(findStores);
        _findStores = findStores;
    }

    /// <summary>
    /// Begins to note which updates arrive late at the stores that are open now. Otherwise that begins with the page's first question.
    /// </summary>
    public void Watch() => FindInspectors();

    /// <summary>The files of the page by their names, for hosts without a web server.</summary>
    public static IReadOnlyDictionary<string, string> ReadFiles() =>
        PageFiles.Names.ToDictionary(static name => name, static name => Encoding.UTF8.GetString(PageFiles.Find(name)!.Body.Span));

    /// <summary>Answers a request.</summary>
    /// <param name="request">The request.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async ValueTask<InspectorResponse> AnswerAsync(InspectorRequest request, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (RequestGate.FindRefusal(request) is { } refusal) return InspectorResponse.Text(403, refusal);
        if (request.Path == "ask")
        {
            return request.Method == "POST"
                ? new InspectorResponse(200, "application/json", await AskAsync(request.Body, cancellationToken).ConfigureAwait(false))
                : InspectorResponse.Text(405, "Questions are asked with POST.");
        }

        if (request.Method is not ("GET" or "HEAD")) return InspectorResponse.Text(405, "Files are read with GET.");
        return PageFiles.Find(request.Path.Length == 0 ? PageFiles.Start : request.Path)
            ?? InspectorResponse.Text(404, "There is no such file.");
    }

    /// <summary>Answers one question of the page.</summary>
    /// <param name="question">The question, as JSON.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>The answer, as JSON. If the question cannot be answered, its member <c>error</c> says why.</returns>
    public async ValueTask<ReadOnlyMemory<byte>> AskAsync(ReadOnlyMemory<byte> question, CancellationToken cancellationToken = default)
    {
        try
        {
            return await WriteAsync(async json =>
            {
                using var document = JsonDocument.Parse(question);
                var inspectors = FindInspectors();
                if (document.RootElement.FindString("ask") == "stores")
                {
                    json.WriteStartArray("stores");
                    foreach (var inspector in inspectors) json.WriteStringValue(inspector.Name);
                    json.WriteEndArray();
                    return;
                }

                if (inspectors.Count == 0) throw new InvalidOperationException("No store is open yet.");
                var chosen = inspectors[document.RootElement.GetNumber("store", 0, inspectors.Count - 1)];
                await chosen.AnswerAsync(document.RootElement, json, cancellationToken).ConfigureAwait(false);
            }).ConfigureAwait(false);
        }
        catch (Exception exception) when (exception is not (OperationCanceledException or OutOfMemoryException))
        {
            return await WriteAsync(json =>
            {
                json.WriteString("error", exception.Message);
                return ValueTask.CompletedTask;
            }).ConfigureAwait(false);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            foreach (var inspector in _inspectors.Values) inspector.Dispose();
            _inspectors.Clear();
        }
    }

    private static async ValueTask<ReadOnlyMemory<byte>> WriteAsync(Func<Utf8JsonWriter, ValueTask> write)
    {
        var buffer = new MemoryStream();
        var json = new Utf8JsonWriter(buffer);
        await using (json.ConfigureAwait(false))
        {
            json.WriteStartObject();
            await write(json).ConfigureAwait(false);
            json.WriteEndObject();
        }

        return buffer.ToArray();
    }

    private List<StoreInspector> FindInspectors()
    {
        lock (_gate)
        {
            var found = new List<StoreInspector>();
            foreach (var store in _findStores().Distinct().OfType<IInspectableStore>())
            {
                if (!_inspectors.TryGetValue(store, out var inspector))
                    _inspectors.Add(store, inspector = new StoreInspector(store, TimeProvider.System));
                found.Add(inspector);
            }

            // Rooms come and go.
            foreach (var (store, closed) in _inspectors.ExceptBy(found, static known => known.Value).ToList())
            {
                closed.Dispose();
                _inspectors.Remove(store);
            }

            return found;
        }
    }
}

/// <summary>A request to the inspector.</summary>
/// <param name="Method">The method, such as <c>GET</c>.</param>
/// <param name="Path">The path below the inspector's own; empty for the page.</param>
/// <param name="IsLocal">Whether it comes from this machine.</param>
/// <param name="FindHeader">Returns a header by its name; <see langword="null"/> if the request has none of that name.</param>
/// <param name="Body">The body.</param>
internal sealed record InspectorRequest(
    string Method, string Path, bool IsLocal, Func<string, string?> FindHeader, ReadOnlyMemory<byte> Body);

/// <summary>The inspector's answer to a request.</summary>
/// <param name="Status">The status code.</param>
/// <param name="ContentType">The type of the body.</param>
/// <param name="Body">The body.</param>
internal sealed record InspectorResponse(int Status, string ContentType, ReadOnlyMemory<byte> Body)
{
    /// <summary>The headers of every answer. The page runs only its own scripts, and no other site can show or read it.</summary>
    public static IReadOnlyDictionary<string, string> Headers { get; } = new Dictionary<string, string>
    {
        ["Content-Security-Policy"] =
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; "
            + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
        ["Cross-Origin-Resource-Policy"] = "same-origin",
        ["Referrer-Policy"] = "no-referrer",
        ["X-Content-Type-Options"] = "nosniff",
        ["Cache-Control"] = "no-store",
    };

    internal static InspectorResponse Text(int status, string text) =>
        new(status, "text/plain; charset=utf-8", Encoding.UTF8.GetBytes(text));
}
