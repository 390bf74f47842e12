namespace Scuttlegen.Simulation.Host;

/// <summary>Finds waits that nobody has told of a change. A later heartbeat would end them, but a room that rests has none.</summary>
internal static class MissedWaits
{
    /// <summary>Watches the stores that start from now on, and forgets those of earlier seeds.</summary>
    public static void Watch() => AccessChecks.Stores = [];

    /// <summary>Call this only while no thread has work.</summary>
    public static void AssertNone(World world)
    {
        if (AccessChecks.Stores is not { } stores) return;
        foreach (var (access, store) in stores)
        {
            // A turn checks the waits when its storage has answered.
            var waits = access.Waits.ToList();
            if (waits.Exists(static wait => wait.What == "its storage")) continue;
            using var held = access.Gate.Enter();
            if (waits.Find(Holds) is { } missed) Assert.Fail($"At {world.Now}, {store} still waits for {missed.What}, which has come.");
        }
    }

    private static bool Holds(WaitList.Wait wait) => wait.Condition?.Invoke() == true;
}
