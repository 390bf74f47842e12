using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Nats;

/// <summary>
/// Lets each warning and each error of the NATS client through once. The client repeats them for each frame; repetitions are lowered to
/// debug level.
/// </summary>
internal sealed class RareLog(ILoggerFactory inner) : ILoggerFactory
{
    // As many as the client has places that log.
    private readonly ConcurrentDictionary<(string Category, string Template), bool> _told = [];

    public ILogger CreateLogger(string categoryName) => new Logger(this, categoryName, inner.CreateLogger(categoryName));

    public void AddProvider(ILoggerProvider provider) => inner.AddProvider(provider);

    // The inner factory is the caller's.
    public void Dispose()
    {
    }

    private bool IsNews<TState>(string category, TState state)
    {
        var template = state is IReadOnlyList<KeyValuePair<string, object?>> and [.., { Key: "{OriginalFormat}", Value: string text }]
            ? text
            : "";
        return _told.TryAdd((category, template), true);
    }

    private sealed class Logger(RareLog owner, string category, ILogger inner) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            var level = logLevel >= LogLevel.Warning && !owner.IsNews(category, state) ? LogLevel.Debug : logLevel;
            inner.Log(level, eventId, state, exception, formatter);
        }
    }
}
