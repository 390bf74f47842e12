using System.Net;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Scuttlegen.Crdt;

namespace Scuttlegen.Editors;

/// <summary>
/// The code editor CodeMirror 6, in which several people type at once:
/// <c>&lt;SharedCodeMirror Store="store" Text="n =&gt; n.Text" Action="edit =&gt; new Edited(edit)" /&gt;</c>.
/// </summary>
/// <typeparam name="TState">The state of the store.</typeparam>
public sealed class SharedCodeMirror<TState> : SharedEditor<TState>
{
    /// <summary>Puts an edit into an action. Its reducer applies the edit with <c>Apply(edit, context)</c>.</summary>
    [Parameter, EditorRequired]
    public Func<ReplicatedText.Edit, IGossipAction> Action { get; set; } = null!;

    /// <summary>
    /// The address of the application's own JavaScript module with CodeMirror, for languages, themes and other extensions. It exports
    /// <c>Compartment</c>, <c>EditorState</c>, <c>EditorView</c> and <c>extensions</c>. Default <see langword="null"/>: the package's
    /// own build, with line numbers and the default keys.
    /// </summary>
    [Parameter]
    public string? Module { get; set; }

    private protected override EditorScript Script => new("code-mirror.js", Module: Module);

    private protected override TextBinding<TState> Bind(Func<TState, ReplicatedText?> text) => new(text, Require(Action));

    // A browser drops the first newline in a pre.
    private protected override void BuildEditor(RenderTreeBuilder builder, TextExchange exchange, Action<ElementReference> capture) =>
        BuildFrame(builder, exchange, capture, "shared-code-mirror", $"<pre>\n{WebUtility.HtmlEncode(exchange.First.Text)}</pre>");
}
