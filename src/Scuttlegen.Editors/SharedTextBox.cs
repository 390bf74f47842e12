using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Scuttlegen.Crdt;

namespace Scuttlegen.Editors;

/// <summary>
/// A <c>textarea</c> or <c>input</c> in which several people type at once:
/// <c>&lt;SharedTextBox Store="store" Text="n =&gt; n.Text" Action="edit =&gt; new Edited(edit)" /&gt;</c>.
/// </summary>
/// <typeparam name="TState">The state of the store.</typeparam>
public sealed class SharedTextBox<TState> : SharedEditor<TState>
{
    /// <summary>Puts an edit into an action. Its reducer applies the edit with <c>Apply(edit, context)</c>.</summary>
    [Parameter, EditorRequired]
    public Func<ReplicatedText.Edit, IGossipAction> Action { get; set; } = null!;

    /// <summary>Whether the box is an <c>input</c>. Default <see langword="false"/>: it is a <c>textarea</c>.</summary>
    [Parameter]
    public bool SingleLine { get; set; }

    private protected override EditorScript Script => new("text-box.js", SingleLine);

    private protected override TextBinding<TState> Bind(Func<TState, ReplicatedText?> text) => new(text, Require(Action));

    private protected override void BuildEditor(RenderTreeBuilder builder, TextExchange exchange, Action<ElementReference> capture)
    {
        builder.OpenElement(0, SingleLine ? "input" : "textarea");
        builder.SetKey(exchange);
        builder.AddMultipleAttributes(1, AdditionalAttributes);
        builder.AddAttribute(2, "value", exchange.First.Text);
        builder.AddAttribute(3, "readonly", exchange.First.IsReadOnly || !RendererInfo.IsInteractive);
        builder.AddElementReferenceCapture(4, capture);
        builder.CloseElement();
    }
}
