using Microsoft.Extensions.Logging;

namespace Scuttlegen.Nats;

/// <summary>
/// The NATS client's log, which has two facts that its API lacks. One is why an attempt to connect failed. The other is the order of the
/// server's errors: the client logs each before it reads on, while the answer to a later ping can overtake its event. These entries are
/// lowered to debug level, because the transport reports an outage or an error only once.
/// </summary>
/// <param name="inner">The application's log.</param>
/// <param name="onServerError">Called with each error of the server. The client reads nothing meanwhile.</param>
/// <param name="closed">Cancelled when the session has ended. The client then fails to write its last commands, which is no problem.</param>
internal sealed class ClientLog(ILoggerFactory inner, Action<ServerError> onServerError, CancellationToken closed) : ILoggerFactory
{
    private const string ConnectionCategory = "NATS.Client.Core.NatsConnection";

    private readonly Lock _gate = new();
    private readonly List<Exception> _failures = [];
    private volatile bool _hasServerErrors;

    /// <summary>Whether an error of the server has been found in this log.</summary>
    public bool HasServerErrors => _hasServerErrors;

    /// <summary>What the client logged as failed since the connection was created, oldest first.</summary>
    public IReadOnlyList<Exception> Failures
    {
        get
        {
            lock (_gate) return [.. _failures];
        }
    }

    public ILogger CreateLogger(string categoryName) => new Logger(this, categoryName, inner.CreateLogger(categoryName));

    public void AddProvider(ILoggerProvider provider) => inner.AddProvider(provider);

    // The inner factory is the caller's.
    public void Dispose()
    {
    }

    private void Remember(Exception failure)
    {
        lock (_gate)
        {
            // One attempt fails at most once per server.
            if (_failures.Count < 16) _failures.Add(failure);
        }
    }

    /// <returns>The level of the entry in the application's log.</returns>
    private LogLevel Read<TState>(string category, LogLevel level, TState state, Exception? exception)
    {
        if (state is IReadOnlyList<KeyValuePair<string, object?>> and [{ Value: string line }, { Value: "Server error {Error}" }])
        {
            _hasServerErrors = true;
            onServerError(ServerError.Parse(line));
            return LogLevel.Debug;
        }

        if (level <= LogLevel.Debug) return level;
        if (category != ConnectionCategory) return closed.IsCancellationRequested ? LogLevel.Debug : level;
        if (exception is not null && level >= LogLevel.Warning) Remember(exception);
        return LogLevel.Debug;
    }

    private sealed class Logger(ClientLog owner, string category, ILogger inner) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning || inner.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            inner.Log(owner.Read(category, logLevel, state, exception), eventId, state, exception, formatter);
    }
}
