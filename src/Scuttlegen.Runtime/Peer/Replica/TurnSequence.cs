using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The order of a turn's calls. Stores and simulators differ in clock, disk, network and runner, and all use this sequence:
/// <see cref="Take"/> what has arrived, <see cref="End"/> the turn, store its output, and call <see cref="Stored"/> or
/// <see cref="StoringFailed"/>. Actions may be dispatched between any two calls or steps.
/// </summary>
/// <param name="replica">The peer.</param>
/// <param name="runner">Runs its jobs.</param>
/// <param name="clock">Returns the time since any fixed moment. It never goes back.</param>
internal sealed class TurnSequence<TState>(Replica<TState> replica, IJobRunner runner, Func<TimeSpan> clock)
{
    private TurnOutput? _storing;

    /// <summary>Whether <see cref="End"/> has returned an output that is not stored yet.</summary>
    public bool IsStoring => _storing is not null;

    /// <inheritdoc cref="Replica{TState}.HasUnsent"/>
    public bool HasUnsent => replica.HasUnsent;

    /// <summary>When the next turn has to begin at the latest, if nothing arrives and no job ends before.</summary>
    public TimeSpan NextDeadline => replica.NextDeadline;

    /// <summary>Whether the last turn has held back batches because the network was busy.</summary>
    public bool WasNetworkBusy => replica.IsNetworkBusy;

    /// <summary>
    /// Changes whenever a member fetches after <see cref="BeginFarewell"/>; <see langword="null"/> if the last turn need not wait.
    /// </summary>
    public (long Pulls, TimeSpan? Chunks)? FarewellProgress =>
        replica.Farewell.IsServing ? (replica.Farewell.PullsServed, replica.Snapshots.LastPartSent) : null;

    /// <summary>After how many bytes of frames the next turn leaves the others in the inbox.</summary>
    public int MaxInputBytes => replica.Context.MaxInputBytes;

    /// <summary>Lets the core assert from now on that a lock is held.</summary>
    public void RequireLock(Gossip.IReplicaLock required) => replica.Context.Lock = required;

    /// <inheritdoc cref="Gossip.Farewell.Begin"/>
    public void BeginFarewell() => replica.Farewell.Begin();

    /// <summary>Returns what the replica has produced while it was loaded, such as a new source. Store it before the first turn.</summary>
    public TurnOutput TakeOpeningOutput() => replica.TakeOutput();

    /// <summary>Tells the replica what its transport can do. Raises an event if the limit of frames has become too small.</summary>
    public void NoteLink(int maxFrameBytes, bool reachesEveryPeer)
    {
        if (maxFrameBytes < WireLimits.MinFrameBytes && maxFrameBytes != replica.MaxFrameBytes)
            replica.Output.Raise(new TransportTooNarrow(maxFrameBytes));
        (replica.MaxFrameBytes, replica.ReachesEveryPeer) = (maxFrameBytes, reachesEveryPeer);
    }

    /// <summary>Passes what has arrived, and the results of jobs, to the replica. Enumerate the steps to their end.</summary>
    public IEnumerable<WorkStep> Take(TurnInput input)
    {
        var now = replica.Context.Now = clock();
        if (input.Link is var (maxFrameBytes, reachesEveryPeer)) NoteLink(maxFrameBytes, reachesEveryPeer);
        if (input.Connection is { } change) replica.Output.Raise(change);
        if (input.Connection is TransportConnected) replica.Connected(now);
        if (input.Connection is TransportDisconnected) replica.Disconnected();
        if (input.Loss is { } loss)
        {
            replica.Output.Raise(loss);
            replica.FramesLost(now);
        }

        EndJobs();
        if (input.HasNewKeys) replica.KeysAdded();
        foreach (var frame in input.Frames ?? [])
        {
            foreach (var step in replica.ReceiveInSteps(frame, clock())) yield return step;
        }
    }

    /// <summary>Does what is due, puts this peer's updates into batches, and merges the received ones.</summary>
    /// <param name="isNetworkBusy">Whether so many bytes wait to be sent that new batches have to be held back.</param>
    /// <param name="isLast">Whether the store closes. The other peers are told so.</param>
    /// <returns>The data to store, and the events to raise.</returns>
    public TurnOutput End(bool isNetworkBusy = false, bool isLast = false)
    {
        var now = clock();
        (replica.IsNetworkBusy, replica.Context.Jobs.IsClosing) = (isNetworkBusy, isLast);
        replica.Tick(now);
        replica.EndTurn(now);
        if (isLast) replica.Leave();
        return _storing = replica.TakeOutput();
    }

    /// <summary>Takes the frames that may be sent while the turn is stored. Otherwise <see cref="Stored"/> returns them.</summary>
    public (Source? Peer, byte[] Frame)[] TakeEarlyFrames()
    {
        if (_storing is not { HasEarlyFrames: true } output) return [];
        (Source?, byte[])[] frames = [.. output.EarlyFrames];
        output.EarlyFrames.Clear();
        return frames;
    }

    /// <summary>Notes that the output of the turn is durable, and starts the jobs that are due.</summary>
    /// <returns>The frames, which other peers may see only now.</returns>
    public TurnFrames Stored()
    {
        var output = _storing ?? throw new InvalidOperationException("No turn has ended since the last one was stored.");
        if (output.HasEarlyFrames) output.Frames.InsertRange(0, TakeEarlyFrames());
        _storing = null;
        replica.Stored();
        StartJobs();
        return new TurnFrames(output.Frames, output.ReconciledPeers, replica.DurableCount, replica.HasUnsent)
        {
            Mark = (replica.Self, replica.LastOwnSequence),
        };
    }

    /// <summary>Notes that storing has failed, and takes back this peer's updates that are not durable. No turn may follow.</summary>
    /// <returns>The stamps of these updates.</returns>
    public ImmutableArray<Stamp> StoringFailed() => replica.StoringFailed();

    /// <summary>Takes the results of jobs, and starts those that follow, without a turn. Call it only while nothing is stored.</summary>
    public void AdvanceJobs()
    {
        EndJobs();
        StartJobs();
    }

    private void EndJobs()
    {
        var now = replica.Context.Now = clock();
        foreach (var result in runner.TakeResults())
        {
            result.Job.Lane?.Release(result, now);
            result.Job.End(result.Failure);
        }
    }

    private void StartJobs()
    {
        var context = replica.Context;
        context.AssertLocked();
        context.Jobs.Tick(context.Now = clock());
        foreach (var module in context.Modules) module.TurnStored(context.Now);
        context.Jobs.StartAll(runner);
    }
}

/// <summary>What has arrived since the last turn.</summary>
/// <param name="Frames">The frames of other peers, in order.</param>
/// <param name="Connection">The transport's newest report: <see cref="TransportConnected"/> or <see cref="TransportDisconnected"/>.</param>
/// <param name="Loss">The newest report about lost frames.</param>
/// <param name="HasNewKeys">Whether room keys were added.</param>
/// <param name="Link">What the transport can do now, if it is known.</param>
internal readonly record struct TurnInput(
    IReadOnlyList<byte[]>? Frames = null,
    StoreEvent? Connection = null,
    FramesLost? Loss = null,
    bool HasNewKeys = false,
    (int MaxFrameBytes, bool ReachesEveryPeer)? Link = null);

/// <summary>The frames of a stored turn, and what holds once they are sent.</summary>
/// <param name="Frames">The frames, in order. Each is for one peer, or for all peers (<see langword="null"/>).</param>
/// <param name="ReconciledPeers">The peers of which this peer has all updates that it can accept. The transport is told of them.</param>
/// <param name="DurableCount">How many of this peer's own updates are durable, counted since the store was opened.</param>
/// <param name="HasUnsent">Whether some durable updates are in no frame yet, because the network was busy or disconnected.</param>
internal readonly record struct TurnFrames(
    IReadOnlyCollection<(Source? Peer, byte[] Frame)> Frames,
    IReadOnlyCollection<Source> ReconciledPeers,
    ulong DurableCount,
    bool HasUnsent)
{
    /// <summary>This peer's source, and the last sequence that it has stored under it.</summary>
    public (Source Source, ulong Sequence) Mark { get; init; }
}
