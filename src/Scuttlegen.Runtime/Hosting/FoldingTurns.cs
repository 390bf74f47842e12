namespace Scuttlegen;

/// <summary>
/// Lets the rooms of a host take turns at folding their logs. After an upgrade all of them have to, as soon as their devices are back. They
/// get half of the cores, so that open rooms keep answering. A room with a short log does not wait.
/// </summary>
/// <param name="cores">Has a slot for each room that may fold now.</param>
/// <param name="time">Measures the turns.</param>
internal sealed class FoldingTurns(SemaphoreSlim cores, TimeProvider time) : IDisposable
{
    public static readonly TimeSpan Length = TimeSpan.FromMilliseconds(20);

    private static readonly SemaphoreSlim CoresOfProcess = new(Math.Max(1, Environment.ProcessorCount / 2));

    private long _began = time.GetTimestamp();
    private bool _hasCore;

    /// <summary>Begins the turns of a store; <see langword="null"/> if it has no host.</summary>
    public static FoldingTurns? For(StoreOptions options) => options.Host is null ? null : new(CoresOfProcess, options.TimeProvider);

    /// <summary>Waits for the next turn if this one is over. Call this method between two steps of the fold.</summary>
    public async ValueTask WaitIfDueAsync(CancellationToken cancellationToken)
    {
        if (time.GetElapsedTime(_began) < Length) return;
        EndTurn();
        await cores.WaitAsync(cancellationToken).ConfigureAwait(false);
        (_hasCore, _began) = (true, time.GetTimestamp());
    }

    public void Dispose() => EndTurn();

    private void EndTurn()
    {
        if (_hasCore) cores.Release();
        _hasCore = false;
    }
}
