using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms;
using Scuttlegen.Sync;

namespace Scuttlegen.Blazor;

/// <summary>
/// Keeps a room open while it is shown: <c>&lt;WithRoom Rooms="session.Rooms" Name="home" Context="store"&gt;…&lt;/WithRoom&gt;</c>.
/// Until then it shows the progress of the first sync, or why that waits. It removes its content when the room is deleted or forgotten.
/// </summary>
/// <typeparam name="TStore">The store of a room.</typeparam>
public sealed class WithRoom<TStore> : ComponentBase, IDisposable
    where TStore : class, IGossipStore
{
    private Visit? _visit;

    /// <summary>The rooms. Default: those of the surrounding <see cref="RoomSession{TStore}"/>. Without any, nothing is shown.</summary>
    [Parameter]
    public RoomSet<TStore>? Rooms { get; set; }

    /// <summary>The room's name. If it changes, the room closes, and the content is created again for the other room.</summary>
    [Parameter]
    [EditorRequired]
    public string Name { get; set; } = null!;

    /// <summary>The content while the room is open.</summary>
    [Parameter]
    public RenderFragment<TStore>? ChildContent { get; set; }

    /// <summary>The content while the room is not open. Default: its message, in a <c>p</c> of the class <c>room-placeholder</c>.</summary>
    [Parameter]
    public RenderFragment<RoomPlaceholder>? Placeholder { get; set; }

    /// <summary>
    /// The content while the user has lost access, and the device still has the room. It gets the store, to offer the unsent work.
    /// Default <see langword="null"/>: the usual content stays, and its sync status says <see cref="SyncPhase.LockedOut"/>.
    /// </summary>
    [Parameter]
    public RenderFragment<TStore>? LockedOut { get; set; }

    [CascadingParameter]
    private RoomSession<TStore>? Session { get; set; }

    [Inject]
    private IServiceProvider Services { get; set; } = null!;

    /// <summary>Closes the room, unless something else holds it open.</summary>
    public void Dispose()
    {
        _visit?.Dispose();
        _visit = null;
    }

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        var rooms = RendererInfo.IsInteractive ? Rooms ?? Session?.Rooms : null;
        if (rooms == _visit?.Rooms && Name == _visit?.Name) return;
        Dispose();
        if (rooms is null) return;
        _visit = new Visit(this, rooms, Name);
        _ = _visit.RunAsync();
    }

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        if (_visit is not { } visit) return;
        if (visit.Store is { } store)
        {
            // Another key makes Blazor create the content again, so no component goes on with the former room.
            builder.OpenComponent<CascadingValue<TStore>>(0);
            builder.SetKey(visit);
            builder.AddComponentParameter(1, nameof(CascadingValue<>.Value), store);
            builder.AddComponentParameter(2, nameof(CascadingValue<>.IsFixed), true);
            var content = (visit.IsLockedOut ? LockedOut : null) ?? ChildContent;
            builder.AddComponentParameter(3, nameof(CascadingValue<>.ChildContent), content?.Invoke(store));
            builder.CloseComponent();
        }
        else if (Placeholder is not null)
        {
            builder.AddContent(4, Placeholder, visit.Placeholder);
        }
        else
        {
            builder.OpenElement(5, "p");
            builder.AddAttribute(6, "class", "room-placeholder");
            builder.AddAttribute(7, "role", "status");
            builder.AddContent(8, visit.Placeholder.Message);
            builder.CloseElement();
        }
    }

    /// <summary>The showing of one room. It keeps its own state, so a late result cannot reach another room.</summary>
    private sealed class Visit(WithRoom<TStore> component, RoomSet<TStore> rooms, string name)
        : IProgress<double>, IProgress<(SyncCause Cause, string Detail)>, IDisposable
    {
        private static readonly TimeSpan ShortestPause = TimeSpan.FromSeconds(2), LongestPause = TimeSpan.FromMinutes(1);

        private readonly CancellationTokenSource _left = new();

        public RoomSet<TStore> Rooms => rooms;

        public string Name => name;

        public TStore? Store { get; private set; }

        public bool IsLockedOut { get; private set; }

        public RoomPlaceholder Placeholder { get; private set; } = new();

        public async Task RunAsync()
        {
            var left = _left.Token;
            try
            {
                await using var lease = await OpenAsync(left);
                using var status = lease.Store.Sync.Subscribe(_ => Post(() => Follow(lease.Store)));
                Store = lease.Store;
                Follow(lease.Store);
                component.StateHasChanged();
                await lease.Ended.WaitAsync(left);
            }
            catch (Exception closed) when (closed is OperationCanceledException or ObjectDisposedException)
            {
                // The component has left the room, or the set was disposed, as at a sign-out.
            }
            catch (Exception failure)
            {
                await component.DispatchExceptionAsync(failure);
            }

            Store = null;
            Placeholder = new RoomPlaceholder { IsGone = true };
            if (!left.IsCancellationRequested) component.StateHasChanged();
        }

        public void Report(double value) => Show(shown => shown with { Progress = value, Delay = null, Failure = null });

        public void Report((SyncCause Cause, string Detail) value) => Show(shown => shown with { Delay = value, Failure = null });

        public void Dispose()
        {
            _left.Cancel();
            _left.Dispose();
        }

        private async Task<RoomLease<TStore>> OpenAsync(CancellationToken left)
        {
            var time = component.Services.GetService<TimeProvider>() ?? TimeProvider.System;
            for (var pause = ShortestPause; ; pause = pause * 2 < LongestPause ? pause * 2 : LongestPause)
            {
                try
                {
                    return await rooms.OpenAsync(name, progress: this, delays: this, left);
                }
                catch (Exception failure) when (failure is UnauthorizedAccessException or IOException or ArgumentException)
                {
                    // The name may come from an address that a user has typed.
                    var pausing = Task.Delay(failure is ArgumentException ? Timeout.InfiniteTimeSpan : pause, time, left);
                    Show(_ => new RoomPlaceholder { Failure = failure });
                    await pausing;
                }
            }
        }

        private void Follow(TStore store)
        {
            var isLockedOut = store.Sync.Status.Phase == SyncPhase.LockedOut;
            if (isLockedOut == IsLockedOut) return;
            IsLockedOut = isLockedOut;
            component.StateHasChanged();
        }

        private void Show(Func<RoomPlaceholder, RoomPlaceholder> change) => Post(() =>
        {
            Placeholder = change(Placeholder);
            component.StateHasChanged();
        });

        private void Post(Action change) => _ = component.InvokeAsync(() =>
        {
            if (component._visit == this) change();
        });
    }
}
