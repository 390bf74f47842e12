using System.Collections.Immutable;

namespace Scuttlegen.Sync;

/// <summary>The pending updates at one moment. Counting them is cheap, so the list is made only if somebody reads it.</summary>
/// <param name="count">The number of updates.</param>
/// <param name="read">Makes the list, on any thread and without the store's lock.</param>
internal sealed class PendingList(int count, Func<ImmutableArray<Update>> read)
{
    // Reading from the storage may fail, and succeed later. This mode does not cache the exception.
    private readonly Lazy<ImmutableArray<Update>> _updates = new(read, LazyThreadSafetyMode.PublicationOnly);

    public static PendingList None { get; } = new(0, static () => []);

    public int Count => count;

    public ImmutableArray<Update> Updates => _updates.Value;
}

/// <summary>Knows which updates of this peer's key are pending.</summary>
internal interface IPendingSource
{
    /// <summary>How many there are. Unlike <see cref="GetPending"/>, this keeps no part of the log.</summary>
    int Count { get; }

    /// <summary>Returns the same object for as long as the same updates are pending.</summary>
    PendingList GetPending();
}
