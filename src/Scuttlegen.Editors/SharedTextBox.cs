using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.JSInterop;
using Scuttlegen.Crdt;
using Scuttlegen.Undo;

namespace Scuttlegen.Editors;

/// <summary>
/// A text box in which several people type at once. It edits a <see cref="ReplicatedText"/> in a store, and shows the carets of others:
/// <c>&lt;SharedTextBox Store="store" Text="n =&gt; n.Text" Action="edit =&gt; new Edited(edit)" /&gt;</c>. Works in every render mode, and
/// is read-only while the page is not interactive.
/// </summary>
/// <remarks>
/// One instance edits one text. If the page can change to another one, give the component a <c>@key</c>. Exceptions of the store and of the
/// functions in the parameters reach the nearest error boundary.
/// </remarks>
/// <typeparam name="TState">The state of the store.</typeparam>
public sealed class SharedTextBox<TState> : ComponentBase, IAsyncDisposable
{
    private Session? _session;
    private ElementReference _element, _overlay;

    /// <summary>The store.</summary>
    [Parameter, EditorRequired]
    public Store<TState> Store { get; set; } = null!;

    /// <summary>
    /// Finds the text in a state. Return <see langword="null"/> if it is gone, for example because somebody has removed its card. The box
    /// then keeps the last text, and is read-only.
    /// </summary>
    [Parameter, EditorRequired]
    public Func<TState, ReplicatedText?> Text { get; set; } = null!;

    /// <summary>Puts an edit into an action. Its reducer applies the edit with <c>Dot.From(context)</c>.</summary>
    [Parameter, EditorRequired]
    public Func<ReplicatedText.Edit, IGossipAction> Action { get; set; } = null!;

    /// <summary>
    /// The stack that Ctrl+Z and Ctrl+Y use. It needs an inverse for the action. Without a stack these keys do nothing, because the
    /// browser's own history would also remove the words of others.
    /// </summary>
    [Parameter]
    public UndoStack<TState>? Undo { get; set; }

    /// <summary>Whether the box is an <c>input</c>. Default <see langword="false"/>: it is a <c>textarea</c>.</summary>
    [Parameter]
    public bool SingleLine { get; set; }

    /// <summary>Says for a state whether the user may only read. This is a convenience: only guards protect the text.</summary>
    [Parameter]
    public Func<TState, bool>? ReadOnly { get; set; }

    /// <summary>Returns the name to show beside the caret of a key. Default <see langword="null"/>: carets have only colours.</summary>
    [Parameter]
    public Func<PeerId, string?>? NameOf { get; set; }

    /// <summary>Returns the hue of a key's caret, from 0 to 359. Default <see langword="null"/>: it is derived from the key.</summary>
    [Parameter]
    public Func<PeerId, int>? HueOf { get; set; }

    /// <summary>Gets each edit that would have no effect, with the reason. It is not dispatched, and vanishes from the box.</summary>
    [Parameter]
    public EventCallback<(ReplicatedText.Edit Edit, UnappliedCause Cause)> OnRefused { get; set; }

    /// <summary>Further attributes of the <c>textarea</c> or <c>input</c>, such as <c>id</c>, <c>class</c> and <c>aria-label</c>.</summary>
    [Parameter(CaptureUnmatchedValues = true)]
    public IReadOnlyDictionary<string, object>? AdditionalAttributes { get; set; }

    /// <summary>The <c>textarea</c> or <c>input</c>, once it is rendered. Use it to set the focus.</summary>
    public ElementReference Element => _element;

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    [Inject]
    private IServiceProvider Services { get; set; } = null!;

    /// <summary>Disconnects the box from the store.</summary>
    public ValueTask DisposeAsync() => Interlocked.Exchange(ref _session, null)?.DisposeAsync() ?? default;

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">A required parameter is missing.</exception>
    protected override void OnParametersSet()
    {
        if (Store is null || Text is null || Action is null)
            throw new InvalidOperationException("A SharedTextBox needs the parameters Store, Text and Action.");
        var binding = new TextBinding<TState>(Text, Action)
        {
            Undo = Undo,
            ReadOnly = ReadOnly,
            NameOf = NameOf,
            HueOf = HueOf,
            Refused = (edit, cause) => Start(() => OnRefused.InvokeAsync((edit, cause))),
        };
        if (_session is { } former && (former.Store != Store || former.IsSingleLine != SingleLine)) Start(() => DisposeAsync().AsTask());
        (_session ??= new Session(this, binding)).Text.Binding = binding;
        _session.Push();
    }

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        if (_session is not { } session) return;

        // These values never change, so Blazor never touches them again. A late render would swallow keys and move the caret.
        builder.OpenElement(0, session.IsSingleLine ? "input" : "textarea");
        builder.SetKey(session);
        builder.AddMultipleAttributes(1, AdditionalAttributes);
        builder.AddAttribute(2, "value", session.Exchange.InitialText);
        builder.AddAttribute(3, "readonly", session.Exchange.IsReadOnlyAtFirst || !RendererInfo.IsInteractive);
        builder.AddElementReferenceCapture(4, element => _element = element);
        builder.CloseElement();
        builder.OpenElement(5, "span");
        builder.AddAttribute(6, "class", "shared-carets");
        builder.AddAttribute(7, "aria-hidden", "true");
        builder.AddAttribute(8, "hidden", true);
        builder.AddElementReferenceCapture(9, element => _overlay = element);
        builder.CloseElement();
    }

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) => _session?.AttachAsync() ?? Task.CompletedTask;

    /// <summary>Runs work for which nobody waits, on the component's thread. Its exception reaches the error boundary.</summary>
    private void Start(Func<Task> work) => _ = InvokeAsync(async () =>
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

    /// <summary>One element, bound to one store.</summary>
    private sealed class Session : IAsyncDisposable
    {
        // An idle box sends a request every five seconds.
        private static readonly TimeSpan LongestSilence = TimeSpan.FromSeconds(15);

        private readonly SharedTextBox<TState> _box;
        private readonly SharedCarets _carets;
        private readonly BoxConnection _connection;
        private readonly ITimer _silence;
        private IDisposable? _subscription;

        public Session(SharedTextBox<TState> box, TextBinding<TState> binding)
        {
            var logger = box.Services.GetRequiredService<ILoggerFactory>().CreateLogger("Scuttlegen.Editors");
            (_box, Store, IsSingleLine) = (box, box.Store, box.SingleLine);
            _carets = new SharedCarets(Store, logger);
            Text = new StoreText<TState>(Store, _carets) { Binding = binding };
            Exchange = new TextExchange(Text, IsSingleLine);
            _connection = new BoxConnection(Exchange, box.DispatchExceptionAsync, logger);

            // Blazor Server keeps a circuit for minutes after its browser has gone. The caret should not stay that long.
            var time = box.Services.GetService<TimeProvider>() ?? TimeProvider.System;
            _silence = time.CreateTimer(_ => box.Start(HideCaretAsync), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            _connection.Heard += () => _silence.Change(LongestSilence, Timeout.InfiniteTimeSpan);
        }

        public Store<TState> Store { get; }

        public bool IsSingleLine { get; }

        public StoreText<TState> Text { get; }

        public TextExchange Exchange { get; }

        public Task AttachAsync()
        {
            if (_subscription is not null) return Task.CompletedTask;
            _subscription = Store.Subscribe(_ => Push());
            _carets.Watch(Push);
            return _connection.AttachAsync(_box.Js, _box._element, _box._overlay);
        }

        public void Push() => _box.Start(_connection.PushAsync);

        public ValueTask DisposeAsync()
        {
            _subscription?.Dispose();
            _silence.Dispose();
            _carets.Dispose();
            return _connection.DisposeAsync();
        }

        private Task HideCaretAsync()
        {
            _carets.Hide();
            return Task.CompletedTask;
        }
    }
}
