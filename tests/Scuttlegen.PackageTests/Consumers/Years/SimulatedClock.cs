using System.Collections.Concurrent;

namespace Shopping;

/// <summary>Lets a test move the date of the template's service, and fire its slow timers. All other timers run in real time.</summary>
internal sealed class SimulatedClock(int day) : TimeProvider
{
    private readonly ConcurrentQueue<Action> _slowTimers = new();
    private volatile int _day = day;

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddDays(_day);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (period >= TimeSpan.FromMinutes(10)) _slowTimers.Enqueue(() => callback(state));
        return base.CreateTimer(callback, state, dueTime, period);
    }

    public void Map(WebApplication app)
    {
        app.MapPut("/day/{number}", void (int number) => _day = number);
        app.MapPut("/timers", void () => _slowTimers.ToList().ForEach(fire => fire()));
        app.MapGet("/flush", async Task<string> (ShoppingStore store) =>
        {
            await store.FlushAsync();
            return "flushed";
        });
    }
}
