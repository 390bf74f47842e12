namespace Scuttlegen.Tests;

/// <summary>Shows the waits of all stores in this process.</summary>
internal static class StoreWaits
{
    /// <summary>Stores that start from now on are listed here, and assert that their locks are held.</summary>
    public static void Watch() => AccessChecks.Stores ??= [];

    public static IEnumerable<string> Of<TState>(Store<TState> store) => store.Driver.Access.Waits.ToList().Select(static it => it.What);

    public static IEnumerable<string> Describe() =>
        from store in AccessChecks.Stores ?? []
        from wait in store.Key.Waits.Summarize()
        select $"{store.Value} has waited {wait.For.TotalSeconds:F0} s for {wait.What}.";
}
