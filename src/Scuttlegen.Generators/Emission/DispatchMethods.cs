using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>Decides which methods take an action.</summary>
internal enum DispatchMode
{
    Gossiped,
    Local,
    Signed,
}

/// <param name="Target">The method of the runtime that it calls, with the kind's index before <paramref name="Arguments"/>.</param>
internal sealed record DispatchMethod(string Result, string Name, string Parameters, string Target, string Arguments, string Documentation);

/// <summary>The methods that dispatch an action, with their documentation.</summary>
/// <param name="state">The type of the store's state.</param>
/// <param name="declaresCanDispatch">Whether the user has written a member of that name.</param>
/// <param name="type">The action's type, or a type parameter.</param>
internal sealed class DispatchMethods(string state, bool declaresCanDispatch, string type)
{
    private const string Stamp = "global::Scuttlegen.Stamp";
    private const string LaterStamp = $"global::System.Threading.Tasks.ValueTask<{Stamp}>";
    private const string Token = "global::System.Threading.CancellationToken cancellationToken = default";
    private const string Cause =
        "[global::System.Diagnostics.CodeAnalysis.NotNullWhen(false)] out global::Scuttlegen.UnappliedCause? cause";

    private const string ActionText = "<param name=\"action\">The action.</param>";
    private const string PrepareText = "<param name=\"prepare\">Makes the action from the current state.</param>";
    private const string ReturnsText = $"<returns>The stamp, which identifies the update on every peer.</returns>\n/// {RefusedText}";
    private const string RefusedText = "<exception cref=\"global::Scuttlegen.ActionRefusedException\">The action is refused, and is not "
        + "stored. With an authority, an action that only a guard refuses is stored, and the authority decides.</exception>";

    public DispatchMethods(StoreModel store, string type)
        : this(store.State.Name, store.DeclaresCanDispatch, type)
    {
    }

    private string Prepare => $"global::System.Func<{state}, {type}> prepare";

    public static DispatchMode ModeOf(KindBinding kind) =>
        kind.Action.IsLocal ? DispatchMode.Local : kind.Hooks.Signer is { IsAsync: true } ? DispatchMode.Signed : DispatchMode.Gossiped;

    public IEnumerable<DispatchMethod> Of(DispatchMode mode) => mode switch
    {
        DispatchMode.Signed => [Signed()],
        DispatchMode.Local => Local(),
        _ => Gossiped(),
    };

    private DispatchMethod Signed() => new(
        LaterStamp, "DispatchAsync", $"{type} action, {Token}", "DispatchSignedCoreAsync", "action, cancellationToken",
        Document(
            "Signs an action with its signer, and dispatches it. Completes when it is stored, before any other peer can see it.",
            "<remarks>Actions that are signed asynchronously are applied in the order of the calls, whichever is signed first.</remarks>",
            ActionText,
            "<param name=\"cancellationToken\">Cancels the signing or the wait. An action that was applied may still be stored.</param>",
            ReturnsText));

    private DispatchMethod[] Gossiped()
    {
        const string TokenText = "<param name=\"cancellationToken\">Cancels the wait. The update may still be stored.</param>";
        const string Makes = "Makes an action from the current state, and dispatches it before any other update is applied";
        return
        [
            Dispatch("Applies an action to the state at once. It is stored and sent to other peers in the background.", ReturnsText),
            .. CanDispatch(),
            new(
                LaterStamp, "DispatchAsync", $"{type} action, {Token}", "DispatchCoreAsync", "action, cancellationToken",
                Document(
                    "Applies an action to the state at once. Completes when it is stored, before any other peer can see it.",
                    ActionText, TokenText, ReturnsText)),
            DispatchPrepared($"{Makes}.", ReturnsText),
            new(
                LaterStamp, "DispatchAsync", $"{Prepare}, {Token}", $"DispatchCoreAsync<{type}>", "prepare, cancellationToken",
                Document($"{Makes}. Completes when it is stored.", PrepareText, TokenText, ReturnsText)),
        ];
    }

    private DispatchMethod[] Local()
    {
        const string Returns = "<returns>The stamp of the action. Only this peer knows it.</returns>\n"
            + "/// <exception cref=\"global::Scuttlegen.ActionRefusedException\">The action is refused.</exception>";
        return
        [
            Dispatch("Applies an action on this peer only. It is neither sent nor stored.", Returns),
            new(
                "global::Scuttlegen.UnappliedCause?", "TryDispatch", $"{type} action", "TryDispatchCore", "action",
                Document(
                    "Applies an action on this peer only, unless it is refused. It is neither sent nor stored.",
                    ActionText, "<returns>Why it is refused; <see langword=\"null\"/> if it has taken effect.</returns>")),
            .. CanDispatch(),
            DispatchPrepared(
                "Makes an action from the current state, and applies it before any other update. It is neither sent nor stored.", Returns),
        ];
    }

    private DispatchMethod Dispatch(string summary, string returns) =>
        new(Stamp, "Dispatch", $"{type} action", "DispatchCore", "action", Document(summary, ActionText, returns));

    private DispatchMethod DispatchPrepared(string summary, string returns) =>
        new(Stamp, "Dispatch", Prepare, $"DispatchCore<{type}>", "prepare", Document(summary, PrepareText, returns));

    private DispatchMethod[] CanDispatch() => declaresCanDispatch ? [] :
    [
        new(
            "bool", "CanDispatch", $"{type} action", "CanDispatchCore", "action, out _",
            Document(
                "Whether an action would take effect now: no verifier or guard refuses it, and no reducer throws. Nothing is logged.",
                ActionText)),
        new(
            "bool", "CanDispatch", $"{type} action, {Cause}", "CanDispatchCore", "action, out cause",
            Document(
                "Whether an action would take effect now, and if not, why. A late update from another peer may still change that.",
                ActionText, "<param name=\"cause\">Why it would have no effect, such as the guard that refuses it.</param>")),
    ];

    private static string Document(string summary, params string[] more) =>
        $"/// <summary>{summary}</summary>\n/// {string.Join("\n/// ", more)}";
}
