using System.Data.Common;
using System.Security.Claims;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Attachments;
using Scuttlegen.Storage;
using Scuttlegen.Sync;
using Scuttlegen.Tables;

namespace Scuttlegen.Rooms;

/// <summary>
/// Configures a <see cref="RoomHost{TState}"/>. It needs <see cref="Authorize"/>, and <see cref="UseSqliteFolder"/> or <c>UsePostgres</c>
/// of the package <c>Scuttlegen.Postgres</c>.
/// </summary>
/// <typeparam name="TState">The state of a room.</typeparam>
public sealed class RoomsBuilder<TState>
{
    internal RoomsBuilder(RoomSettings<TState> settings, IServiceCollection services) => (Settings, Services) = (settings, services);

    internal RoomSettings<TState> Settings { get; }

    internal IServiceCollection Services { get; }

    /// <summary>Keeps the rooms in a folder: one SQLite file for each, and one that lists rooms, users and devices.</summary>
    /// <remarks>The host closes these files when the application stops.</remarks>
    /// <param name="path">The folder, on a local disk. It is created if it is missing. Only one process can use it at a time.</param>
    public RoomsBuilder<TState> UseSqliteFolder(string path)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(path);
        var folder = Path.GetFullPath(path);
        Settings.OpenDatabase = _ => SqliteFolder.OpenAsync(folder);
        return this;
    }

    /// <summary>
    /// Says what identifies a user, as in <c>user => user.FindFirstValue("oid")</c>. Sign-ins with the same id are then one user, whoever
    /// has issued them. By default the id is the claim <see cref="ClaimTypes.NameIdentifier"/> or <c>sub</c>, and the users of two issuers
    /// differ even if their ids are equal.
    /// </summary>
    /// <remarks>Stored users keep their persons and devices: at each start, the host passes their last claims to the function.</remarks>
    /// <param name="identify">
    /// Returns an id that never changes and that no other user ever gets, or <see langword="null"/> to refuse the user.
    /// </param>
    public RoomsBuilder<TState> IdentifyUsers(Func<ClaimsPrincipal, string?> identify)
    {
        ArgumentNullException.ThrowIfNull(identify);
        Settings.IdentifyUser = identify;
        return this;
    }

    /// <summary>
    /// Says who may enter which room. The host asks before it looks for the room, again every five minutes, and when a teammate relays the
    /// updates of a user who is not connected. Then the user has the claims of that device's last connection.
    /// </summary>
    /// <param name="authorize">
    /// Gets the user, the name of the room, and a scope of the application's services. Returns <see langword="null"/> to keep the user out.
    /// If it throws, nothing changes and the host asks again.
    /// </param>
    public RoomsBuilder<TState> Authorize(Func<ClaimsPrincipal, string, IServiceProvider, Task<RoomAccess?>> authorize)
    {
        ArgumentNullException.ThrowIfNull(authorize);
        Settings.Authorize = authorize;
        return this;
    }

    /// <summary>
    /// Says which rooms a user has, for <see cref="RoomSet{TStore}.FollowListedAsync"/>. The host asks when a device connects, after
    /// <see cref="RoomHost{TState}.RecheckUserAsync"/>, and every five minutes. The device learns the names, and when each room changes.
    /// <see cref="Authorize"/> still decides whether it may enter.
    /// </summary>
    /// <param name="list">
    /// Gets the user and a scope of the application's services, and returns up to 20,000 names. If it throws, the last list stays.
    /// Only <see cref="PrepareUserScope"/> prepares that scope.
    /// </param>
    public RoomsBuilder<TState> ListRooms(Func<ClaimsPrincipal, IServiceProvider, Task<IEnumerable<string>>> list)
    {
        ArgumentNullException.ThrowIfNull(list);
        Settings.ListRooms = list;
        return this;
    }

    /// <summary>
    /// Lets a signed-in user who has lost a room hand in the unsent updates, up to 1 MiB for each room and 16 MiB in an hour. The device
    /// needs <see cref="RoomSet{TStore}.ForgetsLostRooms"/>, and deletes the room afterwards. A removed device hands in nothing.
    /// </summary>
    /// <param name="take">Stores the work. If it throws, the device keeps it, and tries again within five minutes.</param>
    public RoomsBuilder<TState> OnHandedIn(Func<HandedInWork, Task> take)
    {
        ArgumentNullException.ThrowIfNull(take);
        Settings.TakeWork = take;
        return this;
    }

    /// <summary>
    /// Serves these rooms at the endpoint of other rooms, under its authorization policy, so that a device needs one WebSocket for both.
    /// The device calls <see cref="RoomSet{TStore}.AddKind"/>. Each host keeps its own rooms, users and devices.
    /// </summary>
    /// <typeparam name="TOther">The state for which the application calls <c>MapRooms</c>.</typeparam>
    /// <param name="kind">Names these rooms on the connection, with the characters of a room's name.</param>
    /// <exception cref="ArgumentException">The name is invalid or in use.</exception>
    /// <exception cref="InvalidOperationException">The state has no <see cref="AccessControl"/>.</exception>
    public RoomsBuilder<TState> ServeWith<TOther>(string kind)
    {
        RoomMessage.CheckKind(kind);
        if (!Settings.HasOwner) throw new InvalidOperationException("Only rooms with AccessControl can share a connection.");
        if (Services.Any(service => (service.ImplementationInstance as RoomKind<TOther>)?.Name == kind))
            throw new ArgumentException($"The kind '{kind}' is served with '{typeof(TOther).Name}' already.", nameof(kind));
        Services.AddSingleton<RoomKind<TOther>>(new RoomKind<TOther, TState>(kind));
        return this;
    }

    /// <summary>
    /// Prepares the scope of all work for a room: <c>Authorize</c>, decisions, effects, mirrors, projections, and the host's own queries in
    /// their database. That work runs outside of any request, so set the tenant and the user here. Choose the database by the room alone.
    /// </summary>
    /// <param name="prepare">
    /// Runs around the work like a middleware, and calls its second argument once. Services and ambient values that it has set by then hold
    /// for the work. If it throws, the work fails.
    /// </param>
    /// <exception cref="InvalidOperationException">The host has such a hook already.</exception>
    public RoomsBuilder<TState> PrepareScope(Func<RoomScope, Func<Task>, Task> prepare)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        if (Settings.PrepareScope is not null) throw new InvalidOperationException("PrepareScope was called already. Join the two hooks.");
        Settings.PrepareScope = prepare;
        return this;
    }

    /// <summary>
    /// Prepares the scope of <see cref="Authorize"/> and <see cref="ListRooms"/> from a user's claims. Both run outside of any request, so
    /// set that user's tenant here. For <see cref="Authorize"/>, it runs after the hook of <see cref="PrepareScope"/>, in the same scope.
    /// </summary>
    /// <param name="prepare">
    /// Gets the user and the scope's services. It runs around the function like a middleware, and calls its third argument once. If it
    /// throws, the last answer stays and the host asks again.
    /// </param>
    /// <exception cref="InvalidOperationException">The host has such a hook already.</exception>
    public RoomsBuilder<TState> PrepareUserScope(Func<ClaimsPrincipal, IServiceProvider, Func<Task>, Task> prepare)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        if (Settings.PrepareUserScope is not null)
            throw new InvalidOperationException("PrepareUserScope was called already. Join the two hooks.");
        Settings.PrepareUserScope = prepare;
        return this;
    }

    /// <summary>
    /// Adds a side effect. It runs for each accepted action of a type: in order, one at a time in each room, at least once, and never in a
    /// replay. If it throws, it is tried again for ever, with growing pauses. The store needs an authority.
    /// </summary>
    /// <typeparam name="TAction">
    /// The action, or an interface of several. Old actions arrive through their upcasts, unless another effect names the old type.
    /// </typeparam>
    /// <param name="name">
    /// Names the effect's cursor, with 1 to 64 characters. A new name begins at each room's present position, so a renamed effect does not
    /// finish the work of the old name. The host reports such work. A name that comes back goes on where it was.
    /// </param>
    /// <param name="handle">The handler.</param>
    /// <exception cref="ArgumentException">The name is invalid, or another effect has it.</exception>
    public RoomsBuilder<TState> OnConfirmed<TAction>(string name, Func<Confirmed<TAction, TState>, Task> handle)
    {
        ArgumentNullException.ThrowIfNull(name);
        ArgumentNullException.ThrowIfNull(handle);
        if (name.Length is 0 or > 64 || name.AsSpan().ContainsAnyExceptInRange(' ', '~'))
            throw new ArgumentException("The name of an effect has 1 to 64 printable ASCII characters.", nameof(name));
        if (Settings.Effects.Exists(effect => effect.Name == name))
            throw new ArgumentException($"There is an effect with the name '{name}' already.", nameof(name));
        Settings.Effects.Add((name, typeof(TAction), (room, call, services) => handle(new(room, call, services))));
        return this;
    }

    /// <summary>
    /// Dispatches actions at times that the confirmed state names, each once, also in closed rooms. The store needs an authority.
    /// </summary>
    /// <typeparam name="TAction">An action with <c>[DispatchedBy(AccessRole.Owner)]</c>, or <see cref="IGossipAction"/>.</typeparam>
    /// <param name="name">Names the schedule in logs and in the health check.</param>
    /// <param name="entries">
    /// A pure function that lists what is still to happen. Each action must change the state so that its entry is no longer listed.
    /// Otherwise it is not dispatched, and the health check says so. If the function throws, all entries wait.
    /// </param>
    /// <exception cref="ArgumentException">The name is empty, or another schedule has it.</exception>
    public RoomsBuilder<TState> Schedule<TAction>(string name, Func<TState, IEnumerable<(DateTimeOffset Time, TAction Action)>> entries)
        where TAction : IGossipAction
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(entries);
        return AddSchedule(name, entries, () => new FunctionReader<TState>(List));

        IEnumerable<(DateTimeOffset, IGossipAction)> List(TState state) =>
            entries(state).Select(static each => (each.Time, (IGossipAction)each.Action));
    }

    /// <summary>
    /// Dispatches an action for each row of a table at the time that the row names, once, also in closed rooms. The cost follows the rows
    /// that change. If a function throws for a row, only that row is left out and reported. The store needs an authority.
    /// </summary>
    /// <param name="name">Names the schedule in logs and in the health check.</param>
    /// <param name="table">Chooses the table.</param>
    /// <param name="timeOf">A pure function that returns when a row is due, or <see langword="null"/> if it has nothing to do.</param>
    /// <param name="actionOf">
    /// A pure function that returns the action of a due row, with <c>[DispatchedBy(AccessRole.Owner)]</c>. The action must remove the row
    /// or change its time. Otherwise it is not dispatched, and the health check says so.
    /// </param>
    /// <exception cref="ArgumentException">The name is empty, or another schedule has it.</exception>
    public RoomsBuilder<TState> Schedule<TKey, TRow>(
        string name, Func<TState, Table<TKey, TRow>> table, Func<TRow, DateTimeOffset?> timeOf, Func<TRow, IGossipAction> actionOf)
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(table);
        ArgumentNullException.ThrowIfNull(timeOf);
        ArgumentNullException.ThrowIfNull(actionOf);
        return AddSchedule(name, timeOf, () => new TableReader<TState, TKey, TRow>(table, timeOf, actionOf));
    }

    /// <summary>
    /// Lets the guards alone judge an action for which an earlier build has had a decision. Without this call, a build that lacks the
    /// handler leaves such updates pending. Keep the call until no build with the handler can start any more.
    /// </summary>
    /// <typeparam name="TAction">The action, or an interface of several. Those that this build decides are not retired.</typeparam>
    public RoomsBuilder<TState> RetireDecision<TAction>()
    {
        Settings.Duties.Retired.Add(typeof(TAction));
        return this;
    }

    /// <summary>Chooses the reasons for the rejections of <see cref="RoomHostOptions.RejectRefusedData"/>.</summary>
    /// <param name="explain">
    /// Gets the action whose handler has run last, and the provider's exception. Returns the reason that the author gets, or
    /// <see langword="null"/> for none. If it throws, the update stays pending. A second call replaces it.
    /// </param>
    public RoomsBuilder<TState> RejectRefusedData(Func<Update, DbException, IReason?> explain)
    {
        ArgumentNullException.ThrowIfNull(explain);
        Settings.Duties.ExplainRefusal = explain;
        return this;
    }

    /// <summary>Changes the host's options, as in <c>o => o with { MaxOpenRooms = 5000 }</c>.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is not allowed. The message names the option.</exception>
    public RoomsBuilder<TState> Configure(Func<RoomHostOptions, RoomHostOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(configure);
        var options = configure(Settings.Options) ?? throw new ArgumentException("The function returned null.", nameof(configure));
        options.Validate();
        Settings.Options = options;
        return this;
    }

    /// <summary>Reads <see cref="RoomHostOptions"/> from configuration, now. Options that it does not name keep their values.</summary>
    /// <param name="section">A section with only these options, such as <c>builder.Configuration.GetSection("Rooms")</c>.</param>
    /// <exception cref="ArgumentException">A key is no option, or a value is not allowed. The message names it.</exception>
    public RoomsBuilder<TState> Configure(IConfiguration section)
    {
        ArgumentNullException.ThrowIfNull(section);
        return Configure(options => options.With(section));
    }

    /// <summary>Sets the options that limit the open rooms.</summary>
    /// <param name="maxOpen">See <see cref="RoomHostOptions.MaxOpenRooms"/>.</param>
    /// <param name="idleTimeout">See <see cref="RoomHostOptions.IdleTimeout"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">The number is below 1, or the time is negative.</exception>
    public RoomsBuilder<TState> Limit(int? maxOpen = null, TimeSpan? idleTimeout = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(maxOpen ?? 1, 1, nameof(maxOpen));
        ArgumentOutOfRangeException.ThrowIfLessThan(idleTimeout ?? TimeSpan.Zero, TimeSpan.Zero, nameof(idleTimeout));
        return Configure(o => o with { MaxOpenRooms = maxOpen ?? o.MaxOpenRooms, IdleTimeout = idleTimeout ?? o.IdleTimeout });
    }

    /// <summary>Adds a projection. For tables, use <c>Project</c> of the package <c>Scuttlegen.EntityFrameworkCore</c>.</summary>
    /// <param name="build">Identifies the projection and its code. If it changes, the host slowly opens and projects all rooms.</param>
    /// <param name="create">Gets the name of a room that opens.</param>
    internal RoomsBuilder<TState> AddProjection(string build, Func<string, IRoomProjection<TState>> create)
    {
        ArgumentNullException.ThrowIfNull(build);
        ArgumentNullException.ThrowIfNull(create);
        Settings.Projections.Add((build, create));
        return this;
    }

    /// <summary>Keeps the attachments of all rooms in a folder, which is created if it is missing.</summary>
    /// <exception cref="ArgumentException"><paramref name="path"/> is empty.</exception>
    public RoomsBuilder<TState> UseAttachmentFolder(string path)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(path);
        var folder = Path.GetFullPath(path);
        Settings.CreateFileStorage = () => new FolderStorage(folder);
        return this;
    }

    /// <summary>Keeps the attachments of all rooms in any storage, such as that of the package <c>Scuttlegen.S3</c>.</summary>
    /// <param name="storage">The storage, which only the instances of this host may use. The caller disposes it.</param>
    public RoomsBuilder<TState> UseAttachments(IKeyValueStorage storage)
    {
        ArgumentNullException.ThrowIfNull(storage);
        Settings.CreateFileStorage = () => storage;
        return this;
    }

    /// <summary>
    /// Keeps the attachments that your own data refers to, even if their room no longer does, or is deleted. The host asks before it
    /// deletes any file of a room, and once a day while it keeps a file only for you. If the function throws, nothing is deleted.
    /// </summary>
    /// <typeparam name="TService">A service from a new scope, such as your <c>DbContext</c>.</typeparam>
    /// <param name="list">Gets the service and up to 1,000 files of one room. Returns those that you still need.</param>
    public RoomsBuilder<TState> KeepAttachments<TService>(
        Func<TService, IReadOnlyList<Attachment>, CancellationToken, Task<IEnumerable<Attachment>>> list)
        where TService : notnull
    {
        ArgumentNullException.ThrowIfNull(list);
        Settings.KeptFiles.Add((services, files, token) => list(services.GetRequiredService<TService>(), files, token));
        return this;
    }

    /// <summary>Sets the options that limit attachments.</summary>
    /// <param name="maxFileBytes">See <see cref="RoomHostOptions.MaxFileBytes"/>.</param>
    /// <param name="maxPersonBytes">See <see cref="RoomHostOptions.MaxFileBytesPerPerson"/>.</param>
    /// <param name="maxRoomBytes">See <see cref="RoomHostOptions.MaxFileBytesPerRoom"/>.</param>
    /// <param name="keepRemovedFiles">See <see cref="RoomHostOptions.KeepRemovedFiles"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">A value is negative.</exception>
    public RoomsBuilder<TState> LimitAttachments(
        long? maxFileBytes = null, long? maxPersonBytes = null, long? maxRoomBytes = null, TimeSpan? keepRemovedFiles = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(maxFileBytes ?? 0, nameof(maxFileBytes));
        ArgumentOutOfRangeException.ThrowIfNegative(maxPersonBytes ?? 0, nameof(maxPersonBytes));
        ArgumentOutOfRangeException.ThrowIfNegative(maxRoomBytes ?? 0, nameof(maxRoomBytes));
        ArgumentOutOfRangeException.ThrowIfLessThan(keepRemovedFiles ?? TimeSpan.Zero, TimeSpan.Zero, nameof(keepRemovedFiles));
        return Configure(o => o with
        {
            MaxFileBytes = maxFileBytes ?? o.MaxFileBytes,
            MaxFileBytesPerPerson = maxPersonBytes ?? o.MaxFileBytesPerPerson,
            MaxFileBytesPerRoom = maxRoomBytes ?? o.MaxFileBytesPerRoom,
            KeepRemovedFiles = keepRemovedFiles ?? o.KeepRemovedFiles,
        });
    }

    private RoomsBuilder<TState> AddSchedule(string name, Delegate code, Func<ScheduleReader<TState>> createReader)
    {
        if (!Settings.Duties.Schedules.TryAdd(name, createReader))
            throw new ArgumentException($"There is a schedule with the name '{name}' already.", nameof(name));
        Settings.Duties.AddToBuild(name, code);
        return this;
    }
}
