using System.Collections.Immutable;
using Scuttlegen.Runtime;

namespace Scuttlegen.Testing;

/// <summary>The open store of a simulated peer, whatever its state type is.</summary>
internal abstract class PeerProcess
{
    public abstract Source Source { get; }

    public abstract ulong DigestHash { get; }

    public abstract ulong CutHash { get; }

    public abstract bool IsConverging { get; }

    public abstract TimeSpan NextDeadline { get; }

    public abstract object State { get; }

    /// <summary>Makes a random action from the present state; <see langword="null"/> if there is nothing to do.</summary>
    public abstract object? DrawAction(Choices random, int peer);

    /// <inheritdoc cref="SteppedReplica{TState}.TryResume"/>
    public abstract bool TryResume();

    public abstract Stamp Dispatch(object action, DateTimeOffset wallClock);

    /// <summary>Cuts the log, unless the peer still has to store or merge updates.</summary>
    /// <returns>Whether it is done.</returns>
    /// <exception cref="CutRefusedException">The log cannot be cut.</exception>
    public abstract bool TryCut(CutOptions options, DateTimeOffset wallClock);

    public abstract void Receive(byte[] frame, TimeSpan now);

    public abstract SteppedTurn EndTurn(TimeSpan now);

    public abstract void Stored();

    /// <summary>Says why the present state breaks the invariant; <see langword="null"/> if it does not.</summary>
    public abstract string? FindBrokenInvariant();

    /// <summary>
    /// Says how the state differs from that of another peer of the same version with the same updates; <see langword="null"/> if it does
    /// not.
    /// </summary>
    public abstract string? FindDivergence(PeerProcess other);

    /// <summary>
    /// Says what an upgrade to <paramref name="upgraded"/> has changed although it should not; <see langword="null"/> if nothing.
    /// </summary>
    public abstract string? FindUpgradeFault(PeerProcess upgraded);

    /// <summary>The rules of its version, as the generator describes them.</summary>
    public abstract string Contract { get; }

    /// <summary>The number of updates in the history, and of those that a cut covers.</summary>
    public abstract long UpdateCount { get; }

    /// <summary>The updates that change nothing, by cause.</summary>
    public abstract ImmutableArray<UnappliedUpdates> Unapplied();
}

/// <summary>The open store of a simulated peer.</summary>
internal sealed class PeerProcess<TState>(ApplicationVersion<TState> version, SteppedReplica<TState> replica) : PeerProcess
{
    private TState? _checked;
    private bool _hasChecked;
    private TState _final = replica.FinalState;

    public override Source Source => replica.Source;

    public override ulong DigestHash => replica.DigestHash;

    public override ulong CutHash => replica.CutHash;

    public override bool IsConverging => replica.IsConverging;

    public override TimeSpan NextDeadline => replica.NextDeadline;

    public override object State => replica.State!;

    public SteppedReplica<TState> Replica => replica;

    public override long UpdateCount => replica.History.Count + replica.UpdatesCut;

    public override object? DrawAction(Choices random, int peer)
    {
        // A lazy sequence would draw other actions each time it is read.
        var action = version.Actions?.Invoke(random, replica, peer);
        if (action is IEnumerable<IGossipAction> several) action = several.ToArray();
        return action is null || version.Knows(action)
            ? action
            : throw new ArgumentException(
                $"The store '{version.StoreName}' lacks some of these actions, or they are local actions, which simulations do not "
                + $"dispatch: {ReflectedValue.Print(action)}");
    }

    public override Stamp Dispatch(object action, DateTimeOffset wallClock) => replica.Dispatch(action, wallClock);

    public override bool TryCut(CutOptions options, DateTimeOffset wallClock) => replica.TryCut(options, wallClock);

    public override void Receive(byte[] frame, TimeSpan now) => replica.Receive(frame, now);

    public override SteppedTurn EndTurn(TimeSpan now) => replica.EndTurn(now);

    public override void Stored() => replica.Stored();

    public override bool TryResume() => replica.TryResume();

    public override string? FindBrokenInvariant() => FindBrokenState() ?? FindBrokenTransition();

    private string? FindBrokenTransition()
    {
        if (version.Transition is not { } transition) return null;
        (var before, _final) = (_final, replica.FinalState);
        return (typeof(TState).IsValueType || !ReferenceEquals(before, _final)) && transition.FindFault((before, _final)) is { } fault
            ? $"{fault}: {transition.Code}\nIt showed {ReflectedValue.Print(before)}\nand then {ReflectedValue.Print(_final)}"
            : null;
    }

    private string? FindBrokenState()
    {
        if (version.Invariant is not { } invariant) return null;
        var state = replica.State;
        if (_hasChecked && !typeof(TState).IsValueType && ReferenceEquals(state, _checked)) return null;
        (_checked, _hasChecked) = (state, true);
        return invariant.FindFault(state) is { } fault
            ? $"{fault}: {invariant.Code}\nIt shows {ReflectedValue.Print(state)}"
            : null;
    }

    public override string? FindDivergence(PeerProcess other)
    {
        var others = ((PeerProcess<TState>)other).Replica;

        // Without a canonical form, the store's own comparison may take equal states for different ones.
        var isSame = replica.HasStateOf(others)
            || (!version.Table.HasStateCodec && StateDifference.Find(replica.FinalState, others.FinalState) is null);
        return isSame ? null : Divergence.Explain(version.Table, replica, others);
    }

    public override string? FindUpgradeFault(PeerProcess upgraded)
    {
        if (version.Upgrade?.FindFault(replica.State, upgraded.State) is not { } fault) return null;
        var kinds = replica.History.SelectMany(static update => update.GetParts()).Select(static part => part.Kind);
        return DrawNames.FindChange(Contract, upgraded.Contract, kinds) is { } change ? $"{fault}\n{change}" : fault;
    }

    public override string Contract => version.Table.Contract;

    public override ImmutableArray<UnappliedUpdates> Unapplied() => replica.History.SummarizeUnapplied();
}
