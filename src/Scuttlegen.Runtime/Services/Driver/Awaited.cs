namespace Scuttlegen;

/// <summary>Describes a wait for the replica.</summary>
internal readonly struct Awaited(string what)
{
    /// <summary>Completes the sentence "The store waits for …".</summary>
    public string What => what;

    /// <summary>
    /// Whether there may be thousands of such waits. They share one signal, and each checks its condition on its own thread, so that no
    /// turn has to go through them all.
    /// </summary>
    public bool IsOneOfMany { get; init; }

    /// <summary>Whether the wait goes on after a fault and during closing. It then fails only when the store is closed.</summary>
    public bool LastsUntilClosed { get; init; }
}
