using System.ComponentModel;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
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
    private RoomSet<TStore>? _rooms;
    private BoundRoom<OpenRoom>? _room;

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
    /// Default <see langword="null"/>: the usual content stays, below a notice with a button that removes the room.
    /// </summary>
    [Parameter]
    public RenderFragment<TStore>? LockedOut { get; set; }

    [CascadingParameter]
    private RoomSession<TStore>? Session { get; set; }

    /// <summary>Closes the room, unless something else holds it open.</summary>
    public void Dispose()
    {
        _room?.Dispose();
        _room = null;
    }

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        var rooms = RendererInfo.IsInteractive ? Rooms ?? Session?.Rooms : null;
        if (rooms != _rooms)
        {
            Dispose();
            (_rooms, _room) = (rooms, rooms?.Bind(store => new OpenRoom(store, Refresh)));
            _room?.PropertyChanged += OnRoomChanged;
        }

        if (_room is not null && _room.Name != Name) _room.Name = Name;
    }

    /// <inheritdoc/>
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        if (_room?.Value is { } open)
        {
            builder.AddContent(0, open.IsLockedOut && LockedOut is null ? ShowLockOut : (RenderFragment?)null);

            // Another key makes Blazor create the content again, so no component goes on with the former room.
            builder.OpenComponent<CascadingValue<TStore>>(1);
            builder.SetKey(open);
            builder.AddComponentParameter(2, nameof(CascadingValue<>.Value), open.Store);
            builder.AddComponentParameter(3, nameof(CascadingValue<>.IsFixed), true);
            var content = (open.IsLockedOut ? LockedOut : null) ?? ChildContent;
            builder.AddComponentParameter(4, nameof(CascadingValue<>.ChildContent), content?.Invoke(open.Store));
            builder.CloseComponent();
        }
        else if (_room?.Placeholder is { } placeholder)
        {
            builder.AddContent(5, Placeholder ?? ShowMessage, placeholder);
        }
    }

    private static RenderFragment ShowMessage(RoomPlaceholder placeholder) => builder =>
    {
        builder.OpenElement(0, "p");
        builder.AddAttribute(1, "class", "room-placeholder");
        builder.AddAttribute(2, "role", "status");
        builder.AddContent(3, placeholder.Message);
        builder.CloseElement();
    };

    private void ShowLockOut(RenderTreeBuilder builder)
    {
        builder.OpenElement(0, "p");
        builder.AddAttribute(1, "class", "room-locked-out");
        builder.AddAttribute(2, "role", "alert");
        builder.AddContent(3, "You no longer have access to this, or it was deleted. Changes cannot be sent. ");
        builder.OpenElement(4, "button");
        builder.AddAttribute(5, "type", "button");
        builder.AddAttribute(6, "onclick", EventCallback.Factory.Create(this, RemoveAsync));
        builder.AddContent(7, "Discard my changes and this copy");
        builder.CloseElement();
        builder.CloseElement();
    }

    /// <summary>The host may have a new room with the same name, which can open only after that.</summary>
    private async Task RemoveAsync()
    {
        var (room, name) = (_room!, Name);
        await _rooms!.ForgetAsync(name, UnsentWork.Discard);
        if (room != _room || name != Name) return;
        room.Name = null;
        room.Name = name;
    }

    private void OnRoomChanged(object? sender, PropertyChangedEventArgs change)
    {
        // An invalid name may come from an address that a user has typed. Other failures are faults of the application.
        if (change.PropertyName == nameof(Placeholder)
            && _room?.Placeholder?.Failure is { } fault and not (UnauthorizedAccessException or IOException or ArgumentException))
            _ = DispatchExceptionAsync(fault);
        Refresh();
    }

    private void Refresh() => _ = InvokeAsync(StateHasChanged);

    private sealed class OpenRoom : IDisposable
    {
        private readonly IDisposable _subscription;

        public OpenRoom(TStore store, Action changed)
        {
            Store = store;
            IsLockedOut = store.Sync.Status.Phase == SyncPhase.LockedOut;
            _subscription = store.Sync.Subscribe(status =>
            {
                if (IsLockedOut == (status.Phase == SyncPhase.LockedOut)) return;
                IsLockedOut = !IsLockedOut;
                changed();
            });
        }

        public TStore Store { get; }

        public bool IsLockedOut { get; private set; }

        public void Dispose() => _subscription.Dispose();
    }
}
