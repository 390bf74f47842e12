using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.AspNetCore.Components.Rendering;
using Scuttlegen.Crdt;

namespace Scuttlegen.Editors;

/// <summary>
/// The rich-text editor Quill 2, in which several people type and format at once: <c>&lt;SharedQuill Store="store" Text="n =&gt; n.Text"
/// Marks="n =&gt; n.Marks" Action="(edit, marks) =&gt; new Edited(edit, marks)" /&gt;</c>.
/// </summary>
/// <remarks>
/// It shows the keys that <see cref="TextMarks"/> knows, and links that begin with <c>http://</c>, <c>https://</c> or <c>mailto:</c>.
/// Other marks stay in the state, unseen. Of pasted HTML, only the text and these formats are kept. A notice below the text says what
/// else a paste held.
/// </remarks>
/// <typeparam name="TState">The state of the store.</typeparam>
public sealed class SharedQuill<TState> : SharedEditor<TState>
{
    private (TextExchange Exchange, string Html)? _first;

    /// <summary>Finds the text's marks in a state. <see langword="null"/> stands for <see cref="TextMarks.Empty"/>.</summary>
    [Parameter, EditorRequired]
    public Func<TState, TextMarks?> Marks { get; set; } = null!;

    /// <summary>Puts both edits into an action. Its reducer applies each with <c>Apply(edit, context)</c>.</summary>
    [Parameter, EditorRequired]
    public Func<ReplicatedText.Edit, TextMarks.Edit?, IGossipAction> Action { get; set; } = null!;

    /// <summary>
    /// Gets each picture or other file that the user pastes or drops, one at a time. A file can be read until the handler's task ends.
    /// Without a handler, the user is told that files were left out.
    /// </summary>
    [Parameter]
    public EventCallback<IBrowserFile> OnFile { get; set; }

    private protected override EditorScript Script => new("quill.js");

    /// <summary>Formats what the user has selected, as the toolbar does. Use it for comments, and for buttons of your own.</summary>
    /// <param name="key">The format's key, such as <c>bold</c>, <c>block</c> or <c>comment:</c> with an id.</param>
    /// <param name="value">Its value; <see langword="null"/> removes the format.</param>
    /// <returns>
    /// <see langword="false"/> if nothing is selected, or if the editor is read-only or not shown. A block needs only a caret.
    /// </returns>
    /// <exception cref="ArgumentException"><paramref name="key"/> is <see langword="null"/> or empty.</exception>
    public Task<bool> FormatSelectionAsync(string key, string? value)
    {
        ArgumentException.ThrowIfNullOrEmpty(key);
        return Connection?.FormatAsync(key, value) ?? Task.FromResult(false);
    }

    private protected override TextBinding<TState> Bind(Func<TState, ReplicatedText?> text) => new(text, Require(Marks), Require(Action));

    private protected override void BuildEditor(RenderTreeBuilder builder, TextExchange exchange, Action<ElementReference> capture)
    {
        if (_first?.Exchange != exchange) _first = (exchange, exchange.FirstDocument.Marks.ToHtml(exchange.FirstDocument.Text));
        BuildFrame(builder, exchange, capture, "shared-quill", _first.Value.Html);
        if (!OnFile.HasDelegate) return;
        builder.OpenComponent<InputFile>(7);
        builder.AddComponentParameter(8, nameof(InputFile.OnChange), EventCallback.Factory.Create<InputFileChangeEventArgs>(this, Take));
        builder.AddComponentParameter(9, "hidden", true);
        builder.AddComponentParameter(10, "multiple", true);
        builder.CloseComponent();
    }

    private void Take(InputFileChangeEventArgs pasted) => Start(async () =>
    {
        var connection = Connection;
        foreach (var file in pasted.GetMultipleFiles(pasted.FileCount))
        {
            if (connection == Connection) await OnFile.InvokeAsync(file);
        }

        if (connection is not null) await connection.ReleaseFilesAsync();
    });
}
