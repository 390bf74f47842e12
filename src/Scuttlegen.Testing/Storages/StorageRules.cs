using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Storage;

namespace Scuttlegen.Testing;

/// <summary>
/// A conformance test for storages. It checks the promises of <see cref="IFeedStorage"/> and of each optional interface that a storage
/// implements: <see cref="StorageRule"/> lists them. It is one line in a test of any framework.
/// </summary>
public static partial class StorageRules
{
    // In an order in which each rule needs only those before it: so the first one that is broken is the cause.
    private static readonly (StorageRule Rule, Type Ability, Func<StorageTrial, Task> Check)[] Checks =
    [
        (StorageRule.Opening, typeof(IFeedStorage), CheckOpeningAsync),
        (StorageRule.SingleWriter, typeof(IFeedStorage), CheckSingleWriterAsync),
        (StorageRule.StoreIsolation, typeof(IFeedStorage), CheckStoreIsolationAsync),
        (StorageRule.Replays, typeof(IFeedStorage), CheckReplaysAsync),
        (StorageRule.Batches, typeof(IFeedStorage), CheckBatchesAsync),
        (StorageRule.AtomicAppend, typeof(IFeedStorage), CheckAtomicAppendAsync),
        (StorageRule.Records, typeof(IFeedStorage), CheckRecordsAsync),
        (StorageRule.Forks, typeof(IFeedStorage), CheckForksAsync),
        (StorageRule.SavedStates, typeof(ISavedStates), CheckSavedStatesAsync),
        (StorageRule.HighWaterMarks, typeof(IHighWaterMarks), CheckMarksAsync),
        (StorageRule.Cuts, typeof(IFeedStorage), CheckCutsAsync),
        (StorageRule.Lookups, typeof(IBatchLookup), CheckLookupsAsync),
        (StorageRule.Values, typeof(IFeedStorage), CheckValuesAsync),
        (StorageRule.Keys, typeof(IFeedStorage), CheckKeysAsync),
        (StorageRule.Listing, typeof(IFeedStorage), CheckListingAsync),
        (StorageRule.Limits, typeof(IFeedStorage), CheckLimitsAsync),
        (StorageRule.ValueMemory, typeof(IFeedStorage), CheckValueMemoryAsync),
        (StorageRule.Concurrency, typeof(IFeedStorage), CheckConcurrencyAsync),
        (StorageRule.Forgetting, typeof(IFeedStorage), CheckForgettingAsync),
        (StorageRule.Places, typeof(IBatchLookup), CheckPlacesAsync),
        (StorageRule.Stores, typeof(IFeedStorage), CheckStoresAsync),
        (StorageRule.Deleting, typeof(IFeedStorage), CheckDeletingAsync),
    ];

    /// <summary>Checks every rule that applies to the storage.</summary>
    /// <param name="create">
    /// Returns a storage that is not open yet, for a name of lower-case letters and digits. A new name must give an empty storage, and an
    /// earlier name must give the data of that name again. The check opens and disposes the storages, but does not delete their data.
    /// </param>
    /// <param name="timeLimit">How long the check of one rule may take. Default 30 s; more than 0.</param>
    /// <exception cref="StorageRuleException">A rule is broken.</exception>
    public static async Task CheckAsync(Func<string, IFeedStorage> create, TimeSpan? timeLimit = null)
    {
        ArgumentNullException.ThrowIfNull(create);
        var limit = timeLimit ?? TimeSpan.FromSeconds(30);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(limit, TimeSpan.Zero, nameof(timeLimit));
        foreach (var (rule, ability, check) in Checks)
        {
            var trial = new StorageTrial(rule, create);

            // On another thread, so that the limit also holds for a call that blocks.
            var running = Task.Run(() => trial.RunAsync(ability.IsInstanceOfType(trial.Storage) ? check : static _ => Task.CompletedTask));
            await running.WaitAsync(limit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!running.IsCompleted) throw trial.Broken(FormattableString.Invariant($"its calls took over {limit.TotalSeconds:0.###} s."));
            await running.ConfigureAwait(false);
        }
    }

    /// <summary>What all other rules are for.</summary>
    private static async Task CheckStoresAsync(StorageTrial trial)
    {
        List<string> names = [];

        // The first store has enough updates to save its state, and the next ones begin with that.
        foreach (var updates in (int[])[1100, 3, 0])
        {
            var storage = names.Count == 0 ? trial.Storage : trial.Create();
            var store = await GuestBookStore
                .OpenAsync(o => o.AllowUnsigned() with { StorageFactory = _ => storage, LoggerFactory = NullLoggerFactory.Instance })
                .ConfigureAwait(false);
            await using (store.ConfigureAwait(false))
            {
                trial.ExpectSame("the state of a store that was opened again", names, store.State.Names);
                for (var i = 0; i < updates; i++)
                {
                    names.Add(string.Create(CultureInfo.InvariantCulture, $"guest {names.Count}"));
                    if (i < updates - 1) store.Dispatch(new GuestArrived(names[^1]));
                    else await store.DispatchAsync(new GuestArrived(names[^1])).ConfigureAwait(false);
                }
            }
        }
    }
}
