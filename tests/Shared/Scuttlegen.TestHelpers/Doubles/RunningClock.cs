using System.Collections.Concurrent;

namespace Scuttlegen.Tests;

/// <summary>
/// The system's clock, set wrong or sped up. Its timers fire by themselves, which peers on real threads and sockets need. If a test can
/// advance all time itself, use <c>FakeTimeProvider</c>.
/// </summary>
internal sealed class RunningClock : TimeProvider
{
    private readonly ConcurrentQueue<(TimeSpan DueTime, Action Fire)> _timers = new();
    private readonly long _start = System.GetTimestamp();
    private long _jumped;
    private long _reads;

    /// <summary>A date that stands still, in place of the system's.</summary>
    public DateTimeOffset? Date { get; set; }

    /// <summary>Moves the date, but neither timestamps nor timers.</summary>
    public double DaysAhead { get; set; }

    /// <summary>How many seconds the timestamps measure in a real one.</summary>
    public double Speed { get; init; } = 1;

    /// <summary>How many times sooner the timers fire. By default, they agree with the timestamps.</summary>
    public double? TimerSpeed { get; init; }

    /// <summary>Called on each thread that reads a timestamp.</summary>
    public Action? OnRead { get; init; }

    /// <summary>How many timestamps were read.</summary>
    public long Reads => Interlocked.Read(ref _reads);

    /// <summary>Moves the timestamps, but neither the date nor timers.</summary>
    public void Jump(TimeSpan time) => Interlocked.Add(ref _jumped, (long)(time.TotalSeconds * TimestampFrequency));

    /// <summary>Calls back all timers that were created with this due time. There must be one.</summary>
    public void FireTimers(TimeSpan dueTime)
    {
        var timers = _timers.Where(timer => timer.DueTime == dueTime).ToList();
        Assert.NotEmpty(timers);
        foreach (var timer in timers) timer.Fire();
    }

    public override DateTimeOffset GetUtcNow() => (Date ?? System.GetUtcNow()).AddDays(DaysAhead);

    public override long GetTimestamp()
    {
        Interlocked.Increment(ref _reads);
        OnRead?.Invoke();
        return _start + (long)((System.GetTimestamp() - _start) * Speed) + Interlocked.Read(ref _jumped);
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        _timers.Enqueue((dueTime, () => callback(state)));
        return new Timer(System.CreateTimer(callback, state, Scale(dueTime), Scale(period)), this);
    }

    private TimeSpan Scale(TimeSpan time) => time > TimeSpan.Zero ? time / (TimerSpeed ?? Speed) : time;

    private sealed class Timer(ITimer inner, RunningClock clock) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) => inner.Change(clock.Scale(dueTime), clock.Scale(period));

        public void Dispose() => inner.Dispose();

        public ValueTask DisposeAsync() => inner.DisposeAsync();
    }
}
