using System.Globalization;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.JSInterop;
using Scuttlegen.Attachments;

namespace Scuttlegen.Blazor;

/// <summary>
/// Shows an attachment from the store's own copy, also offline and in an encrypted room:
/// <c>&lt;AttachmentView Store="store" File="photo" Name="Rust" /&gt;</c>. A raster image is shown at once. Any other file is a
/// button that loads it, and then a player or a link that saves it. The bytes decide what the file is, so uploaded HTML never runs.
/// </summary>
/// <remarks>
/// While the file is not available, the component says why in a <c>span</c> with the class <c>attachment</c> and the attribute
/// <c>data-state</c>, and tries again. A file that the browser cannot show becomes a link, too. The component needs an interactive page,
/// and a content security policy must allow <c>blob:</c> for images and media.
/// </remarks>
public sealed class AttachmentView : ComponentBase, IAsyncDisposable
{
    // Larger images wait for a click, as other files do.
    private const long MostBytesUnasked = 20 * 1024 * 1024;

    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(250), LongestPause = TimeSpan.FromSeconds(10);

    private Showing? _showing;

    /// <summary>The store whose state names the file.</summary>
    [Parameter, EditorRequired]
    public IGossipStore Store { get; set; } = null!;

    /// <summary>The file.</summary>
    [Parameter, EditorRequired]
    public Attachment File { get; set; }

    /// <summary>
    /// A small copy from <see cref="ThumbnailExtensions.AddThumbnailAsync"/>. It is the summary of a <c>details</c> element with the class
    /// <c>attachment-preview</c>, and the file is fetched only when the user opens that.
    /// </summary>
    [Parameter]
    public Attachment? Thumbnail { get; set; }

    /// <summary>The description of an image, and the name under which a file is saved. It is shown as text.</summary>
    [Parameter, EditorRequired]
    public string Name { get; set; } = "";

    /// <summary>If set, a link with this text follows the image or player. It saves the file under <see cref="Name"/>.</summary>
    [Parameter]
    public string? SaveText { get; set; }

    /// <summary>Further attributes of the image, player or link, such as <c>class</c>.</summary>
    [Parameter(CaptureUnmatchedValues = true)]
    public IReadOnlyDictionary<string, object>? AdditionalAttributes { get; set; }

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    [Inject]
    private IServiceProvider Services { get; set; } = null!;

    // These characters change the direction of a text, so that "gnp.exe" would read as "exe.png".
    private string PlainName =>
        string.Concat((Name ?? "").Where(static c => c is not (>= '\u202A' and <= '\u202E' or >= '\u2066' and <= '\u2069')));

    /// <summary>Ends loading, and frees the browser's copy.</summary>
    public ValueTask DisposeAsync() => Interlocked.Exchange(ref _showing, null)?.DisposeAsync() ?? default;

    /// <inheritdoc/>
    protected override Task OnParametersSetAsync()
    {
        if (_showing is { } shown && shown.Store == Store && shown.File == File) return Task.CompletedTask;
        return Interlocked.Exchange(ref _showing, new Showing(this, Store, File))?.DisposeAsync().AsTask() ?? Task.CompletedTask;
    }

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) =>
        _showing is { } showing && (Thumbnail is null || showing.WasOpened) ? showing.StartAsync() : Task.CompletedTask;

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        if (Thumbnail is not { } thumbnail || _showing is not { } showing)
        {
            builder.AddContent(0, BuildFile);
            return;
        }

        builder.OpenElement(1, "details");
        builder.SetKey(showing);
        builder.AddAttribute(2, "class", "attachment-preview");
        builder.AddAttribute(3, "ontoggle", EventCallback.Factory.Create(this, showing.Click));
        builder.OpenElement(4, "summary");
        builder.OpenComponent<AttachmentView>(5);
        builder.AddComponentParameter(6, nameof(Store), Store);
        builder.AddComponentParameter(7, nameof(File), thumbnail);
        builder.AddComponentParameter(8, nameof(Name), Name);
        builder.CloseComponent();
        builder.CloseElement();
        builder.AddContent(9, BuildFile);
        builder.CloseElement();
    }

    private void BuildFile(RenderTreeBuilder builder)
    {
        switch (_showing)
        {
            case { Address: { } address, Type: { } type } loaded:
                var element = type.Split('/')[0] switch { "image" => "img", "audio" => "audio", "video" => "video", _ => "a" };
                builder.OpenElement(0, element);
                builder.AddMultipleAttributes(1, AdditionalAttributes);
                builder.AddAttribute(2, element == "a" ? "href" : "src", address);
                builder.AddAttribute(3, element switch { "a" => "download", "img" => "alt", _ => "aria-label" }, PlainName);
                builder.AddAttribute(4, "controls", element is "audio" or "video");
                if (element != "a") builder.AddAttribute(5, "onerror", EventCallback.Factory.Create(this, loaded.OfferToSave));
                else builder.AddContent(6, PlainName);
                builder.CloseElement();
                break;
            case { WaitsForClick: true } waiting:
                builder.OpenElement(7, "button");
                builder.AddAttribute(8, "type", "button");
                builder.AddAttribute(9, "class", "attachment");
                builder.AddAttribute(10, "onclick", EventCallback.Factory.Create(this, waiting.Click));
                builder.AddContent(11, $"{PlainName} ({DescribeLength()})");
                builder.CloseElement();
                break;
            case { } loading:
                builder.OpenElement(12, "span");
                builder.AddAttribute(13, "class", "attachment");
                builder.AddAttribute(14, "data-state", loading.Unavailable?.ToString() ?? "Loading");
                builder.AddContent(15, $"{PlainName} ({Describe(loading)})");
                builder.CloseElement();
                break;
        }

        if (SaveText is null || _showing is not { Address: not null, Type: not MediaTypes.Other } shown) return;
        builder.OpenElement(16, "a");
        builder.AddAttribute(17, "href", shown.Address);
        builder.AddAttribute(18, "download", PlainName);
        builder.AddContent(19, SaveText);
        builder.CloseElement();
    }

    private static string Describe(Showing loading) => loading.Unavailable switch
    {
        null => loading.Percent > 0 ? $"loading, {loading.Percent} %" : "loading",
        AttachmentUnavailableReason.Offline => "not available offline",
        AttachmentUnavailableReason.NotArrived => "not uploaded yet",
        AttachmentUnavailableReason.Deleted => "deleted",
        AttachmentUnavailableReason.Refused => "no access",
        AttachmentUnavailableReason.MissingKey => "the key is missing",
        _ => "damaged",
    };

    private string DescribeLength() => File.Length < 1_000_000
        ? string.Create(CultureInfo.CurrentCulture, $"{Math.Ceiling(File.Length / 1e3)} kB")
        : string.Create(CultureInfo.CurrentCulture, $"{File.Length / 1e6:0.#} MB");

    /// <summary>Loads one file into the browser.</summary>
    private sealed class Showing(AttachmentView view, IGossipStore store, Attachment file) : IAsyncDisposable
    {
        private readonly CancellationTokenSource _stop = new();
        private readonly TaskCompletionSource _clicked = new();
        private Task? _loading;

        public IGossipStore Store => store;

        public Attachment File => file;

        public string? Type { get; private set; }

        public string? Address { get; private set; }

        public int Percent { get; private set; }

        public AttachmentUnavailableReason? Unavailable { get; private set; }

        public bool WaitsForClick { get; private set; }

        public bool WasOpened => _clicked.Task.IsCompleted;

        public void Click() => _clicked.TrySetResult();

        /// <summary>The browser cannot show the file: it is cut short, or in a format such as HEIC.</summary>
        public void OfferToSave() => Type = MediaTypes.Other;

        public Task StartAsync() => _loading is null ? _loading = LoadAsync(_stop.Token) : Task.CompletedTask;

        public async ValueTask DisposeAsync()
        {
            await _stop.CancelAsync();

            // Blazor has reported a failure of loading already.
            await (_loading ?? Task.CompletedTask).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            _stop.Dispose();
            try
            {
                if (Address is not null) await view.Js.InvokeVoidAsync("URL.revokeObjectURL", Address);
            }
            catch (JSDisconnectedException)
            {
                // The page has gone, and its copy with it.
            }
        }

        private async Task LoadAsync(CancellationToken stop)
        {
            var time = view.Services.GetService(typeof(TimeProvider)) as TimeProvider ?? TimeProvider.System;
            for (var pause = ShortestPause; Address is null; pause = new Backoff(ShortestPause, LongestPause).After(pause))
            {
                try
                {
                    await ReadAsync(stop);
                    view.StateHasChanged();
                }
                catch (AttachmentUnavailableException unavailable)
                {
                    Unavailable = unavailable.Reason;
                    view.StateHasChanged();
                    if (unavailable.Reason is AttachmentUnavailableReason.Deleted or AttachmentUnavailableReason.Damaged) return;
                    await Task.Delay(pause, time, stop);
                }
                catch (Exception ended) when (ended is ObjectDisposedException or JSDisconnectedException)
                {
                    // The store or the page has closed, so this component is about to go.
                    return;
                }
            }
        }

        private async Task ReadAsync(CancellationToken stop)
        {
            await using var stream = store.Attachments.OpenRead(file);
            (Type, Unavailable) = (await MediaTypes.FindAsync(stream, stop), null);
            WaitsForClick = !(Type.StartsWith("image/", StringComparison.Ordinal) && file.Length <= MostBytesUnasked);
            if (WaitsForClick && !_clicked.Task.IsCompleted)
            {
                view.StateHasChanged();
                await _clicked.Task.WaitAsync(stop);
            }

            // The file goes to the browser in parts, so .NET never holds all of it.
            WaitsForClick = false;
            await using var parts = await view.Js.InvokeConstructorAsync("Array", stop, args: []);
            while (stream.Position < stream.Length)
            {
                var part = new byte[Math.Min(1024 * 1024, stream.Length - stream.Position)];
                await stream.ReadExactlyAsync(part, stop);
                await parts.InvokeVoidAsync("push", stop, part);
                Percent = (int)(100 * stream.Position / stream.Length);
                view.StateHasChanged();
            }

            var options = new Dictionary<string, string> { ["type"] = Type };
            await using var blob = await view.Js.InvokeConstructorAsync("Blob", stop, [parts, options]);
            Address = await view.Js.InvokeAsync<string>("URL.createObjectURL", CancellationToken.None, blob);
        }
    }
}
