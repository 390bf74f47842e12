using System.Runtime.CompilerServices;

namespace Scuttlegen;

/// <summary>The switch with which this project's tests check the use of the lock, and see the waits of all stores.</summary>
internal static class AccessChecks
{
    /// <summary>The stores that have started since a test has set this, with their names. They assert that their locks are held.</summary>
    public static ConditionalWeakTable<ReplicaAccess, string>? Stores { get; set; }

    public static void Add<TState>(StoreDriver<TState> driver, TurnSequence<TState> turns)
    {
        if (Stores is not { } stores) return;
        stores.Add(driver.Access, $"{driver.Table.StoreName}/{driver.Options.Room} of {driver.Self:S}");
        turns.RequireLock(driver.Access);
    }
}
