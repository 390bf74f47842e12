using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>Warns of a subscriber that dispatches in each call, and so causes its own next call.</summary>
/// <remarks>The fields have no lock. A race needs another change of the state, and such a change only restarts the count.</remarks>
internal sealed class SubscriberLoops(ILogger logger)
{
    public const int LongestChain = 1000;

    private const int NoThread = 0;

    private int _changes;
    private int _lastThread;
    private bool _isLogged;

    public void NoteDispatch() => NoteChange(Environment.CurrentManagedThreadId);

    public void NoteMerge() => NoteChange(NoThread);

    /// <summary>Returns a subscriber that calls the given one, and counts its calls that have no other cause than itself.</summary>
    public Action<TState> Watch<TState>(Action<TState> subscriber)
    {
        var chain = 0;
        var afterLastCall = _changes;
        return state =>
        {
            var before = _changes;
            if (before != afterLastCall) chain = 0;

            subscriber(state);

            afterLastCall = _changes;
            var hasDispatched = afterLastCall != before && _lastThread == Environment.CurrentManagedThreadId;
            chain = hasDispatched ? chain + 1 : 0;
            if (chain == LongestChain) LogOnce();
        };
    }

    private void NoteChange(int thread)
    {
        _lastThread = thread;
        _changes++;
    }

    private void LogOnce()
    {
        if (!Interlocked.Exchange(ref _isLogged, true)) logger.SubscriberTriggersItself();
    }
}
