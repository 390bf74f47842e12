using Scuttlegen.Storage;

namespace Scuttlegen.Testing;

/// <summary>
/// The promises of <see cref="IFeedStorage"/> and its optional interfaces on which stores rely. Whatever a storage keeps, it still has
/// after it was disposed and opened again.
/// </summary>
public enum StorageRule
{
    /// <summary>A new storage is empty, and has a source of its own. Each opening returns that source.</summary>
    Opening,

    /// <summary>Opening a storage that is open throws an <see cref="IOException"/>. Two stores never get the same source.</summary>
    SingleWriter,

    /// <summary>A storage refuses another store with an <see cref="IOException"/>, or keeps the data of the two apart.</summary>
    StoreIsolation,

    /// <summary><see cref="IFeedStorage.BeginReplayAsync"/> counts the replays that were begun and never ended.</summary>
    Replays,

    /// <summary>All batches are read back unchanged. Those of one source come in the order in which they were appended.</summary>
    Batches,

    /// <summary>An append that is cancelled stores none of its batches. One that completes stores all.</summary>
    AtomicAppend,

    /// <summary><see cref="IFeedStorage.RecordAsync"/> replaces the source, and the fork proofs of the sources that it names.</summary>
    Records,

    /// <summary>Batches of a forked feed are all kept, although they have the same sequences.</summary>
    Forks,

    /// <summary><see cref="ISavedStates"/> returns the state that was written last.</summary>
    SavedStates,

    /// <summary><see cref="IHighWaterMarks"/> keeps one mark for each source.</summary>
    HighWaterMarks,

    /// <summary>The storage returns the cut that was written last, and passes over no batch that a store needs.</summary>
    Cuts,

    /// <summary><see cref="IBatchLookup.Read"/> returns exactly the batches of a source that begin in a range, in order.</summary>
    Lookups,

    /// <summary><see cref="IKeyValueStorage"/> returns the value that was written last. An empty value is not a missing one.</summary>
    Values,

    /// <summary>Keys that differ in any character are different keys. No character has a special meaning.</summary>
    Keys,

    /// <summary><see cref="IKeyValueStorage.ListKeysAsync"/> returns exactly the keys with a prefix, in ordinal order.</summary>
    Listing,

    /// <summary>Invalid keys and values that are too long are refused with an <see cref="ArgumentException"/>.</summary>
    Limits,

    /// <summary>The caller may change the memory of a value after writing it, and after reading it.</summary>
    ValueMemory,

    /// <summary>Several threads use values at the same time, also during an append. Each reads whole values.</summary>
    Concurrency,

    /// <summary>A cut deletes exactly the forgotten batches, and with them the saved state. It leaves proofs and values alone.</summary>
    Forgetting,

    /// <summary>
    /// <see cref="IBatchLookup"/> never gives a place twice, and finds a noted place only for the same state and the same batches.
    /// </summary>
    Places,

    /// <summary>A store that is opened again has the state with which it was closed.</summary>
    Stores,

    /// <summary>A deleted storage holds no batch, proof, cut or value.</summary>
    Deleting,
}
