using System.Globalization;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Emission;

/// <summary>
/// Prints the methods that a store has for each action. There may be thousands, so each is one call into the runtime, which checks the
/// arguments. None calls another: the compiler would try all overloads for each.
/// </summary>
internal sealed class DispatchEmitter
{
    private const string Stamp = "global::Scuttlegen.Stamp";
    private const string LaterStamp = $"global::System.Threading.Tasks.ValueTask<{Stamp}>";
    private const string Token = "global::System.Threading.CancellationToken cancellationToken = default";
    private const string Cause =
        "[global::System.Diagnostics.CodeAnalysis.NotNullWhen(false)] out global::Scuttlegen.UnappliedCause? cause";

    private const string ActionText = "<param name=\"action\">The action.</param>";
    private const string PrepareText = "<param name=\"prepare\">Makes the action from the current state.</param>";
    private const string ReturnsText = "<returns>The stamp, which identifies the update on every peer.</returns>";

    private readonly IndentedWriter _writer;
    private readonly StoreModel _store;
    private readonly ActionFacts _action;
    private readonly string _index;

    private DispatchEmitter(IndentedWriter writer, StoreModel store, ActionFacts action, int index) =>
        (_writer, _store, _action, _index) = (writer, store, action, index.ToString(CultureInfo.InvariantCulture));

    // A cref cannot have type arguments.
    private string Cref => _action.Type.IndexOf('<') < 0
        ? $"<see cref=\"{_action.Type}\"/>"
        : $"<c>{_action.ShortName.Replace("<", "&lt;").Replace(">", "&gt;")}</c>";

    private string Prepare => $"global::System.Func<{_store.State.Name}, {_action.Type}> prepare";

    public static void Emit(IndentedWriter writer, StoreBinding binding)
    {
        var index = 0;
        foreach (var kind in binding.Kinds)
        {
            var methods = new DispatchEmitter(writer, binding.Store, kind.Action, index++);
            if (kind.Hooks.Signer is { IsAsync: true } signer) methods.EmitSigned(signer);
            else methods.EmitGossiped();
        }

        foreach (var kind in binding.LocalKinds) new DispatchEmitter(writer, binding.Store, kind.Action, index++).EmitLocal();
    }

    private void EmitSigned(HookModel signer) => Method(
        $"{LaterStamp} DispatchAsync({_action.Type} action, {Token})",
        $"DispatchSignedCoreAsync({_index}, action, cancellationToken)",
        $"Signs {Cref} with <c>{signer.DisplayName}</c>, and dispatches it. Completes when it is stored, "
        + "before any other peer can see it.",
        "<remarks>Actions that are signed asynchronously are applied in the order of the calls, whichever is signed first.</remarks>",
        ActionText,
        "<param name=\"cancellationToken\">Cancels the signing or the wait. An action that was applied may still be stored."
        + "</param>",
        ReturnsText);

    private void EmitGossiped()
    {
        const string TokenText = "<param name=\"cancellationToken\">Cancels the wait. The update may still be stored.</param>";
        var makes = $"Makes {Cref} from the current state, and dispatches it before any other update is applied";
        Method(
            $"{Stamp} Dispatch({_action.Type} action)", $"DispatchCore({_index}, action)",
            $"Applies {Cref} to the state at once. It is stored and sent to other peers in the background.", ActionText, ReturnsText);
        EmitCanDispatch();
        Method(
            $"{LaterStamp} DispatchAsync({_action.Type} action, {Token})", $"DispatchCoreAsync({_index}, action, cancellationToken)",
            $"Applies {Cref} to the state at once. Completes when it is stored, before any other peer can see it.",
            ActionText, TokenText, ReturnsText);
        Method(
            $"{Stamp} Dispatch({Prepare})", $"DispatchCore<{_action.Type}>({_index}, prepare)",
            $"{makes}.", PrepareText, ReturnsText);
        Method(
            $"{LaterStamp} DispatchAsync({Prepare}, {Token})", $"DispatchCoreAsync<{_action.Type}>({_index}, prepare, cancellationToken)",
            $"{makes}. Completes when it is stored.", PrepareText, TokenText, ReturnsText);
    }

    private void EmitLocal()
    {
        const string Returns = "<returns>The stamp of the action. Only this peer knows it.</returns>";
        Method(
            $"{Stamp} Dispatch({_action.Type} action)", $"DispatchCore({_index}, action)",
            $"Applies {Cref} on this peer only. It is neither sent nor stored.", ActionText, Returns);
        EmitCanDispatch();
        Method(
            $"{Stamp} Dispatch({Prepare})", $"DispatchCore<{_action.Type}>({_index}, prepare)",
            $"Makes {Cref} from the current state, and applies it before any other update. It is neither sent nor stored.",
            PrepareText, Returns);
    }

    private void EmitCanDispatch()
    {
        if (_store.DeclaresCanDispatch) return;
        var wouldCount = $"Whether {Cref} would take effect now";
        Method(
            $"bool CanDispatch({_action.Type} action)", $"CanDispatchCore({_index}, action, out _)",
            $"{wouldCount}: no verifier or guard refuses it, and no reducer throws. Nothing is logged.", ActionText);
        Method(
            $"bool CanDispatch({_action.Type} action, {Cause})", $"CanDispatchCore({_index}, action, out cause)",
            $"{wouldCount}, and if not, why. A late update from another peer may still change that.",
            ActionText, "<param name=\"cause\">Why it would have no effect, such as the guard that refuses it.</param>");
    }

    private void Method(string signature, string call, string summary, params string[] documentation)
    {
        _writer.Line().Line($"/// <summary>{summary}</summary>");
        foreach (var line in documentation) _writer.Line("/// " + line);
        foreach (var mark in _action.Marks) _writer.Line(mark);
        _writer.Line($"{(_action.IsPublic || !_store.IsPublic ? "public" : "internal")} {signature} =>")
            .Indent()
            .Line(call + ";")
            .Unindent();
    }
}
