using System.Runtime.CompilerServices;
using Scuttlegen.Runtime;

namespace Scuttlegen.Testing;

/// <summary>
/// A network of peers that run an application in memory and in virtual time. A test decides what happens, step by step: for example, what
/// two people do while they are offline. The same calls always give the same result.
/// </summary>
/// <remarks>
/// Peers have numbers, from 0 on. Peer 0 is the owner of the store's <see cref="Genesis"/>, and its authority if it has one. Time passes
/// only in <see cref="Run"/>, <see cref="Settle"/> and <see cref="Cut"/>, so actions that are dispatched without one of these between them
/// are concurrent. All methods throw a <see cref="SimulationException"/> if a peer then shows a state that breaks the invariant.
/// </remarks>
/// <typeparam name="TStore">The store.</typeparam>
/// <typeparam name="TState">Its root state.</typeparam>
public sealed class SimulatedNetwork<TStore, TState>
    where TStore : Store<TState>, ITableSource<TState>
{
    private readonly NetworkRun _run;

#pragma warning disable RS0026, RS0027 // The first parameters keep the overloads apart.
    /// <summary>Creates a network.</summary>
    /// <param name="peers">The number of its peers at first.</param>
    /// <param name="invariant">Whether a state is as it should be; it is called with every state that any peer shows.</param>
    /// <param name="links">The faults of the connections until <see cref="Settle"/>; <see langword="null"/> for none.</param>
    /// <param name="invariantCode">Leave it out: the compiler passes the invariant as you wrote it.</param>
    public SimulatedNetwork(
        int peers = 0,
        Func<TState, bool>? invariant = null,
        LinkFaults? links = null,
        [CallerArgumentExpression(nameof(invariant))] string invariantCode = "")
        : this(ApplicationVersion<TState>.Of<TStore>(Invariant<TState>.From(invariant, invariantCode)), peers, links)
    {
    }

    /// <summary>Creates a network that also checks the consecutive states of each peer.</summary>
    /// <param name="transition">Whether a state may follow an earlier one. With an authority, both are confirmed states.</param>
    /// <param name="peers">The number of its peers at first.</param>
    /// <param name="invariant">Whether a state is as it should be; it is called with every state that any peer shows.</param>
    /// <param name="links">The faults of the connections until <see cref="Settle"/>; <see langword="null"/> for none.</param>
    /// <param name="invariantCode">Leave it out: the compiler passes the invariant as you wrote it.</param>
    /// <param name="transitionCode">Leave it out: the compiler passes the function as you wrote it.</param>
    public SimulatedNetwork(
        Func<TState, TState, bool> transition,
        int peers = 0,
        Func<TState, bool>? invariant = null,
        LinkFaults? links = null,
        [CallerArgumentExpression(nameof(invariant))] string invariantCode = "",
        [CallerArgumentExpression(nameof(transition))] string transitionCode = "")
        : this(
            ApplicationVersion<TState>.Of<TStore>(
                Invariant<TState>.From(invariant, invariantCode), transition: Invariant<TState>.From(transition, transitionCode)),
            peers,
            links)
    {
    }
#pragma warning restore RS0026, RS0027

    private SimulatedNetwork(ApplicationVersion version, int peers, LinkFaults? links)
    {
        _run = new NetworkRun(version, links ?? new LinkFaults());
        for (var peer = 0; peer < peers; peer++) AddPeer();
    }

    /// <inheritdoc cref="SimulationOptions.AllowsExceptions"/>
    /// <remarks>This concerns <see cref="Settle"/>. <see cref="Dispatch(int, object)"/> throws whenever a real store would.</remarks>
    public bool AllowsExceptions
    {
        get => _run.AllowsExceptions;
        init => _run.AllowsExceptions = value;
    }

    /// <summary>The state that a peer shows.</summary>
    /// <exception cref="InvalidOperationException">The peer is down, or has another version of the application.</exception>
    public TState this[int peer] => Replica(peer).State;

    /// <summary>The state after the updates that a peer knows as confirmed.</summary>
    /// <exception cref="InvalidOperationException">
    /// The store has no authority, or the peer is down, or has another version of the application.
    /// </exception>
    public TState ConfirmedStateOf(int peer) => _run.Peers[peer].Version.HasAuthority
        ? Replica(peer).FinalState
        : throw new InvalidOperationException("The store has no authority, so nothing is ever confirmed.");

    /// <summary>The updates that led to the state of a peer.</summary>
    /// <inheritdoc cref="this[int]" path="/exception"/>
    public History<TState> HistoryOf(int peer) => Replica(peer).History;

    /// <summary>Adds a peer with an empty disk.</summary>
    /// <returns>Its number.</returns>
    public int AddPeer() => _run.AddPeer(_run.Newest);

    /// <summary>Adds a peer that has another version of the application until it is upgraded.</summary>
    /// <param name="keeps">
    /// Whether the state after the upgrade keeps what matters of the state before it. Leave it out if nothing may change.
    /// </param>
    /// <param name="keepsCode">Leave it out: the compiler passes the function as you wrote it.</param>
    /// <returns>Its number.</returns>
    /// <exception cref="ArgumentException">The stores have different names.</exception>
    public int AddPeer<TOldStore, TOldState>(
        Func<TOldState, TState, bool>? keeps = null, [CallerArgumentExpression(nameof(keeps))] string keepsCode = "")
        where TOldStore : Store<TOldState>, ITableSource<TOldState> =>
        _run.AddPeer(ApplicationVersion<TOldState>.Of<TOldStore>(upgrade: UpgradeRule<TOldState>.From(keeps, keepsCode)));

    /// <summary>Lets a peer dispatch an action.</summary>
    /// <exception cref="ActionRefusedException">The action cannot be logged, for example because a verifier refuses it.</exception>
    /// <exception cref="InvalidOperationException">The peer is down.</exception>
    public Stamp Dispatch(int peer, object action)
    {
        ArgumentNullException.ThrowIfNull(action);
        if (!_run.Peers[peer].IsUp) throw new InvalidOperationException($"Peer {peer} is down. Start it first.");
        return _run.Dispatch(peer, action);
    }

    /// <summary>Lets a peer dispatch the action that a function makes from its present state.</summary>
    /// <inheritdoc cref="Dispatch(int, object)" path="/exception"/>
    public Stamp Dispatch(int peer, Func<TState, IGossipAction> prepare)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        return Dispatch(peer, prepare(this[peer]));
    }

    /// <summary>Lets a peer dispatch several actions as one update.</summary>
    /// <inheritdoc cref="Dispatch(int, object)" path="/exception"/>
    public Stamp Dispatch(int peer, IGossipAction first, IGossipAction second, params ReadOnlySpan<IGossipAction> more) =>
        Dispatch(peer, (IGossipAction[])[first, second, .. more]);

    /// <summary>Reads an action that a simulation has printed as bytes, because there is no short code for it.</summary>
    /// <param name="peer">The number of the peer that dispatches the action.</param>
    /// <param name="kind">The name of the action on the wire.</param>
    /// <param name="bytes">The action's canonical bytes in hexadecimal digits.</param>
    /// <exception cref="ArgumentException">The store of the peer has no action of this kind.</exception>
    public IGossipAction Read(int peer, string kind, string bytes) =>
        _run.Peers[peer].Version.Decode(kind, Convert.FromHexString(bytes));

    /// <summary>Lets time pass. Peers exchange updates, and do what is due. Disconnected peers stay offline.</summary>
    public void Run(TimeSpan time) => _run.Run(time);

    /// <summary>Cuts all connections of a peer, until <see cref="Connect(int)"/> or <see cref="Settle"/>.</summary>
    public void Disconnect(int peer) => _run.Disconnect(peer);

    /// <summary>Cuts the connection between two peers, until <see cref="Connect(int, int)"/> or <see cref="Settle"/>.</summary>
    public void Disconnect(int peer, int other) => _run.Disconnect(peer, other);

    /// <summary>Restores all connections of a peer.</summary>
    /// <exception cref="InvalidOperationException"><see cref="Settle"/> has done that already.</exception>
    public void Connect(int peer) => _run.Connect(peer);

    /// <summary>Restores the connection between two peers.</summary>
    /// <exception cref="InvalidOperationException"><see cref="Settle"/> has done that already.</exception>
    public void Connect(int peer, int other) => _run.Connect(peer, other);

    /// <summary>Stops a peer at once. It loses what is not on its disk yet, also actions that it has dispatched in this moment.</summary>
    public void Crash(int peer) => _run.Crash(peer);

    /// <summary>Starts a peer that has crashed.</summary>
    /// <exception cref="InvalidOperationException"><see cref="Settle"/> has done that already.</exception>
    public void Start(int peer) => _run.Start(peer);

    /// <summary>Makes a backup of a peer's disk.</summary>
    public void BackUp(int peer) => _run.Peers[peer].BackUp();

    /// <summary>Crashes a peer, and starts it again with the disk of its last backup.</summary>
    /// <exception cref="InvalidOperationException">There is no backup.</exception>
    public void Restore(int peer)
    {
        if (!_run.Peers[peer].HasBackup) throw new InvalidOperationException($"Peer {peer} has no backup. Make one first.");
        _run.Restore(peer);
    }

    /// <summary>Sets a peer's clock ahead, or back if the time is negative.</summary>
    public void JumpClock(int peer, TimeSpan by) => _run.JumpClock(peer, by);

    /// <summary>Sets how long each write to a peer's disk takes from now on.</summary>
    public void SlowDisk(int peer, TimeSpan write) => _run.SlowDisk(peer, write);

    /// <summary>
    /// Lets a peer cut its log, as <c>CutAsync</c> does: on all peers, a snapshot of its state takes the place of older updates. Updates that
    /// arrive later follow the snapshot. Time passes until the peer has merged all that it has received.
    /// </summary>
    /// <param name="peer">The number of the peer.</param>
    /// <param name="olderThan">The cut covers updates that are older than this. By default it covers all that the peer has.</param>
    /// <exception cref="CutRefusedException">The log cannot be cut. The message says why.</exception>
    /// <exception cref="InvalidOperationException">The peer is down.</exception>
    public void Cut(int peer, TimeSpan olderThan = default)
    {
        if (!_run.Peers[peer].IsUp) throw new InvalidOperationException($"Peer {peer} is down. Start it first.");
        _run.Cut(peer, olderThan);
    }

    /// <summary>Closes the store of a peer, and opens it with this version of the application.</summary>
    /// <exception cref="SimulationException">The upgrade has changed what it should keep.</exception>
    public void Upgrade(int peer) => _run.Upgrade(peer);

    /// <summary>
    /// Reconnects and starts all peers, ends all other faults, and lets the peers exchange what they lack. Then checks that peers of the
    /// same version have equal states, and that each can read its state back from its disk. A restored authority is resumed before.
    /// To let time pass while a peer stays offline, call <see cref="Run"/> instead.
    /// </summary>
    /// <exception cref="SimulationException">Some states are different. Or a reducer or guard has thrown.</exception>
    public void Settle() => _run.Settle();

    private SteppedReplica<TState> Replica(int peer) => _run.Peers[peer].Process switch
    {
        null => throw new InvalidOperationException($"Peer {peer} is down. Start it first."),
        PeerProcess<TState> process => process.Replica,
        _ => throw new InvalidOperationException($"Peer {peer} has another version of the application. Upgrade it first."),
    };
}
