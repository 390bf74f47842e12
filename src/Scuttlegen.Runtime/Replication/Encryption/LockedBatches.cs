using System.Runtime.InteropServices;

namespace Scuttlegen;

/// <summary>
/// The locked batches: encrypted batches that this peer cannot read yet, because it lacks their keys. It can read them once their keys are
/// added.
/// </summary>
internal sealed class LockedBatches
{
    // For each source, by its index: the locked batches in the order of the feed.
    private readonly Dictionary<int, List<LockedBatch>> _feeds = [];

    // For each missing key: how many batches it decrypts.
    private readonly Dictionary<RoomKeyId, int> _keys = [];

    public int Count { get; private set; }

    /// <summary>The missing keys, each with the number of batches that it decrypts.</summary>
    public IReadOnlyDictionary<RoomKeyId, int> Keys => _keys;

    /// <summary>The index of each source that has locked batches, with the key of the first one.</summary>
    public IEnumerable<(int Source, RoomKeyId Key)> Sources =>
        _feeds.Where(static feed => feed.Value.Count > 0).Select(static feed => (feed.Key, feed.Value[0].Key));

    /// <summary>
    /// A hash of the keys that are missing: the XOR of the first 8 bytes of their ids; 0 if no batch is locked. Peers compare their states
    /// only if this hash is equal, because peers that lack different keys read different updates.
    /// </summary>
    public ulong KeysHash { get; private set; }

    /// <summary>Notes a locked batch by its first sequence.</summary>
    /// <returns>Whether it was not noted before.</returns>
    public bool TryAdd(int source, ulong firstSequence, RoomKeyId key)
    {
        var batches = CollectionsMarshal.GetValueRefOrAddDefault(_feeds, source, out _) ??= [];
        var index = FirstFrom(batches, firstSequence);
        if (index < batches.Count && batches[index].FirstSequence == firstSequence) return false;
        batches.Insert(index, new LockedBatch(firstSequence, key));
        Count++;
        ref var batchesWithKey = ref CollectionsMarshal.GetValueRefOrAddDefault(_keys, key, out _);
        if (batchesWithKey++ == 0) KeysHash ^= key.Prefix;
        return true;
    }

    /// <summary>
    /// Forgets the locked batches of a source that begin after the sequence <paramref name="last"/>, because its feed ends there now.
    /// </summary>
    public void Truncate(int source, ulong last)
    {
        if (!_feeds.TryGetValue(source, out var batches)) return;
        var kept = FirstFrom(batches, last + 1);
        for (var i = kept; i < batches.Count; i++) Forget(batches[i].Key);
        batches.RemoveRange(kept, batches.Count - kept);
        if (kept == 0) _feeds.Remove(source);
    }

    /// <summary>Forgets the locked batches that match. The function gets the source's index and the batch's first sequence.</summary>
    public void RemoveWhere(Func<int, ulong, bool> matches)
    {
        foreach (var (source, batches) in _feeds)
        {
            foreach (var batch in batches.Where(batch => matches(source, batch.FirstSequence))) Forget(batch.Key);
            batches.RemoveAll(batch => matches(source, batch.FirstSequence));
            if (batches.Count == 0) _feeds.Remove(source);
        }
    }

    /// <summary>Removes the batches that can be decrypted now, because this peer got their keys.</summary>
    /// <returns>The first sequences of these batches, by the index of their source.</returns>
    public List<(int Source, List<ulong> FirstSequences)> TakeDecryptable(Func<RoomKeyId, bool> isHeld)
    {
        var answers = new Dictionary<RoomKeyId, bool>();
        var opened = new List<(int, List<ulong>)>();
        foreach (var (source, batches) in _feeds)
        {
            var openedInFeed = batches.FindAll(batch => IsHeld(batch.Key));
            if (openedInFeed.Count == 0) continue;
            opened.Add((source, openedInFeed.ConvertAll(static batch => batch.FirstSequence)));
            foreach (var batch in openedInFeed) Forget(batch.Key);
            batches.RemoveAll(batch => IsHeld(batch.Key));
            if (batches.Count == 0) _feeds.Remove(source);
        }

        return opened;

        // Ask only once for each key. Otherwise the answers could differ, because a key may be added while this runs.
        bool IsHeld(RoomKeyId key)
        {
            if (!answers.TryGetValue(key, out var answer)) answers.Add(key, answer = isHeld(key));
            return answer;
        }
    }

    private void Forget(RoomKeyId key)
    {
        Count--;
        if (--_keys[key] > 0) return;
        _keys.Remove(key);
        KeysHash ^= key.Prefix;
    }

    /// <summary>The index of the first batch that begins at or after a sequence.</summary>
    private static int FirstFrom(List<LockedBatch> batches, ulong sequence)
    {
        if (batches.Count == 0 || batches[^1].FirstSequence < sequence) return batches.Count;
        var index = batches.BinarySearch(new LockedBatch(sequence, default), LockedBatch.BySequence);
        return index < 0 ? ~index : index;
    }

    private readonly record struct LockedBatch(ulong FirstSequence, RoomKeyId Key)
    {
        public static Comparer<LockedBatch> BySequence { get; } = Comparer<LockedBatch>.Create(
            static (x, y) => x.FirstSequence.CompareTo(y.FirstSequence));
    }
}
