using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>The log of a program that has configured none. It prints each warning and error once, and never blocks its caller.</summary>
/// <param name="findOutput">Returns the stream to print to.</param>
internal sealed class LastResortLog(Func<TextWriter> findOutput) : ILoggerFactory
{
    private const string Introduction = "Scuttlegen prints each problem once, because no logger is configured. "
        + "To turn this off, set the option LoggerFactory, for example to NullLoggerFactory.Instance.";

    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly PrintedCauses _causes = new();
    private Task _printing = Task.CompletedTask;
    private long? _lastLineAt;

    // Blazor shows its bar for unhandled errors if anything is written to the standard error stream.
    public static LastResortLog Instance { get; } = new(static () => OperatingSystem.IsBrowser() ? Console.Out : Console.Error);

    public ILogger CreateLogger(string categoryName) => new Logger(this, categoryName);

    // Callers treat this factory as the null one that used to be the default.
    public void AddProvider(ILoggerProvider provider)
    {
    }

    public void Dispose()
    {
    }

    /// <summary>Completes when all lines are printed. If nobody reads the stream, it completes a second after the last line.</summary>
    public Task WhenPrintedAsync()
    {
        lock (_gate)
        {
            if (_printing.IsCompleted) return Task.CompletedTask;
            var left = LongestWait - TimeProvider.System.GetElapsedTime(_lastLineAt!.Value);
            return left > TimeSpan.Zero ? WaitAtMostAsync(_printing, left) : Task.CompletedTask;
        }

        static async Task WaitAtMostAsync(Task printing, TimeSpan limit)
        {
            using var timeout = new CancellationTokenSource(limit, TimeProvider.System);
            await printing.WaitAsync(timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private void Add(string category, LogLevel level, int id, string message, Exception? exception)
    {
        lock (_gate)
        {
            if (!_causes.TryAdd(id, message)) return;
            var line = LogLine.Of(category, level, id, message, exception);
            Print(findOutput(), _lastLineAt is null ? Introduction + Environment.NewLine + line : line);
            _lastLineAt = TimeProvider.System.GetTimestamp();
        }
    }

    // A full pipe blocks the writing thread, so that is none of the pool's.
    private void Print(TextWriter output, string text)
    {
        if (OperatingSystem.IsBrowser())
        {
            Write(output, text);
            return;
        }

        _printing = _printing.ContinueWith(
            _ => Write(output, text), CancellationToken.None, TaskContinuationOptions.LongRunning, TaskScheduler.Default);
    }

    private static void Write(TextWriter output, string text)
    {
        try
        {
            output.WriteLine(text);
        }
        catch (Exception failure) when (failure is IOException or InvalidOperationException or UnauthorizedAccessException)
        {
            // The stream is closed, and there is no other place to report that.
        }
    }

    private sealed class Logger(LastResortLog log, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel is >= LogLevel.Warning and < LogLevel.None;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel)) log.Add(category, logLevel, eventId.Id, formatter(state, exception), exception);
        }
    }
}
