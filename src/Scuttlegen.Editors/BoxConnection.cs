using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.Logging;
using Microsoft.JSInterop;

namespace Scuttlegen.Editors;

/// <summary>Carries the messages of an exchange between .NET and <c>text-box.js</c>.</summary>
/// <param name="exchange">The exchange.</param>
/// <param name="fail">Gets the exceptions that a request causes in the application's code or in the store.</param>
/// <param name="logger">Gets a message if the browser cannot be reached.</param>
internal sealed class BoxConnection(TextExchange exchange, Func<Exception, Task> fail, ILogger logger) : IAsyncDisposable
{
    private const string Script = "./_content/Scuttlegen.Editors/text-box.js";

    private DotNetObjectReference<BoxConnection>? _self;
    private IJSObjectReference? _box;
    private Task _attaching = Task.CompletedTask;
    private bool _isDisposed;

    /// <summary>Raised for each request of the box.</summary>
    public event Action? Heard;

    [DynamicDependency(nameof(AnswerAsync))]
    public Task AttachAsync(IJSRuntime js, ElementReference element, ElementReference overlay) => _attaching = ReachAsync(async () =>
    {
        await using var script = await js.InvokeAsync<IJSObjectReference>("import", Script);
        if (_isDisposed) return;
        _self = DotNetObjectReference.Create(this);
        _box = await script.InvokeAsync<IJSObjectReference>("attach", element, overlay, _self, exchange.InitialText);

        // The box has sent its first request before this method got the box.
        await PushAsync();
    });

    /// <summary>Called by the box.</summary>
    [JSInvokable]
    public async Task<JsonElement?> AnswerAsync(JsonElement request)
    {
        if (_isDisposed) return null;
        Heard?.Invoke();
        try
        {
            if (exchange.Answer(request.Deserialize(MessageJson.Default.Request)!) is not { } answer) return null;
            if (answer.Text is not null) logger.BoxReloaded();
            return JsonSerializer.SerializeToElement(answer, MessageJson.Default.Patch);
        }
        catch (Exception exception)
        {
            await fail(exception);
            return null;
        }
    }

    /// <summary>Tells the box if it should show something else.</summary>
    public Task PushAsync() => !_isDisposed && _box is { } box && exchange.TryPush() is { } patch
        ? ReachAsync(() => box.InvokeVoidAsync("push", JsonSerializer.SerializeToElement(patch, MessageJson.Default.Patch)).AsTask())
        : Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        _isDisposed = true;

        // Blazor has reported a failure of attaching already.
        await _attaching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        await ReachAsync(async () =>
        {
            if (_box is null) return;
            await _box.InvokeVoidAsync("detach");
            await _box.DisposeAsync();
        });
        _self?.Dispose();
    }

    // A lost patch does no harm: an idle box sends a request every few seconds.
    private async Task ReachAsync(Func<Task> call)
    {
        try
        {
            await call();
        }
        catch (Exception lost) when (lost is JSDisconnectedException or OperationCanceledException)
        {
            logger.BoxNotReached(lost.Message);
        }
    }
}
