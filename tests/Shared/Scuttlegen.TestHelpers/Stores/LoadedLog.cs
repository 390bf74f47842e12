namespace Scuttlegen.Tests;

/// <summary>How much of its log a store with an authority holds in memory.</summary>
internal sealed record LoadedLog(int Updates, long Bytes, int Rejections)
{
    public static LoadedLog Of<TState>(Store<TState> store) => store.Driver.Access.Read(static replica => new LoadedLog(
        replica.Parts.Timeline.Confirmed!.View().Count,
        Enumerable.Range(0, replica.Parts.Feeds.Count).Sum(index => replica.Parts.Feeds[index].LoadedBytes),
        replica.Order!.Shown.Rejections.Count));

    public static void Watch<TState>(Store<TState> store, Action<LoadedLog> note) => store.Driver.HistoryChanged += () => note(Of(store));

    public static T WhileLocked<TState, T>(Store<TState> store, Func<T> work) => store.Driver.Access.Read(_ => work());
}
