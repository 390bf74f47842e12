using System.ComponentModel;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.JSInterop;
using Scuttlegen.Crdt;
using Scuttlegen.Undo;

namespace Scuttlegen.Editors;

/// <summary>
/// What <see cref="SharedTextBox{TState}"/>, <see cref="SharedQuill{TState}"/> and <see cref="SharedCodeMirror{TState}"/> have in common.
/// Each edits a <see cref="ReplicatedText"/> in a store, and shows the carets of others. Each works in every render mode, and is read-only
/// while the page is not interactive.
/// </summary>
/// <remarks>
/// One instance edits one text. If the page can change to another one, give the component a <c>@key</c>. Exceptions of the store and of the
/// functions in the parameters reach the nearest error boundary.
/// </remarks>
/// <typeparam name="TState">The state of the store.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class SharedEditor<TState> : ComponentBase, IAsyncDisposable
{
    private EditorSession<TState>? _session;
    private ElementReference _element, _overlay;

    private protected SharedEditor()
    {
    }

    /// <summary>The store.</summary>
    [Parameter, EditorRequired]
    public Store<TState> Store { get; set; } = null!;

    /// <summary>
    /// Finds the text in a state. Return <see langword="null"/> if it is gone, as when somebody has removed its card. The editor
    /// then keeps the last text, and is read-only.
    /// </summary>
    [Parameter, EditorRequired]
    public Func<TState, ReplicatedText?> Text { get; set; } = null!;

    /// <summary>
    /// The stack that Ctrl+Z and Ctrl+Y use. It needs an inverse for the action. Without a stack these keys do nothing, because the
    /// browser's own history would also remove the words of others.
    /// </summary>
    [Parameter]
    public UndoStack<TState>? Undo { get; set; }

    /// <summary>Says for a state whether the user may only read. This is a convenience: only guards protect the text.</summary>
    [Parameter]
    public Func<TState, bool>? ReadOnly { get; set; }

    /// <summary>Returns the name to show beside the caret of a key. Default <see langword="null"/>: carets have only colours.</summary>
    [Parameter]
    public Func<PeerId, string?>? NameOf { get; set; }

    /// <summary>Returns the hue of a key's caret, from 0 to 359. Default <see langword="null"/>: it is derived from the key.</summary>
    [Parameter]
    public Func<PeerId, int>? HueOf { get; set; }

    /// <summary>Gets each edit that would have no effect, with the reason. It is not dispatched, and vanishes from the editor.</summary>
    [Parameter]
    public EventCallback<(ReplicatedText.Edit Edit, UnappliedCause Cause)> OnRefused { get; set; }

    /// <summary>Further attributes of <see cref="Element"/>, such as <c>id</c>, <c>class</c> and <c>aria-label</c>.</summary>
    [Parameter(CaptureUnmatchedValues = true)]
    public IReadOnlyDictionary<string, object>? AdditionalAttributes { get; set; }

    /// <summary>The editor's outermost element, once it is rendered. Use it to set the focus.</summary>
    public ElementReference Element => _element;

    private protected abstract EditorScript Script { get; }

    private protected EditorConnection? Connection => _session?.Connection;

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    [Inject]
    private IServiceProvider Services { get; set; } = null!;

    /// <summary>Disconnects the editor from the store.</summary>
    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return Interlocked.Exchange(ref _session, null)?.DisposeAsync() ?? default;
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">A required parameter is missing.</exception>
    protected override void OnParametersSet()
    {
        var store = Require(Store);
        var binding = Bind(Require(Text)) with
        {
            Undo = Undo,
            ReadOnly = ReadOnly,
            NameOf = NameOf,
            HueOf = HueOf,
            Refused = (edit, cause) => Start(() => OnRefused.InvokeAsync((edit, cause))),
        };
        if (_session is { } former && (former.Store != store || former.Script != Script))
        {
            _session = null;
            Start(() => former.DisposeAsync().AsTask());
        }

        _session ??= new EditorSession<TState>(
            store, Script, binding, Start, Services.GetService<TimeProvider>() ?? TimeProvider.System,
            Services.GetRequiredService<ILoggerFactory>().CreateLogger("Scuttlegen.Editors"));
        _session.Text.Binding = binding;
        _session.Push();
    }

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        if (_session is not { } session) return;
        builder.OpenRegion(0);
        BuildEditor(builder, session.Exchange, element => _element = element);
        builder.CloseRegion();
        builder.OpenElement(1, "span");
        builder.SetKey(session);
        builder.AddAttribute(2, "class", "shared-carets");
        builder.AddAttribute(3, "aria-hidden", "true");
        builder.AddAttribute(4, "hidden", true);
        builder.AddElementReferenceCapture(5, element => _overlay = element);
        builder.CloseElement();
    }

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) =>
        _session is { } session && session.TryWatch()
            ? session.Connection.AttachAsync(Js, session.Script, _element, _overlay)
            : Task.CompletedTask;

    private protected abstract TextBinding<TState> Bind(Func<TState, ReplicatedText?> text);

    /// <summary>
    /// Renders the element with the text with which the exchange begins. That never changes, so Blazor never touches the content again. A
    /// late render would swallow keys and move the caret.
    /// </summary>
    private protected abstract void BuildEditor(RenderTreeBuilder builder, TextExchange exchange, Action<ElementReference> capture);

    /// <summary>Renders an element that a script fills with its editor.</summary>
    private protected void BuildFrame(
        RenderTreeBuilder builder, TextExchange exchange, Action<ElementReference> capture, string className, string html)
    {
        builder.OpenElement(0, "div");
        builder.SetKey(exchange);
        builder.AddAttribute(1, "role", "group");
        builder.AddAttribute(2, "tabindex", "-1");
        builder.AddMultipleAttributes(3, AdditionalAttributes);
        builder.AddAttribute(4, "class", $"{className} {AdditionalAttributes?.GetValueOrDefault("class")}".TrimEnd());
        builder.AddElementReferenceCapture(5, capture);
        builder.AddMarkupContent(6, html);
        builder.CloseElement();
    }

    private protected T Require<T>(T? parameter, [CallerArgumentExpression(nameof(parameter))] string name = "")
        where T : class =>
        parameter ?? throw new InvalidOperationException($"A {GetType().Name.Split('`')[0]} needs the parameter {name}.");

    /// <summary>Runs work for which nobody waits, on the component's thread. Its exception reaches the error boundary.</summary>
    private protected void Start(Func<Task> work) => _ = InvokeAsync(async () =>
    {
        try
        {
            await work();
        }
        catch (Exception exception)
        {
            await DispatchExceptionAsync(exception);
        }
    });
}
