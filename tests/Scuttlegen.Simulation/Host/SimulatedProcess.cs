using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Logging;
using Scuttlegen.Tests;

namespace Scuttlegen.Simulation.Host;

/// <summary>
/// One run of a program: its clock and its log. All that it does to the world first waits for this clock. A killed process gets no more
/// timers, so it stops wherever it is.
/// </summary>
internal sealed class SimulatedProcess(World world, string name) : TimeProvider, ILoggerFactory, ILogger
{
    /// <summary>Timers fire only at multiples of this time.</summary>
    public static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(100);

    private static readonly DateTimeOffset Epoch = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly TaskCompletionSource _killed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public World World => world;

    public Task Killed => _killed.Task;

    /// <summary>Whether its timers are held back, as if it had got SIGSTOP.</summary>
    public bool IsFrozen { get; set; }

    /// <summary>How wrong its date is.</summary>
    public int DaysAhead { get; set; }

    /// <summary>Whether its disk and its services take no time.</summary>
    public bool WorksAtOnce { get; init; }

    /// <summary>Called before and after each write. It may kill or freeze the process.</summary>
    public Action? Working { get; set; }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public static PeerId KeyOf(string name) => new(SHA256.HashData(Encoding.UTF8.GetBytes(name)));

    public void Kill() => _killed.TrySetResult();

    public Task WaitAsync(double seconds, CancellationToken cancellationToken = default) =>
        Task.Delay(TimeSpan.FromSeconds(seconds), this, cancellationToken);

    /// <summary>The time that a disk or a service takes.</summary>
    public Task WorkAsync()
    {
        Working?.Invoke();
        return Killed.IsCompleted || IsFrozen || (!WorksAtOnce && world.Chance(0.5)) ? WaitAsync(0.1) : Task.CompletedTask;
    }

    public StoreOptions Configure(StoreOptions options) => options.UseSigner(_ => new TestSigner(KeyOf(name))) with
    {
        NeedsNoOwner = true,
        NeedsNoStorage = true,
        TimeProvider = this,
        LoggerFactory = this,
        Random = new Random(world.Random.Next()),
    };

    public override DateTimeOffset GetUtcNow() => Epoch + world.Now + TimeSpan.FromDays(world.SkippedDays + DaysAhead);

    public override long GetTimestamp() => world.Now.Ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Timer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    public ILogger CreateLogger(string categoryName) => this;

    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => world.IsTraced && logLevel >= LogLevel.Warning && !Killed.IsCompleted;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        if (IsEnabled(logLevel)) world.Trace($"    {name}: {formatter(state, exception)} {exception?.Message}");
    }

    public void Dispose() => Kill();

    private sealed class Timer(SimulatedProcess process, Action callback) : ITimer
    {
        private int _changes;
        private bool _isDisposed;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            var change = ++_changes;
            if (dueTime == Timeout.InfiniteTimeSpan || _isDisposed) return !_isDisposed;
            process.World.Schedule(Tick * Math.Max(1, Math.Ceiling(dueTime / Tick)), () =>
            {
                if (change != _changes || _isDisposed || process.Killed.IsCompleted) return;
                if (process.IsFrozen || period > TimeSpan.Zero) Change(process.IsFrozen ? Tick : period, period);
                if (!process.IsFrozen) callback();
            });
            return true;
        }

        public void Dispose() => _isDisposed = true;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
