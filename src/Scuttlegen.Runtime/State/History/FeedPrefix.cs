using System.Collections;
using System.Collections.Immutable;

namespace Scuttlegen;

/// <summary>An earlier update of a feed, as a verifier sees it.</summary>
/// <param name="Update">
/// The update. Its <see cref="Update.Kind"/> is <see langword="null"/> if the batch cannot be decrypted or decoded. If the store does
/// not know the kind, <see cref="Update.Kind"/> still names it. <see cref="Update.Action"/> is <see langword="null"/> if this peer cannot
/// read the action.
/// </param>
/// <param name="IsVoid">Whether the update changes nothing because this peer cannot read it or a verifier refused it.</param>
public readonly record struct FeedUpdate(Update Update, bool IsVoid);

/// <summary>
/// The updates before the one that a verifier judges: all earlier ones of the same feed, by ascending sequence. If several actions were
/// dispatched as one update, each of them has an item of its own. Use the prefix only until the verifier returns.
/// </summary>
public readonly struct FeedPrefix : IReadOnlyList<FeedUpdate>
{
    // All updates of the feed that were decoded so far. The prefix begins with the first _updateCount of them.
    private readonly List<FeedUpdate>? _updates;
    private readonly int _updateCount;

    // If the judged action was dispatched together with others, as one update: all actions of this update. The prefix includes those before
    // the judged one.
    private readonly ImmutableArray<Update> _parts;

    internal FeedPrefix(List<FeedUpdate>? updates, int count, ImmutableArray<Update> parts = default, int partCount = 0) =>
        (_updates, _updateCount, _parts, Count) = (updates, count, parts, count + partCount);

    /// <summary>The number of items.</summary>
    public int Count { get; }

    /// <summary>
    /// The update at an index. Usually its sequence is <paramref name="index"/> + 1. The sequence is lower if an update at or before this
    /// index has several actions: each of these actions is an item, but they share one sequence.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">
    /// <paramref name="index"/> is negative, or not less than <see cref="Count"/>.
    /// </exception>
    public FeedUpdate this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);
            return index < _updateCount ? _updates![index] : new FeedUpdate(_parts[index - _updateCount], IsVoid: false);
        }
    }

    /// <summary>Enumerates the updates by ascending sequence.</summary>
    public IEnumerator<FeedUpdate> GetEnumerator()
    {
        for (var i = 0; i < Count; i++) yield return this[i];
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>This prefix, followed by the first <paramref name="count"/> actions of the update that is judged.</summary>
    internal FeedPrefix Then(ImmutableArray<Update> parts, int count) => new(_updates, _updateCount, parts, count);
}
