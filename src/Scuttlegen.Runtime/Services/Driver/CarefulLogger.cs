using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>
/// A logger that ignores exceptions of the logging provider. The store must not stop because a message cannot be logged, for example
/// because the disk is full.
/// </summary>
internal sealed class CarefulLogger(ILogger inner) : ILogger
{
    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => inner.BeginScope(state);

    public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        try
        {
            inner.Log(logLevel, eventId, state, exception, formatter);
        }
        catch (Exception)
        {
            // Ignore the failure: there is no other place to report it.
        }
    }
}
