using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Tests;

/// <summary>Runs code as a web request does, with a user in an <see cref="AsyncLocal{T}"/> and a trace. Notes who sees these.</summary>
internal sealed class Requests : ILoggerFactory, ILogger
{
    private readonly AsyncLocal<StringBuilder?> _user = new();
    private readonly ConcurrentDictionary<string, WeakReference> _users = [];
    private readonly ConcurrentQueue<(string Witness, string Seen)> _notes = [];

    public Task<T> RunAsync<T>(string user, Func<Task<T>> work) => Task.Run(async () =>
    {
        _users[user] = new WeakReference(_user.Value = new StringBuilder(user));
        using var trace = new Activity($" in the trace of {user}").Start();
        return await work();
    });

    public Task<T> RunAsync<T>(string user, Func<T> work) => RunAsync(user, () => Task.FromResult(work()));

    public Task Note(string witness)
    {
        _notes.Enqueue((witness, $"{_user.Value}{Activity.Current?.OperationName}"));
        return Task.CompletedTask;
    }

    /// <summary>Forgets what was seen so far.</summary>
    public void Clear() => _notes.Clear();

    /// <summary>Waits until each witness was called. Lists what they have seen, unless that is nothing.</summary>
    public async Task<string[]> SeenByAsync(params string[] witnesses)
    {
        await Eventually.Holds(() => !Missing().Any(), () => $"Not called: {string.Join(", ", Missing())}");
        var seen = _notes.Where(note => note.Seen.Length > 0 && witnesses.Contains(note.Witness));
        return [.. seen.Select(static note => $"{note.Witness}: {note.Seen}").Distinct().Order(StringComparer.Ordinal)];

        IEnumerable<string> Missing() => witnesses.Except(_notes.Select(static note => note.Witness));
    }

    public Task WhenCollectedAsync(string user) => Eventually.Holds(
        () =>
        {
            GC.Collect();
            return !_users[user].IsAlive;
        },
        () => $"Something holds the request of {user}.");

    public ILogger CreateLogger(string categoryName) => this;

    public void AddProvider(ILoggerProvider provider)
    {
    }

    public void Dispose()
    {
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
        Note("logger");
}
