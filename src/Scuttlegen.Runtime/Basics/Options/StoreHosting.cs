using System.Collections.Immutable;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>Says that a server opens the store, and how. The server is the store's authority, if it has one.</summary>
internal record StoreHosting
{
    /// <summary>
    /// Whether the authority may decide the updates of an author now. If not, they stay pending. It is called under the store's lock, in
    /// each turn while such updates wait, so it must return at once.
    /// </summary>
    public Func<PeerId, bool> MayConfirm { get; init; } = static _ => true;

    /// <summary>Says why the devices of an open room are stalled. It is called under the store's lock, in each turn.</summary>
    public Func<SyncCause> FindCause { get; init; } = static () => SyncCause.None;

    /// <summary>Says what fails, although the room goes on. It is called under the store's lock, in each turn.</summary>
    public Func<HostTroubles> FindTroubles { get; init; } = static () => HostTroubles.None;

    /// <summary>Whether an empty table means that there are no rows. It is called under the store's lock.</summary>
    public Func<bool> IsFilled { get; init; } = static () => true;

    /// <summary>The trace of the caller that needs the room. The trace of the opening links to it.</summary>
    public System.Diagnostics.ActivityContext? OpenedFor { get; init; }

    /// <summary>Whether the store was not closed last time; <see langword="null"/> if it has to keep a mark of its own for that.</summary>
    public bool? WasInterrupted { get; init; }

    /// <summary>
    /// How many updates the store had decided when it was last open; <see cref="long.MaxValue"/> after a restore. The authority pauses if
    /// its log has fewer.
    /// </summary>
    public long KnownUpdates { get; init; }

    /// <summary>Whether the server, as the authority, sends a device the updates of others only in confirmations.</summary>
    public bool SendsOnlyConfirmations { get; init; }

    /// <summary>If set, the server makes checkpoints.</summary>
    public CheckpointPolicy? Checkpoints { get; init; }

    /// <summary>The names of the effects. Each gets a lease on the log.</summary>
    public ImmutableArray<string> Effects { get; init; } = [];

    /// <summary>The names of the effects for which the last opening has listed unfinished work.</summary>
    public ImmutableArray<string> UnfinishedEffects { get; init; } = [];

    /// <summary>Set if the store is one of many rooms, and must not take the resources of the others.</summary>
    public IRoomLimits? Limits { get; init; }
}
