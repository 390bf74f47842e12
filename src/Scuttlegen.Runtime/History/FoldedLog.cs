using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// The first updates of a history that begins with a saved state. The state already contains their effect. So they are decoded only when
/// they are needed: if a late update belongs between them, or if somebody reads the history.
/// </summary>
/// <param name="initialState">The state before the first update.</param>
/// <param name="count">How many updates there are.</param>
/// <param name="last">The stamp of the last of these updates.</param>
/// <param name="isSaved">Whether the storage has this state. After an upgrade it has an outdated one.</param>
/// <param name="decode">Decodes these updates. It may be called on any thread, and more than once.</param>
internal sealed class FoldedLog<TState>(TState initialState, int count, Stamp last, bool isSaved, Func<UpdateLog> decode)
{
    // The updates stay in memory only as long as a history or a replay uses them.
    private readonly WeakReference<UpdateLog?> _log = new(null);

    public TState InitialState => initialState;

    public int Count => count;

    /// <summary>How many updates the state in the storage contains, if this build can use it; else 0.</summary>
    public int SavedCount => isSaved ? count : 0;

    public Stamp Last => last;

    /// <summary>The decoded updates. Do not change this log, only a copy of it.</summary>
    public UpdateLog Log
    {
        get
        {
            if (_log.TryGetTarget(out var log)) return log;
            _log.SetTarget(log = decode());
            return log;
        }
    }
}
