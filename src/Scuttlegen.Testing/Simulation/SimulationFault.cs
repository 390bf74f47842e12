namespace Scuttlegen.Testing;

/// <summary>What is wrong with a simulated application.</summary>
public enum SimulationFault
{
    /// <summary>A peer shows a state that breaks the invariant.</summary>
    Invariant,

    /// <summary>Peers of the same version hold the same updates, but show different states.</summary>
    Divergence,

    /// <summary>An upgrade has changed what it should keep.</summary>
    Upgrade,

    /// <summary>
    /// The peers do not exchange all updates although all connections work, for example because an admission refuses some.
    /// </summary>
    Disagreement,

    /// <summary>A reducer or a hook has thrown for an action.</summary>
    Exception,
}
