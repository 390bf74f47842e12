namespace Scuttlegen.Analyzers.Dots;

/// <summary>The fault that a <see cref="PathRun"/> looks for.</summary>
internal enum Collision
{
    /// <summary>Two changes of one CRDT share a dot.</summary>
    OfDots,

    /// <summary>Two writes to one register or entry share a stamp.</summary>
    OfStamps,
}
