namespace Scuttlegen.Testing;

/// <summary>
/// A storage breaks a rule. The message says what happened, and what to do.
/// </summary>
public sealed class StorageRuleException : Exception
{
    internal StorageRuleException(StorageRule rule, Type storage, string finding, Exception? innerException = null)
        : base($"{Text.NameOf(storage)} breaks the rule {rule}: {finding}\nWhat to do: {AdviceOn(rule)}", innerException) =>
        (Rule, Storage, Finding) = (rule, storage, finding);

    /// <summary>The rule that is broken.</summary>
    public StorageRule Rule { get; }

    /// <summary>The type of the storage.</summary>
    public Type Storage { get; }

    /// <summary>What was expected, and what happened.</summary>
    public string Finding { get; }

    private static string AdviceOn(StorageRule rule) => rule switch
    {
        StorageRule.Opening => "Create a random source at the first opening, and store it before the call completes.",
        StorageRule.SingleWriter => "Hold a lock from OpenAsync until DisposeAsync, and throw an IOException if it is taken.",
        StorageRule.StoreIsolation =>
            "Store the id of the store, and compare it at each opening. Release everything before you throw an IOException.",
        StorageRule.Replays => "Store a counter. BeginReplayAsync returns it and adds 1; EndReplayAsync sets it to 0.",
        StorageRule.Batches => "Store all five fields as they are, with all 64 bits of ChainBefore. Number the batches, and sort by that.",
        StorageRule.AtomicAppend => "Write all batches of a call in one transaction.",
        StorageRule.Records => "Store the new source, and keep one proof for each source. Proofs that a call does not name stay.",
        StorageRule.Forks => "Do not use source and sequence as a unique key.",
        StorageRule.SavedStates => "Replace the whole state, also by a shorter one. Return no bytes if there is none.",
        StorageRule.HighWaterMarks => "Store the marks by the whole source, incarnation included. Return 0 for an unknown one.",
        StorageRule.Cuts =>
            "Store all fields of the cut. Pass over a batch only in ReadAfterCutAsync, if CoveredPart.Covers is true of its last "
            + "sequence and the cut is not lost.",
        StorageRule.Forgetting => "Delete the batches that end at or before the given sequence of their source, and the saved state.",
        StorageRule.Lookups => "Compare the first sequence with both ends of the range, which may reach to ulong.MaxValue.",
        StorageRule.Places => "Number batches with a counter that never falls. Note a hash of the state, and drop it when batches go.",
        StorageRule.Values => "Replace the whole value, and return null only for a key that has none.",
        StorageRule.Keys => "Compare keys ordinally. Escape them before you use them as names of files, or in a query.",
        StorageRule.Listing => "Select and sort keys ordinally. SQL's LIKE has wildcards, and a collation may ignore case.",
        StorageRule.Limits => "Call IKeyValueStorage.CheckKey and IKeyValueStorage.CheckValue first.",
        StorageRule.ValueMemory => "Copy a value that stays in memory, both when it is written and when it is read.",
        StorageRule.Concurrency => "Guard what the calls share with a lock, or give each call a connection of its own.",
        StorageRule.Deleting => "Delete all data of the name, also through an object that was never opened.",
        _ => "The storage passes the calls of this test, but not those of a store. Look for an order of calls that it does not expect.",
    };
}
