using Scuttlegen.Runtime;

namespace Scuttlegen.Benchmarks.Throughput;

/// <summary>A store whose log grows long, and how to fill it.</summary>
/// <param name="Table">The store's reducers.</param>
/// <param name="OpenAsync">Opens the store.</param>
/// <param name="Dispatch">Dispatches the update with a number, from 1.</param>
internal sealed record LongLog<TState>(
    ReplayTable<TState> Table, Func<Func<StoreOptions, StoreOptions>, Task<Store<TState>>> OpenAsync, Action<Store<TState>, int> Dispatch);

/// <summary>The counter with an authority.</summary>
[GossipStore(typeof(Counter), StateVersion = 1, HasAuthority = true)]
public sealed partial class ConfirmedCounterStore
{
    internal static ReplayTable<Counter> Table { get; } = new GossipTable();
}

internal static class LongLog
{
    private const int Cards = 1500;

    // The ids of the cards, once all are added.
    private static Guid[]? _ids;

    public static LongLog<Counter> Counter { get; } = new(
        CounterStore.Table,
        static async configure => await CounterStore.OpenAsync(configure),
        static (store, i) => ((CounterStore)store).Dispatch(new Incremented(i)));

    /// <summary>The peer with a file is the authority.</summary>
    public static LongLog<Counter> ConfirmedCounter { get; } = new(
        ConfirmedCounterStore.Table,
        static async configure => await ConfirmedCounterStore.OpenAsync(o =>
        {
            var options = configure(o);
            return options with { IsAuthority = options.StorageFactory != o.StorageFactory };
        }),
        static (store, i) => ((ConfirmedCounterStore)store).Dispatch(new Incremented(i)));

    /// <summary>The first updates add cards. Of the others, most write words into descriptions, and some move cards or vote for them.</summary>
    public static LongLog<TaskBoard> Tasks { get; } = new(
        TaskBoardStore.Table,
        static async configure => await TaskBoardStore.OpenAsync(configure),
        static (store, i) => Work((TaskBoardStore)store, i));

    private static void Work(TaskBoardStore store, int i)
    {
        if (i <= Cards)
        {
            store.Dispatch(new CardAdded($"Card {i}"));
            return;
        }

        var ids = _ids ??= [.. store.State.Cards.Keys.Order()];
        var card = ids[i * 7919 % Cards];
        switch (i % 10)
        {
            case 0:
                store.Dispatch(new CardMoved(card, i % 5));
                break;
            case 1:
                store.Dispatch(new CardVotedFor(card));
                break;
            default:
                var text = store.State.Cards[card].Description;
                store.Dispatch(new CardDescribed(card, text.PrepareInsert(text.Length, $"word{i % 100} ")));
                break;
        }
    }
}
