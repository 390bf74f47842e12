namespace Scuttlegen;

/// <summary>
/// An action cannot be dispatched. The store, its history and its peers are unchanged. <c>TryDispatch</c> and <c>TryDispatchAsync</c>
/// return the <see cref="Cause"/> instead.
/// </summary>
public sealed class ActionRefusedException : ArgumentException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="kind">The action's kind.</param>
    /// <param name="message">What is wrong with the action, and what to do.</param>
    /// <param name="innerException">The exception of the codec, signer, verifier or reducer that refused the action, if any.</param>
    public ActionRefusedException(string kind, string message, Exception? innerException = null)
        : this(UnappliedCause.NotLogged(kind, message, innerException))
    {
    }

    internal ActionRefusedException(UnappliedCause cause)
        : base(Describe(cause), cause.Details.Thrown) => Cause = cause;

    /// <summary>Refuses an action for a value that its sender must correct.</summary>
    internal ActionRefusedException(string kind, string message, InvalidValue? invalid, Exception? thrown = null)
        : this(UnappliedCause.NotLogged(kind, message, thrown, invalid))
    {
    }

    /// <summary>The action's kind.</summary>
    public string Kind => Cause.Kind ?? ActionGroup.Kind;

    /// <summary>Why the action is refused, such as a guard and its reason.</summary>
    public UnappliedCause Cause { get; }

    /// <summary>Creates the exception for a signer that threw.</summary>
    internal static ActionRefusedException SignerThrew(string kind, Exception exception) =>
        new(kind, $"The action '{kind}' was not logged, because its signer threw {UnappliedCause.Describe(exception)}", exception);

    /// <summary>Creates the exception for a signer that returned <see langword="null"/>.</summary>
    internal static ActionRefusedException SignedAsNull(string kind) =>
        new(kind, $"The action '{kind}' was not logged, because its signer returned null. A signer must return the action to log.");

    private static string Describe(UnappliedCause cause) => cause switch
    {
        { Reason: UnappliedReason.NotLogged } => cause.Message,
        { Details.Thrown: not null } => $"The action '{cause.Kind}' was not logged. {cause}",
        _ => $"The action '{cause.Kind}' was not logged. {cause} To get this cause without an exception, call TryDispatch.",
    };
}
