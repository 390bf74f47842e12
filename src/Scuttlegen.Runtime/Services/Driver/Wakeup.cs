using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace Scuttlegen;

/// <summary>
/// Wakes a loop that waits for work. If <see cref="Set"/> is called several times before the loop waits again, the loop wakes only once.
/// </summary>
internal sealed class Wakeup
{
    // Unlike a semaphore, a channel allocates nothing for a wait.
    private readonly Channel<bool> _signal = Channel.CreateBounded<bool>(1);
    private int _isSet;

    public void Set()
    {
        // The caller has just written data for the loop. The barrier makes that data visible to the loop before this thread reads the flag.
        // Otherwise the loop could clear the flag, miss the data and sleep, while this thread still finds the flag set and does not wake
        // the loop.
        Interlocked.MemoryBarrier();
        SetWhileLocked();
    }

    /// <summary>
    /// Does the same as <see cref="Set"/>, but faster. The caller must hold a lock that the loop takes after it wakes and before it reads
    /// the caller's data. The lock then does the work of the barrier.
    /// </summary>
    public void SetWhileLocked()
    {
        // When many actions are dispatched in a row, the flag is nearly always set already. Reading it first is then cheaper than an
        // exchange, which would take the cache line from the other processors.
        if (Volatile.Read(ref _isSet) == 0 && Interlocked.Exchange(ref _isSet, 1) == 0) _signal.Writer.TryWrite(true);
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
    public async ValueTask WaitAsync()
    {
        await _signal.Reader.ReadAsync().ConfigureAwait(false);
        Interlocked.Exchange(ref _isSet, 0);
    }
}
