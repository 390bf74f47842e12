using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen.Rooms;

/// <summary>
/// The rooms of a server. It opens a room when a device or the application uses it, closes it when it is idle, and is its owner and
/// authority. <see cref="RoomsExtensions.AddRooms"/> registers it. All members may be called from any thread.
/// </summary>
/// <typeparam name="TState">The state of a room.</typeparam>
public sealed partial class RoomHost<TState>
{
    // All connections share the database, so a list must not hold it for long.
    private const int NamesPerQuery = 256;

    internal RoomHost(IServiceProvider services)
    {
        Parts = services.GetRequiredService<HostParts<TState>>();
        Rooms = services.GetRequiredService<OpenRooms<TState>>();
        Sessions = services.GetRequiredService<Sessions<TState>>();
        Router = services.GetRequiredService<IRoomRouter<TState>>();
        Progress = services.GetRequiredService<HostProgress<TState>>();
        Deleter = new RoomDeleter<TState>(Parts, Router);
    }

    internal HostParts<TState> Parts { get; }

    internal OpenRooms<TState> Rooms { get; }

    internal Sessions<TState> Sessions { get; }

    internal IRoomRouter<TState> Router { get; }

    internal HostProgress<TState> Progress { get; }

    internal RoomDeleter<TState> Deleter { get; }

    /// <summary><see langword="null"/> if the host has no decisions.</summary>
    internal DecisionWatcher<TState>? Decisions => Parts.Decisions is { } decisions ? new(Parts, decisions.Tables, Router) : null;

    /// <summary>
    /// Whether a room can have this name: 1 to 64 of the characters <c>a</c> to <c>z</c>, <c>0</c> to <c>9</c>, <c>-</c> and <c>_</c>,
    /// beginning with a letter or a digit. If a name comes from a request, check it before <see cref="CreateAsync"/>.
    /// </summary>
    /// <param name="room">Any text.</param>
    [SuppressMessage("Performance", "CA1822", Justification = "Callers have a host, and would have to name its state for a static call.")]
    public bool IsValidName([NotNullWhen(true)] string? room) => RoomMessage.IsName(room);

    /// <summary>Whether a room was created, and not deleted since. This does not open it.</summary>
    /// <param name="room">Any text.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public Task<bool> ExistsAsync(string? room, CancellationToken cancellationToken = default) =>
        Task.Run(async () => room is not null && await Rooms.ExistsAsync(room).ConfigureAwait(false), cancellationToken);

    /// <summary>
    /// Lists the names of all rooms in ordinal order, whoever may enter them. This opens none. A room that is created meanwhile may be
    /// missing.
    /// </summary>
    /// <param name="cancellationToken">Cancels the enumeration.</param>
    public async IAsyncEnumerable<string> ListAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var after = "";
        while (await Task.Run(() => Parts.Rooms.FindNamesAsync(after, NamesPerQuery), cancellationToken).ConfigureAwait(false)
            is [_, ..] names)
        {
            var foreign = await Parts.Claim.FindForeignAsync(names).ConfigureAwait(false);
            foreach (var name in names.Except(foreign)) yield return name;
            after = names[^1];
        }
    }

    /// <summary>Creates an empty room. Nothing else does, so users cannot fill the disk with invented names.</summary>
    /// <param name="room">The name: see <see cref="IsValidName"/>.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>Whether the room is new. If not, it stays as it is.</returns>
    /// <exception cref="ArgumentException">No room can have this name.</exception>
    /// <exception cref="InvalidOperationException">The state has no access control, and a room with this name was deleted.</exception>
    /// <exception cref="IOException">The database fails, or the deletion of a room with this name cannot be finished.</exception>
    public Task<bool> CreateAsync(string room, CancellationToken cancellationToken = default)
    {
        RoomMessage.CheckName(room);
        return Task.Run(() => AddAsync(room, Genesis.Create(Parts.Key, room)), cancellationToken);
    }

    /// <summary>
    /// Returns the confirmed state of a room, with all verdicts that devices have had, or its last durable state if it has no authority.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="KeyNotFoundException">There is no such room: see <see cref="ExistsAsync"/>.</exception>
    /// <exception cref="IOException">
    /// The room cannot be opened, too many rooms are in use, or the room's instance does not answer. An action may still be accepted.
    /// </exception>
    public async Task<TState> ReadAsync(string room, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(room);
        return await Router.ReadAsync(room, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Dispatches an action under the host's key, and waits for its verdict. While the room is paused, that lasts until it is resumed.
    /// Without an authority, it waits until the action is durable, and does not dispatch an action that a guard refuses now.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="action">The action.</param>
    /// <param name="cancellationToken">Ends the wait. The action may still be accepted.</param>
    /// <returns>Why the action was rejected; <see langword="null"/> if it was accepted.</returns>
    /// <inheritdoc cref="ReadAsync" path="/exception"/>
#pragma warning disable RS0027 // The compiler never confuses an action with a list.
    public async Task<UnappliedCause?> DispatchAsync(string room, IGossipAction action, CancellationToken cancellationToken = default)
#pragma warning restore RS0027
    {
        ArgumentNullException.ThrowIfNull(room);
        ArgumentNullException.ThrowIfNull(action);
        return await Router.DispatchAsync(room, [action], alias: null, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Replaces the old updates of one room by a snapshot now. See <see cref="Store{TState}.CutAsync"/>.</summary>
    /// <remarks>
    /// A cut ends before the first action that an effect has not handled. If <see cref="CutOptions.OlderThan"/> and
    /// <see cref="CutOptions.Remember"/> are zero, it waits up to ten seconds for the effects, and is refused if they are still behind.
    /// </remarks>
    /// <returns>The cut; <see langword="null"/> if there was nothing new to cover.</returns>
    /// <exception cref="CutRefusedException">The log cannot be cut. The message says why.</exception>
    /// <exception cref="KeyNotFoundException">There is no such room.</exception>
    public async Task<LogCut?> CutAsync(string room, CutOptions? options = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(room);
        var cut = await Router.CutAsync(room, options, cancellationToken).ConfigureAwait(false);

        // Also without a new cut: an earlier call may have ended before this step.
        if (options?.Remember == TimeSpan.Zero) await NoteErasedAsync(room).WaitAsync(cancellationToken).ConfigureAwait(false);
        return cut;
    }

    /// <summary>
    /// Lists the devices that are not removed, the last connected one first. Each says whether it has returned its rooms since the last
    /// restore. The list is empty if the host has noticed no restore. A device that the backup lacks is listed once it has connected.
    /// </summary>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="IOException">The database fails.</exception>
    public async Task<ImmutableArray<DeviceReturn>> ListReturnsAsync(CancellationToken cancellationToken = default)
    {
        var devices = await Task.Run(Parts.Restores.ListAsync, cancellationToken).ConfigureAwait(false);

        // Another device may have brought the updates since.
        foreach (var (device, room) in devices.SelectMany(static device => device.Lost, static (device, room) => (device, room)))
        {
            if (!await room.IsLostAsync(Router, cancellationToken).ConfigureAwait(false)) device.Lost = device.Lost.Remove(room);
        }

        return [.. devices];
    }

    /// <summary>
    /// Lets all rooms go on that are paused after a restore or by changed reducers: the open ones now, the others in the background.
    /// After a restore, first wait until <see cref="ListReturnsAsync"/> shows that the devices have returned what the backup lacks.
    /// </summary>
    /// <exception cref="InvalidOperationException">Resuming does not end the pause of an open room. The message says why.</exception>
    public async Task ResumeAsync(CancellationToken cancellationToken = default)
    {
        await Parts.Rooms.ResumeAllAsync().ConfigureAwait(false);
        await Parts.Restores.NoteResumedAsync().ConfigureAwait(false);
        await Router.ResumeAsync(cancellationToken).ConfigureAwait(false);
    }

    private async Task<bool> AddAsync(string room, Genesis genesis)
    {
        if (await WasDeletedAsync(room, genesis).ConfigureAwait(false))
            throw new InvalidOperationException($"The room '{room}' was deleted, and its peers would fill it again. Use another name.");
        var isDue = Parts.Settings.Projections.Count + Parts.Settings.Duties.Build.Count > 0;
        var isNew = await Parts.Rooms.AddAsync(room, genesis, isDue).ConfigureAwait(false);
        if (isNew) Sessions.NoteChanged(room);
        return isNew;
    }
}
