using Microsoft.Extensions.Logging;

namespace Scuttlegen.Nats;

/// <summary>
/// The NATS client's log. Only here does the client say why an attempt to connect failed, so the reasons are remembered. The entries are
/// lowered to debug level, because the transport reports an outage once, not at each attempt.
/// </summary>
/// <param name="inner">The application's log.</param>
/// <param name="closed">Cancelled when the session has ended. The client then fails to write its last commands, which is no problem.</param>
internal sealed class ClientLog(ILoggerFactory inner, CancellationToken closed) : ILoggerFactory
{
    private const string ConnectionCategory = "NATS.Client.Core.NatsConnection";

    private readonly Lock _gate = new();
    private readonly List<Exception> _failures = [];
    private long _serverErrors;

    /// <summary>How many errors the client has read from the server. It logs each at once, but raises its event later.</summary>
    public long ServerErrors => Interlocked.Read(ref _serverErrors);

    /// <summary>What the client logged as failed since the connection was created, oldest first.</summary>
    public IReadOnlyList<Exception> Failures
    {
        get
        {
            lock (_gate) return [.. _failures];
        }
    }

    private bool IsClosed => closed.IsCancellationRequested;

    public ILogger CreateLogger(string categoryName)
    {
        var logger = inner.CreateLogger(categoryName);
        return categoryName == ConnectionCategory ? new ConnectionLogger(this, logger) : new ErrorCounter(this, logger);
    }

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

    private sealed class ErrorCounter(ClientLog owner, ILogger inner) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning || inner.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (logLevel >= LogLevel.Warning && formatter(state, exception).StartsWith("Server error", StringComparison.Ordinal))
                Interlocked.Increment(ref owner._serverErrors);
            inner.Log(owner.IsClosed && logLevel > LogLevel.Debug ? LogLevel.Debug : logLevel, eventId, state, exception, formatter);
        }
    }

    private sealed class ConnectionLogger(ClientLog owner, ILogger inner) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning || inner.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (exception is not null && logLevel >= LogLevel.Warning) owner.Remember(exception);
            inner.Log(logLevel >= LogLevel.Information ? LogLevel.Debug : logLevel, eventId, state, exception, formatter);
        }
    }
}
