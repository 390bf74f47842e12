using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Testing;

/// <summary>One version of the application under test, whatever its state type is.</summary>
internal abstract class ApplicationVersion
{
    /// <summary>The name of the store, which must be the same in all versions.</summary>
    public abstract string StoreName { get; }

    /// <summary>The names of the store and its state, as type arguments in C#.</summary>
    public abstract string TypeArguments { get; }

    /// <summary>The user's demand in C#: the invariant, or what an upgrade keeps. Empty if there is none.</summary>
    public abstract string DemandCode { get; }

    /// <summary>The user's condition for two consecutive states in C#. Empty if there is none.</summary>
    public abstract string TransitionCode { get; }

    /// <summary>Whether the store has an authority, which is peer 0.</summary>
    public abstract bool HasAuthority { get; }

    /// <summary>Whether peers can be upgraded from this version to a newer one.</summary>
    public abstract bool IsOld { get; }

    /// <summary>Opens the store of a peer from its disk.</summary>
    public abstract PeerProcess Open(PeerDisk disk, StoreOptions options, int seed, TimeSpan now);

    /// <summary>Whether this version has such an action, or all actions of a list.</summary>
    public bool Knows(object action) => action is IEnumerable<IGossipAction> actions ? actions.All(Has) : Has(action);

    /// <summary>Reads an action from its canonical bytes.</summary>
    public abstract IGossipAction Decode(string kind, ReadOnlySpan<byte> bytes);

    /// <summary>Writes an action, or a list of actions, as the arguments with which a simulated network dispatches it.</summary>
    public string ToCode(object action, int peer) => action is IEnumerable<IGossipAction> actions
        ? string.Join(", ", actions.Select(one => WriteAction(one, peer)))
        : WriteAction(action, peer);

    /// <summary>Whether this version has such an action.</summary>
    protected abstract bool Has(object action);

    /// <summary>Writes one action in C#.</summary>
    protected abstract string WriteAction(object action, int peer);
}

/// <summary>One version of the application under test.</summary>
/// <param name="table">The reducers.</param>
/// <param name="store">The type of the store.</param>
internal sealed class ApplicationVersion<TState>(ReplayTable<TState> table, Type store) : ApplicationVersion
{
    public override string StoreName => table.StoreName;

    public override string TypeArguments => $"{Text.NameOf(store)}, {Text.NameOf(typeof(TState))}";

    public override string DemandCode => Upgrade?.Code ?? Invariant?.Code ?? "";

    public override string TransitionCode => Transition?.Code ?? "";

    public override bool HasAuthority => table.HasAuthority;

    public ReplayTable<TState> Table => table;

    /// <summary>The condition for a peer's final states, one after the other; <see langword="null"/> if there is none.</summary>
    public Invariant<(TState Before, TState After)>? Transition { get; init; }

    /// <summary>The condition for every state that a peer shows; <see langword="null"/> if there is none.</summary>
    public Invariant<TState>? Invariant { get; init; }

    /// <summary>Makes the actions that peers of this version dispatch at random.</summary>
    public Func<Choices, SteppedReplica<TState>, int, object?>? Actions { get; init; }

    /// <summary>What an upgrade from this version must keep; <see langword="null"/> if this is the newest version.</summary>
    public UpgradeRule<TState>? Upgrade { get; init; }

    public static ApplicationVersion<TState> Of<TStore>(
        Invariant<TState>? invariant = null,
        Func<Choices, SteppedReplica<TState>, int, object?>? actions = null,
        UpgradeRule<TState>? upgrade = null,
        Invariant<(TState, TState)>? transition = null)
        where TStore : Store<TState>, ITableSource<TState> =>
        new(TStore.CreateTable(), typeof(TStore)) { Invariant = invariant, Actions = actions, Upgrade = upgrade, Transition = transition };

    public override bool IsOld => Upgrade is not null;

    public override PeerProcess Open(PeerDisk disk, StoreOptions options, int seed, TimeSpan now) => new PeerProcess<TState>(
        this, new SteppedReplica<TState>(table, options, disk.Self, disk.Proofs, disk.Cut, disk.Batches, seed, now));

    public override IGossipAction Decode(string kind, ReadOnlySpan<byte> bytes)
    {
        var index = table.Kinds.IndexOf(kind);
        if (index < 0) throw new ArgumentException($"The store '{table.StoreName}' has no action '{kind}'.", nameof(kind));
        var reader = new CborReader(bytes);
        return (IGossipAction)table.Read(index, ref reader);
    }

    protected override bool Has(object action) => table.KindOf(action) >= 0;

    protected override string WriteAction(object action, int peer)
    {
        if (CSharpLiteral.TryWrite(action) is { } literal) return literal;
        var kind = table.KindOf(action);
        var writer = new CborWriter(new byte[table.GetMaxSize(kind, action)]);
        table.Write(kind, action, ref writer);
        return $"network.Read({peer}, {CSharpLiteral.TryWrite(table.Kinds[kind])}, \"{Convert.ToHexStringLower(writer.Written)}\")";
    }
}

/// <summary>The user's condition for every state.</summary>
/// <param name="Holds">The predicate. If it throws, the state breaks the invariant, too.</param>
/// <param name="Code">The predicate as the user wrote it.</param>
internal sealed record Invariant<TState>(Func<TState, bool> Holds, string Code)
{
    public static Invariant<TState>? From(Func<TState, bool>? holds, string code) => holds is null ? null : new(holds, code);

    public static Invariant<(TState, TState)>? From(Func<TState, TState, bool>? holds, string code) =>
        holds is null ? null : new(states => holds(states.Item1, states.Item2), code);

    /// <summary>Says why a state breaks the invariant; <see langword="null"/> if it does not.</summary>
    public string? FindFault(TState state)
    {
        try
        {
            return Holds(state) ? null : "the invariant does not hold";
        }
        catch (Exception thrown)
        {
            return $"the invariant throws {thrown.GetType().Name}: {thrown.Message}";
        }
    }
}

/// <summary>What the upgrade of a peer must keep.</summary>
/// <param name="FindFault">Compares the states before and after. Returns what is wrong, or <see langword="null"/>.</param>
/// <param name="Code">The rule as the user wrote it; empty for the default.</param>
internal sealed record UpgradeRule<TOld>(Func<TOld, object, string?> FindFault, string Code)
{
    /// <param name="keeps">Whether the new state keeps what matters. If there is no such function, nothing may change.</param>
    /// <param name="code">The function as the user wrote it.</param>
    /// <param name="skipped">Is called with each member that only one version has, if there is no such function.</param>
    public static UpgradeRule<TOld> From<TNew>(Func<TOld, TNew, bool>? keeps, string code, Action<string>? skipped = null) => new(
        (before, after) =>
        {
            var difference = StateDifference.Find(before, after, keeps is null ? skipped : null);
            if (keeps is null ? difference is null : keeps(before, (TNew)after)) return null;
            var change = difference is null
                ? "changes no property"
                : $"changes {difference.Path} from {difference.First} to {difference.Second}";
            return keeps is null ? $"{change}." : $"{change}, and this does not hold: {code}";
        },
        keeps is null ? "" : code);
}
