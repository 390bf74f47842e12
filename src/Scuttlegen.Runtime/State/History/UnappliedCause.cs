using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>Reasons why an update changes nothing.</summary>
public enum UnappliedReason
{
    /// <summary>This version of the application does not know the action's kind. A newer version may know it.</summary>
    UnknownKind,

    /// <summary>The payload is not an action of its kind, or the batch's body is damaged.</summary>
    Undecodable,

    /// <summary>The update is encrypted with a room key that this peer does not hold. It takes effect once the key is added.</summary>
    MissingRoomKey,

    /// <summary>A <see cref="VerifierAttribute"/> method refuses the update, or threw.</summary>
    Verifier,

    /// <summary>
    /// The update is a re-issue: its author wrote it again because a fork had cut off the original. But the original or another re-issue of
    /// it takes effect instead.
    /// </summary>
    Repeated,

    /// <summary>
    /// A <see cref="GuardAttribute"/> method refuses the update at its place in the order. A late update may change that.
    /// </summary>
    Guard,

    /// <summary>A reducer or a guard threw.</summary>
    Exception,

    /// <summary>The history is halted (<see cref="HistoryHalted"/>). The update is applied when the store is next opened.</summary>
    Halted,

    /// <summary>
    /// The action cannot be written: a value is missing, too large or unfit, or its signer has failed. No stored update has this reason.
    /// </summary>
    NotLogged,

    /// <summary>The authority has rejected the update for a reason of its own, which the detail gives.</summary>
    Authority,
}

/// <summary>Why an update changes nothing, or why an action would change nothing if it were dispatched.</summary>
/// <param name="Reason">The reason.</param>
/// <param name="Kind">The action's kind; <see langword="null"/> if it cannot be read.</param>
/// <param name="DecidedBy">
/// The guard or verifier that refuses the update, as <c>Type.Method</c>, or the id of the missing room key. <see langword="null"/> for all
/// other reasons, or if it is not known.
/// </param>
/// <param name="Detail">
/// The exception that was thrown, or what is wrong with the bytes; <see langword="null"/> if there is nothing to add. If several updates of
/// one kind cannot be decoded, all have the detail of the first.
/// </param>
public sealed record UnappliedCause(UnappliedReason Reason, string? Kind, string? DecidedBy = null, string? Detail = null)
{
    internal const string ConfirmationKind = "$confirmed";

    /// <summary>A sentence that describes the cause.</summary>
    public string Message => Reason switch
    {
        UnappliedReason.UnknownKind when IsRetired => $"The kind '{Kind}' is retired: the wire contract records it as removed.",
        UnappliedReason.UnknownKind when Kind is null => "This version does not know the kind of the update.",
        UnappliedReason.UnknownKind => $"This version does not know the kind '{Kind}'.",
        UnappliedReason.Undecodable when Kind is null => $"The batch cannot be decoded: {Detail}",
        UnappliedReason.Undecodable => $"The payload is not an action of the kind '{Kind}': {Detail}",
        UnappliedReason.MissingRoomKey when DecidedBy is null => "The update is encrypted with a room key that this peer does not hold.",
        UnappliedReason.MissingRoomKey => $"The update is encrypted with the room key {DecidedBy}, which this peer does not hold.",
        UnappliedReason.Verifier when DecidedBy is null => "A verifier refuses the update, or threw.",
        UnappliedReason.Verifier when Detail is null => $"The verifier '{DecidedBy}' refuses the update.",
        UnappliedReason.Verifier => $"The verifier '{DecidedBy}' threw {Detail}",
        UnappliedReason.Repeated => "The update repeats one that takes effect already.",
        UnappliedReason.Guard when DecidedBy is null && Detail is not null => Detail,
        UnappliedReason.Guard when Details.Invalid is { } invalid => $"The action breaks the rule '{DecidedBy}'. {invalid.Message}",
        UnappliedReason.Guard => $"The guard '{DecidedBy}' refuses the update.",
        UnappliedReason.Exception => $"A reducer or guard of '{Kind}' threw {Detail}",
        UnappliedReason.Halted => $"The history is halted: {Detail}",
        UnappliedReason.Authority => $"The authority rejects the update: {Detail}",
        _ => Detail ?? "The action cannot be logged.",
    };

    /// <summary>
    /// The name of the <see cref="IReason"/> that a guard or a decision has given, for example as the key of a translation. It is
    /// <see langword="null"/> if there is none, and on devices other than the author's.
    /// </summary>
    public string? ReasonKind => IsReasonWithheld ? null : GivenReason?.Kind;

    /// <summary>Returns the reason that a guard or a decision has given; <see langword="null"/> unless it has this type.</summary>
    /// <remarks>If a row breaks one of its rules, the reason is a <see cref="Tables.BrokenRule"/>.</remarks>
    /// <typeparam name="TReason">A record with <see cref="ReasonAttribute"/>.</typeparam>
    public TReason? As<TReason>()
        where TReason : class, IReason, IGossipAction<TReason> => typeof(TReason) == typeof(Tables.BrokenRule) && GivenReason is null
            ? Tables.BrokenRule.Of(Reason == UnappliedReason.Guard ? DecidedBy : null) as TReason
            : GivenReason?.Decode<TReason>();

    /// <inheritdoc/>
    public override string ToString() => ReasonKind is { } kind ? $"{Message} Reason: {kind}." : Message;

    internal EncodedReason? GivenReason { get; init; }

    internal RefusalDetails Details { get; init; }

    /// <summary>Whether this is a conditional patch in a store without an authority. No state would accept it.</summary>
    internal bool NeedsAuthority => Reason == UnappliedReason.Guard && DecidedBy?.Split('.') is [_, "NeedsAuthority"];

    /// <summary>Whether the cause depends on the state before the update, so that a late update can change it.</summary>
    internal bool DependsOnState => Reason is UnappliedReason.Guard or UnappliedReason.Exception;

    internal bool IsReasonWithheld => GivenReason is { Kind: "" };

    /// <summary>Whether another build, or a peer with more room keys or memory, may be able to read the update.</summary>
    internal bool IsUnreadable =>
        Reason is UnappliedReason.UnknownKind or UnappliedReason.Undecodable or UnappliedReason.MissingRoomKey or UnappliedReason.Halted;

    /// <summary>Whether the application has dropped the update's effect on purpose. Only an earlier build can read it.</summary>
    internal bool IsRetired { get; init; }

    /// <summary>Marks an update in which an authority decides others. It is no part of the history itself.</summary>
    internal static UnappliedCause Confirmation { get; } = new(UnappliedReason.Authority, ConfirmationKind);

    internal static UnappliedCause Repeated { get; } = new(UnappliedReason.Repeated, Kind: null);

    /// <summary>Whether the update has exhausted or killed this process. The verdict takes this mark over, so users never see it.</summary>
    internal bool IsPoison { get; init; }

    internal static UnappliedCause NotLogged(string kind, string message, Exception? thrown = null, InvalidValue? invalid = null) =>
        new(UnappliedReason.NotLogged, kind, Detail: message) { Details = new(thrown, invalid) };

    internal static UnappliedCause Exhausts(string? kind, Exception failure) => Poison(
        kind, failure.GetBaseException() is InsufficientExecutionStackException ? "it recurses too deeply." : "it needs too much memory.");

    internal static UnappliedCause Kills(string? kind) => Poison(kind, "the process has died twice while judging it.");

    internal static string Describe(Exception exception) => $"{exception.GetType().Name}: {exception.Message}";

    private static UnappliedCause Poison(string? kind, string detail) =>
        new(UnappliedReason.Authority, kind, Detail: detail) { IsPoison = true };
}
