using System.Collections.Concurrent;
using Xunit;
using static Scuttlegen.Testing.Tests.StorageFlaw;

namespace Scuttlegen.Testing.Tests;

/// <summary>Every rule is broken by a storage that keeps those before it, and named.</summary>
public sealed class BrokenStorageTests
{
    private static readonly Dictionary<StorageFlaw, (StorageRule Rule, string Finding)> Findings = new()
    {
        [NewSourceEachTime] = (StorageRule.Opening, "after reopening, the source is "),
        [OneSourceForAll] = (StorageRule.Opening, "two new storages have the same source."),
        [NoLock] = (StorageRule.SingleWriter, "a storage that was open could be opened again."),
        [LockOnlyInTheObject] = (StorageRule.SingleWriter, "two storages are open under the same source."),
        [AnyStore] = (StorageRule.StoreIsolation, "another store reads the batches of the first."),
        [KeepsLockAfterRefusal] = (StorageRule.StoreIsolation, "a call throws IOException: It is open."),
        [ReplaysInMemory] = (StorageRule.Replays, "the number of unfinished replays is 0, not 1."),
        [SignedChain] = (StorageRule.Batches, "chain 7fff"),
        [SortsBySequence] = (StorageRule.Batches, " of ReadAsync is "),
        [ReadsOnePage] = (StorageRule.Batches, " of ReadAsync is "),
        [AppendsOneByOne] = (StorageRule.AtomicAppend, "not the end."),
        [ReplacesAllProofs] = (StorageRule.Records, "item 1 of ReadProofsAsync is the end"),
        [KeepsFirstSource] = (StorageRule.Records, "the source after another one was recorded is "),
        [UniqueSequences] = (StorageRule.Forks, "item 4 of ReadAsync is the end"),
        [DoesNotTruncateState] = (StorageRule.SavedStates, "the saved state is 200000 bytes"),
        [MarksByPeer] = (StorageRule.HighWaterMarks, " is 7, not "),
        [IgnoresBranches] = (StorageRule.Cuts, " of ReadAfterCutAsync is "),
        [TrustsLostCut] = (StorageRule.Cuts, " of ReadAfterCutAsync is "),
        [SignedRange] = (StorageRule.Lookups, "item 1 of Read from 5 to 18446744073709551615 is the end"),
        [EmptyIsMissing] = (StorageRule.Values, "the value of 'empty' is null, not 0 bytes."),
        [CopiesWhatFits] = (StorageRule.Values, "CopyValueAsync does not return the length of 'longest'."),
        [ValuesInMemory] = (StorageRule.Values, "after reopening, the value of 'longest' is null"),
        [IgnoresCase] = (StorageRule.Keys, "the value of 'a' is null"),
        [Wildcards] = (StorageRule.Listing, " of the keys with the prefix '%' is "),
        [SortsIgnoringCase] = (StorageRule.Listing, " of the keys with the prefix '' is "),
        [AnyKey] = (StorageRule.Limits, "WriteValueAsync accepts an empty key."),
        [AnyLength] = (StorageRule.Limits, "WriteValueAsync accepts a value that is too long."),
        [KeepsCallersMemory] = (StorageRule.ValueMemory, "the value of 'written' is "),
        [ReturnsOwnMemory] = (StorageRule.ValueMemory, "the value of 'read' is "),
        [OneConnection] = (StorageRule.Concurrency, "a call throws InvalidOperationException: A command is already in progress."),
        [ForgetsByFirstSequence] = (StorageRule.Forgetting, " of ReadAsync is "),
        [KeepsStateAfterForgetting] = (StorageRule.Forgetting, "the saved state is 100 bytes"),
        [ForgetsValues] = (StorageRule.Forgetting, "the value of 'kept' is null"),
        [ReusesPlaces] = (StorageRule.Places, "End is 5 after an append, but it has been 5 before."),
        [PlaceOfAnyState] = (StorageRule.Places, "the place of another state is 2, not null."),
        [KeepsPlaceAfterForgetting] = (StorageRule.Places, "the state's place after batches were deleted is 2, not null."),
        [LocksDuringReplay] = (StorageRule.Stores, "The table is locked."),
        [DeletesNoValues] = (StorageRule.Deleting, "the value of 'deleted' is "),
    };

    public static TheoryData<StorageFlaw> Flaws => [.. Enum.GetValues<StorageFlaw>().Except([None, NeverOpens])];

    [Fact]
    public Task A_storage_without_a_flaw_passes() => CheckAsync(None);

    [Fact]
    public void Each_rule_has_a_storage_that_breaks_it() =>
        Assert.Empty(Enum.GetValues<StorageRule>().Except(Findings.Values.Select(static expected => expected.Rule)));

    [Theory]
    [MemberData(nameof(Flaws))]
    public async Task A_flaw_is_found(StorageFlaw flaw)
    {
        var broken = await Assert.ThrowsAsync<StorageRuleException>(() => CheckAsync(flaw));
        Assert.Equal((Findings[flaw].Rule, typeof(FlawedStorage)), (broken.Rule, broken.Storage));
        Assert.Contains(Findings[flaw].Finding, broken.Finding, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_call_that_hangs_breaks_its_rule()
    {
        var broken = await Assert.ThrowsAsync<StorageRuleException>(() => CheckAsync(NeverOpens, TimeSpan.FromMilliseconds(1)));
        Assert.StartsWith(
            "FlawedStorage breaks the rule Opening: its calls took over 0.001 s.\nWhat to do: ",
            broken.Message,
            StringComparison.Ordinal);
    }

    private static Task CheckAsync(StorageFlaw flaw, TimeSpan? timeLimit = null)
    {
        var disks = new ConcurrentDictionary<string, FlawedDisk>();
        return StorageRules.CheckAsync(name => new FlawedStorage(flaw, disks.GetOrAdd(name, static _ => new FlawedDisk())), timeLimit);
    }
}
