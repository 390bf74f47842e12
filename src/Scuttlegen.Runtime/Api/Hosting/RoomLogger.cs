using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>
/// Names the room in each message of a store on a host, whose rooms all log under one category. The name precedes the text, and is also
/// in a scope, for providers that keep a message's template instead.
/// </summary>
internal sealed class RoomLogger(ILogger inner, string room) : ILogger
{
    private static readonly Func<ILogger, string, IDisposable?> BeginRoom = LoggerMessage.DefineScope<string>("Room {Room}");

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => inner.BeginScope(state);

    public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        using var scope = BeginRoom(inner, room);
        inner.Log(logLevel, eventId, state, exception, (values, failure) => $"Room '{room}': {formatter(values, failure)}");
    }
}
