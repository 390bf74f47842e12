using KnownItems = System.Runtime.CompilerServices.ConditionalWeakTable<object, object>;

namespace Scuttlegen.Wire;

/// <summary>
/// Reads each lazy sequence of an action once, although the action is sized before it is written. The released signature of
/// <c>GetMaxSize</c> has no place for the items, so they are kept here for the time of a scope.
/// </summary>
internal static class LazySequences
{
    private static readonly AsyncLocal<KnownItems?> OfCall = new();

    [ThreadStatic]
    private static int _openScopes;

    [ThreadStatic]
    private static KnownItems? _ofThread;

    /// <summary>Keeps the items while this thread encodes one value. Allocates nothing.</summary>
    public static Scope Keep()
    {
        _openScopes++;
        return default;
    }

    /// <summary>Keeps the items until the calling asynchronous method ends, which may encode its actions several times.</summary>
    public static void KeepForCall() => OfCall.Value = [];

    public static IEnumerable<T> Read<T>(IEnumerable<T> sequence)
    {
        if (sequence is IReadOnlyCollection<T>) return sequence;
        if (_openScopes == 0) return sequence.ToArray();
        var known = OfCall.Value ?? (_ofThread ??= []);
        if (known.TryGetValue(sequence, out var kept) && kept is T[] same) return same;

        // Each item takes a byte at least, and the sequence may have no end.
        var items = sequence.Take(WireLimits.MaxPayloadBytes + 1).ToArray();
        if (items.Length > WireLimits.MaxPayloadBytes)
            throw new ArgumentException($"A sequence has more than {WireLimits.MaxPayloadBytes} items. Split it.");
        known.AddOrUpdate(sequence, items);
        return items;
    }

    public readonly struct Scope : IDisposable
    {
        public void Dispose()
        {
            if (--_openScopes == 0) _ofThread = null;
        }
    }
}
