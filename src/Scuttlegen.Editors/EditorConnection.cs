using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.Logging;
using Microsoft.JSInterop;

namespace Scuttlegen.Editors;

/// <summary>Carries the messages of an exchange between .NET and <c>connection.js</c>.</summary>
/// <param name="exchange">The exchange.</param>
/// <param name="fail">Gets the exceptions that a request causes in the application's code or in the store.</param>
/// <param name="logger">Gets a message if the browser cannot be reached.</param>
internal sealed class EditorConnection(TextExchange exchange, Action<Exception> fail, ILogger logger) : IAsyncDisposable
{
    private DotNetObjectReference<EditorConnection>? _self;
    private IJSObjectReference? _editor;
    private Task _attaching = Task.CompletedTask;
    private bool _isDisposed;

    /// <summary>Raised for each request of the editor.</summary>
    public event Action? Heard;

    [DynamicDependency(nameof(AnswerAsync))]
    public Task AttachAsync(IJSRuntime js, EditorScript script, ElementReference element, ElementReference overlay) =>
        _attaching = ReachAsync(async () =>
        {
            await using var module = await js.InvokeAsync<IJSObjectReference>("import", $"./_content/Scuttlegen.Editors/{script.File}");
            if (_isDisposed) return;
            _self = DotNetObjectReference.Create(this);
            _editor = await module.InvokeAsync<IJSObjectReference>(
                "attach", element, overlay, _self, ToJson(exchange.First), script.Module);

            // The editor has sent its first request before this method got the editor.
            await PushAsync();
        });

    public async Task<bool> FormatAsync(string key, string? value) =>
        !_isDisposed && _editor is { } editor && await editor.InvokeAsync<bool>("format", key, value);

    /// <summary>Lets the editor hand over the files of the next paste.</summary>
    public Task ReleaseFilesAsync() => ReachAsync(async () =>
    {
        await _attaching;
        if (!_isDisposed && _editor is { } editor) await editor.InvokeVoidAsync("releaseFiles");
    });

    /// <summary>Called by the editor.</summary>
    [JSInvokable]
    public async Task<JsonElement?> AnswerAsync(JsonElement request)
    {
        if (_isDisposed) return null;
        Heard?.Invoke();
        try
        {
            if (exchange.Answer(request.Deserialize(MessageJson.Default.Request)!) is not { } answer) return null;
            if (answer.Text is not null) logger.EditorReloaded();
            return ToJson(answer);
        }
        catch (Exception exception)
        {
            fail(exception);
            return null;
        }
    }

    /// <summary>Tells the editor if it should show something else.</summary>
    public Task PushAsync() => !_isDisposed && _editor is { } editor && exchange.TryPush() is { } patch
        ? ReachAsync(() => editor.InvokeVoidAsync("push", ToJson(patch)).AsTask())
        : Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        _isDisposed = true;

        // Blazor has reported a failure of attaching already.
        await _attaching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        await ReachAsync(async () =>
        {
            if (_editor is null) return;
            await _editor.InvokeVoidAsync("detach");
            await _editor.DisposeAsync();
        });
        _self?.Dispose();
    }

    private static JsonElement ToJson(Patch patch) => JsonSerializer.SerializeToElement(patch, MessageJson.Default.Patch);

    // A lost patch does no harm: an idle editor sends a request every few seconds.
    private async Task ReachAsync(Func<Task> call)
    {
        try
        {
            await call();
        }
        catch (Exception lost) when (lost is JSDisconnectedException or OperationCanceledException)
        {
            logger.EditorNotReached(lost.Message);
        }
    }
}
