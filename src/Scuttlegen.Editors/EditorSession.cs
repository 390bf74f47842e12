using Microsoft.Extensions.Logging;

namespace Scuttlegen.Editors;

/// <summary>One element, bound to one store.</summary>
internal sealed class EditorSession<TState> : IAsyncDisposable
{
    // An idle editor sends a request every five seconds.
    private static readonly TimeSpan LongestSilence = TimeSpan.FromSeconds(15);

    private readonly SharedCarets _carets;
    private readonly Action<Func<Task>> _start;
    private readonly ITimer _silence;
    private IDisposable? _subscription;

    /// <param name="store">The store.</param>
    /// <param name="script">The editor in the browser.</param>
    /// <param name="binding">What the application says about the text.</param>
    /// <param name="start">Runs work on the component's thread, and passes its exception to the error boundary.</param>
    /// <param name="time">The clock.</param>
    /// <param name="logger">The logger.</param>
    public EditorSession(
        Store<TState> store, EditorScript script, TextBinding<TState> binding, Action<Func<Task>> start, TimeProvider time, ILogger logger)
    {
        (Store, Script, _start) = (store, script, start);
        _carets = new SharedCarets(store, logger);
        Text = new StoreText<TState>(store, _carets) { Binding = binding };
        Exchange = new TextExchange(Text, script.IsSingleLine);
        Connection = new EditorConnection(Exchange, exception => start(() => Task.FromException(exception)), logger);

        // Blazor Server keeps a circuit for minutes after its browser has gone. The caret should not stay that long.
        _silence = time.CreateTimer(_ => start(HideCaretAsync), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        Connection.Heard += () => _silence.Change(LongestSilence, Timeout.InfiniteTimeSpan);
    }

    public Store<TState> Store { get; }

    public EditorScript Script { get; }

    public StoreText<TState> Text { get; }

    public TextExchange Exchange { get; }

    public EditorConnection Connection { get; }

    /// <summary>Begins to follow the store and the carets of others.</summary>
    /// <returns>Whether this was the first call.</returns>
    public bool TryWatch()
    {
        if (_subscription is not null) return false;
        _subscription = Store.Subscribe(_ => Push());
        _carets.Watch(Push);
        return true;
    }

    public void Push() => _start(Connection.PushAsync);

    public ValueTask DisposeAsync()
    {
        _subscription?.Dispose();
        _silence.Dispose();
        _carets.Dispose();
        return Connection.DisposeAsync();
    }

    private Task HideCaretAsync()
    {
        _carets.Hide();
        return Task.CompletedTask;
    }
}

/// <summary>Says which editor the browser shows. If it changes, the element is rendered anew.</summary>
/// <param name="File">The name of the script in <c>wwwroot</c>.</param>
/// <param name="IsSingleLine">Whether the editor cannot show line breaks.</param>
/// <param name="Module">The application's module that the script loads.</param>
internal sealed record EditorScript(string File, bool IsSingleLine = false, string? Module = null);
