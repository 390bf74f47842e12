using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using Scuttlegen;

namespace ReleaseProgram;

/// <summary>What a log holds, and what its store logs while it is open, in lines of text.</summary>
public sealed class StoreReport : ILoggerFactory, ILogger
{
    private static readonly JsonSerializerOptions Json = new(Sample.WholeJson) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
    private readonly ConcurrentQueue<string> _messages = [];

    /// <param name="open">Opens the store, which logs here.</param>
    /// <param name="show">The state in a form that people read.</param>
    public static async Task<IReadOnlyList<string>> DescribeAsync<TStore, TState>(
        Func<StoreReport, ValueTask<TStore>> open, Func<TState, object> show)
        where TStore : Store<TState>
    {
        using var report = new StoreReport();
        IReadOnlyList<string> held;
        IReadOnlyList<string> kinds;
        await using (var store = await open(report))
        {
            held = Describe(store, show);
            kinds = [.. store.History.Select(static update => update.Kind ?? "board.sketched").Distinct().Order(StringComparer.Ordinal)];
        }

        // Once closed, the store has logged everything. Later versions may word it otherwise and log more, but must tell of the same kinds.
        return
        [
            .. held,
            .. report._messages.Select(static message => "# logged: " + message),
            .. kinds.Where(report.TellsOf).Select(static kind => "told of " + kind),
        ];
    }

    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<T>(T state)
        where T : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<T>(LogLevel logLevel, EventId eventId, T state, Exception? exception, Func<T, Exception?, string> formatter) =>
        _messages.Enqueue($"{logLevel}: {formatter(state, exception).ReplaceLineEndings(" ")}");

    public void Dispose()
    {
    }

    private bool TellsOf(string kind) => _messages.Any(message => message.Contains(kind, StringComparison.Ordinal));

    private static IReadOnlyList<string> Describe<TState>(Store<TState> store, Func<TState, object> show) =>
    [
        $"store {store.StoreId}",
        $"peer {store.Source.Peer}",
        string.Create(CultureInfo.InvariantCulture, $"sources {store.History.Select(static update => update.Source).Distinct().Count()}"),
        string.Create(CultureInfo.InvariantCulture, $"updates {store.History.Count}"),
        $"hash {store.ComputeStateHash()}",
        $"state {JsonSerializer.Serialize(show(store.State), Json)}",
        .. store.History.Select(Describe),
    ];

    private static string Describe(Update update)
    {
        // Actions of the library may gain members.
        var action = update.Action switch
        {
            null => "nothing",
            var own when own.GetType().Assembly == typeof(StoreReport).Assembly => JsonSerializer.Serialize(own, own.GetType(), Json),
            var other => other.GetType().Name,
        };
        return string.Create(
            CultureInfo.InvariantCulture,
            $"update {update.Stamp} {update.Sequence} {update.Timestamp.ToUnixTimeMilliseconds()} {update.Kind ?? "unreadable"} {action}");
    }
}
