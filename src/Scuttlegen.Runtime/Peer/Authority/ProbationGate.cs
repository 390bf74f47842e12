using System.Runtime.CompilerServices;

namespace Scuttlegen.Sync;

/// <summary>
/// Lets a suspected update be judged while no other room on probation judges any. A crash leaves a note in each room that was judging, so
/// only a second crash behind this gate shows the cause.
/// </summary>
internal sealed class ProbationGate(TimeProvider time)
{
    // A reducer that never returns must not stop the other rooms.
    private static readonly TimeSpan LongestStay = TimeSpan.FromSeconds(10);

    // The stores of a process share a clock. A simulated process has its own.
    private static readonly ConditionalWeakTable<TimeProvider, ProbationGate> Gates = [];

    private readonly Lock _lock = new();
    private readonly HashSet<Stay> _stays = [];

    public static ProbationGate Of(TimeProvider time) => Gates.GetValue(time, static time => new ProbationGate(time));

    /// <summary>Waits for the earlier callers that have to be alone, or for all if this one has to. Dispose the result to leave.</summary>
    public async Task<IDisposable> EnterAsync(bool isAlone)
    {
        var stay = new Stay(this, isAlone);
        Task earlier;
        lock (_lock)
        {
            earlier = Task.WhenAll([.. _stays.Where(other => isAlone || other.IsAlone).Select(static other => other.Ended)]);
            _stays.Add(stay);
        }

        await earlier.ConfigureAwait(false);
        stay.Timer = time.CreateTimer(_ => stay.Dispose(), null, LongestStay, Timeout.InfiniteTimeSpan);
        return stay;
    }

    private sealed class Stay(ProbationGate gate, bool isAlone) : IDisposable
    {
        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool IsAlone => isAlone;

        public Task Ended => _ended.Task;

        public ITimer? Timer { get; set; }

        public void Dispose()
        {
            lock (gate._lock) gate._stays.Remove(this);
            Timer?.Dispose();
            _ended.TrySetResult();
        }
    }
}
