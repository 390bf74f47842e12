using System.Threading.Channels;

namespace Scuttlegen.Rooms;

/// <summary>One timer for the jobs of thousands of rooms. At each tick it asks them all, and wakes only those that have work.</summary>
internal sealed class SharedTimer(TimeSpan interval, TimeProvider time)
{
    private readonly List<Subscription> _all = [];
    private ITimer? _timer;

    /// <summary>Adds a job until the result is disposed. Its first tick comes within one interval.</summary>
    public Subscription Add(Func<bool> hasWork)
    {
        lock (_all)
        {
            using (CleanContext.ForNewWork()) _timer ??= time.CreateTimer(_ => Tick(), null, interval, interval);
            _all.Add(new Subscription(this, hasWork));
            return _all[^1];
        }
    }

    private void Remove(Subscription subscription)
    {
        lock (_all)
        {
            if (!_all.Remove(subscription) || _all.Count > 0) return;
            _timer!.Dispose();
            _timer = null;
        }
    }

    private void Tick()
    {
        Subscription[] all;
        lock (_all) all = [.. _all];
        foreach (var each in all) each.Tick();
    }

    internal sealed class Subscription(SharedTimer timer, Func<bool> hasWork) : IDisposable
    {
        // A tick during a run is kept, as by a PeriodicTimer. The run never begins on the timer's thread.
        private readonly Channel<bool> _ticks = Channel.CreateBounded<bool>(1);

        public ValueTask<bool> WaitAsync(CancellationToken stop) => _ticks.Reader.ReadAsync(stop);

        public void Tick()
        {
            if (hasWork()) _ticks.Writer.TryWrite(true);
        }

        public void Dispose() => timer.Remove(this);
    }
}
