using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Scuttlegen.Sync;

namespace Scuttlegen.Blazor;

/// <summary>
/// Shows the sync status of a store, and shows it anew whenever it changes: <c>&lt;SyncIndicator Store="Store" /&gt;</c>. Works in every
/// render mode.
/// </summary>
/// <typeparam name="TState">The state of the store.</typeparam>
public sealed class SyncIndicator<TState> : LiveComponent<TState>
{
    /// <summary>
    /// The template for a status. Default: a few English words in a <c>span</c> with the class <c>sync-indicator</c>. Its attribute
    /// <c>data-phase</c> names the <see cref="SyncPhase"/>.
    /// </summary>
    [Parameter]
    public RenderFragment<SyncStatus>? ChildContent { get; set; }

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        var status = Store.Sync.Status;
        if (ChildContent is not null)
        {
            builder.AddContent(0, ChildContent, status);
            return;
        }

        builder.OpenElement(1, "span");
        builder.AddAttribute(2, "class", "sync-indicator");
        builder.AddAttribute(3, "data-phase", status.Phase.ToString());

        // Screen readers announce only the phase. The numbers change with each key stroke.
        builder.OpenElement(4, "span");
        builder.AddAttribute(5, "role", "status");
        builder.AddContent(6, Describe(status.Phase));
        builder.CloseElement();
        if (status.PendingCount > 0) builder.AddContent(7, $", {status.PendingCount} pending");
        if (status.PendingFiles is > 0 and var files) builder.AddContent(8, $", {files} {(files == 1 ? "file" : "files")} to send");
        if (status.FileRefusal is not null) builder.AddContent(9, ", upload refused");
        if (status.Rejected.Length > 0) builder.AddContent(10, $", {status.Rejected.Length} rejected");
        if (status.Progress is { } share) builder.AddContent(11, $", {share:P0}");
        builder.CloseElement();
    }

    private protected override IDisposable Subscribe(Action changed) => Store.Sync.Subscribe(_ => changed());

    private static string Describe(SyncPhase phase) => phase switch
    {
        SyncPhase.LockedOut => "No access",
        SyncPhase.SignedOut => "Signed out",
        SyncPhase.UpgradeRequired => "Update the application",
        SyncPhase.Offline => "Offline",
        SyncPhase.CatchingUp => "Catching up",
        SyncPhase.Stalled => "Sync has stalled",
        _ => "Up to date",
    };
}
