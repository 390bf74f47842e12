namespace Scuttlegen.Hosting;

/// <summary>Failures of a room that goes on serving its devices. Heartbeats carry these numbers, so they never change.</summary>
[Flags]
internal enum HostTroubles
{
    None = 0,
    MirrorFails = 1,
    DecisionFails = 2,
}
