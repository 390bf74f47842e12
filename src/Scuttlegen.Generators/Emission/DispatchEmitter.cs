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
    private const string ReturnsText = "<returns>Its place in the one order that every peer agrees on.</returns>";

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
        $"Signs {Cref} with <c>{signer.DisplayName}</c>, then reduces it here, and completes when it is durable, "
        + "before any other peer can see it.",
        "<remarks>Actions that are signed asynchronously are reduced in the order of the calls, whichever is signed first.</remarks>",
        ActionText,
        "<param name=\"cancellationToken\">Gives up signing, or waiting; once it is reduced, the update may be stored all the same."
        + "</param>",
        ReturnsText);

    private void EmitGossiped()
    {
        const string TokenText = "<param name=\"cancellationToken\">Gives up waiting; the update may be stored all the same.</param>";
        var makes = $"Makes {Cref} from the state it will be reduced on here, with nothing in between";
        Method(
            $"{Stamp} Dispatch({_action.Type} action)", $"DispatchCore({_index}, action)",
            $"Reduces {Cref} here at once, and on every peer soon, in one order everywhere.", ActionText, ReturnsText);
        EmitCanDispatch();
        Method(
            $"{LaterStamp} DispatchAsync({_action.Type} action, {Token})", $"DispatchCoreAsync({_index}, action, cancellationToken)",
            $"Reduces {Cref} here at once, and completes when it is durable, before any other peer can see it.",
            ActionText, TokenText, ReturnsText);
        Method(
            $"{Stamp} Dispatch({Prepare})", $"DispatchCore<{_action.Type}>({_index}, prepare)",
            $"{makes}, and reduces it.", PrepareText, ReturnsText);
        Method(
            $"{LaterStamp} DispatchAsync({Prepare}, {Token})", $"DispatchCoreAsync<{_action.Type}>({_index}, prepare, cancellationToken)",
            $"{makes}, reduces it, and completes when it is durable.", PrepareText, TokenText, ReturnsText);
    }

    private void EmitLocal()
    {
        const string Returns = "<returns>Its place in this peer's order; no other peer knows of it.</returns>";
        Method(
            $"{Stamp} Dispatch({_action.Type} action)", $"DispatchCore({_index}, action)",
            $"Reduces {Cref} on this peer only: it is neither gossiped nor stored.", ActionText, Returns);
        EmitCanDispatch();
        Method(
            $"{Stamp} Dispatch({Prepare})", $"DispatchCore<{_action.Type}>({_index}, prepare)",
            $"Makes {Cref} from the state it will be reduced on, with nothing in between, and reduces it on this peer only.",
            PrepareText, Returns);
    }

    private void EmitCanDispatch()
    {
        if (_store.DeclaresCanDispatch) return;
        var wouldCount = $"Whether {Cref} would count if it were dispatched now";
        Method(
            $"bool CanDispatch({_action.Type} action)", $"CanDispatchCore({_index}, action, out _)",
            $"{wouldCount}: no verifier or guard refuses it, and no reducer throws. Nothing is logged.", ActionText);
        Method(
            $"bool CanDispatch({_action.Type} action, {Cause})", $"CanDispatchCore({_index}, action, out cause)",
            $"{wouldCount}, and why not. A late update of somebody else may still change that.",
            ActionText, "<param name=\"cause\">What keeps it from counting: the guard that refuses it, for one.</param>");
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
