using System.Reflection;
using System.Security.Claims;
using Scuttlegen.Attachments;
using Scuttlegen.Hosting;
using Scuttlegen.Runtime;
using Scuttlegen.Storage;

namespace Scuttlegen.Rooms;

/// <summary>What the application has told a <see cref="RoomsBuilder{TState}"/>.</summary>
/// <param name="Open">Opens a store.</param>
/// <param name="Configure">Sets the host's key, and other options of all rooms.</param>
/// <param name="CreateTable">Creates the codecs of the store.</param>
internal sealed record RoomSettings<TState>(
    Func<Func<StoreOptions, StoreOptions>, CancellationToken, Task<Store<TState>>> Open,
    Func<StoreOptions, StoreOptions> Configure,
    Func<ReplayTable<TState>> CreateTable)
{
    private readonly PropertyInfo? _access = Array.Find(
        typeof(TState).GetProperties(BindingFlags.Public | BindingFlags.Instance),
        static property => property.PropertyType == typeof(AccessControl));

    public Func<ClaimsPrincipal, string?>? IdentifyUser { get; set; }

    public Func<IServiceProvider, Task<Database>>? OpenDatabase { get; set; }

    public Func<ClaimsPrincipal, string, IServiceProvider, Task<RoomAccess?>>? Authorize { get; set; }

    public Func<ClaimsPrincipal, IServiceProvider, Task<IEnumerable<string>>>? ListRooms { get; set; }

    public Func<HandedInWork, Task>? TakeWork { get; set; }

    public Func<RoomScope, Func<Task>, Task>? PrepareScope { get; set; }

    public Func<ClaimsPrincipal, IServiceProvider, Func<Task>, Task>? PrepareUserScope { get; set; }

    public List<(string Name, Type Action, Func<string, EffectCall<TState>, IServiceProvider, Task> Handle)> Effects { get; } = [];

    public List<(string Build, Func<string, IRoomProjection<TState>> Create)> Projections { get; } = [];

    public DutySettings<TState> Duties { get; } = new();

    /// <summary>Creates the storage of attachments, if the host keeps any.</summary>
    public Func<IKeyValueStorage>? CreateFileStorage { get; set; }

    /// <summary>Each function says which of some files the application still needs.</summary>
    public List<Func<IServiceProvider, Attachment[], CancellationToken, Task<IEnumerable<Attachment>>>> KeptFiles { get; } = [];

    public RoomHostOptions Options { get; set; } = new();

    /// <summary>The clock of the supervisor's time limits. Only tests replace it.</summary>
    public TimeProvider Watchdog { get; set; } = TimeProvider.System;

    /// <summary>Lets tests have a checkpoint after so many bytes, without a pause.</summary>
    public int? CheckpointBytes { get; set; }

    public CheckpointPolicy? Checkpoints => !Options.Checkpoints ? null
        : CheckpointBytes is { } bytes ? new() { LeastTailBytes = bytes, Pause = TimeSpan.Zero, Horizon = Options.KeepHistory }
        : new() { Horizon = Options.KeepHistory };

    /// <inheritdoc cref="IRoomLimits.MaxLoadedBytes"/>
    public long MaxLoadedBytes { get; set; } = 1 << 20;

    /// <summary>Whether the state has access control. If not, rooms have no genesis, and the host writes nothing into them.</summary>
    public bool HasOwner => _access is not null;

    public string StoreName => Table.StoreName;

    public bool HasAuthority => Table.HasAuthority;

    /// <summary>Whether the host can encode the state and refuse updates, as checkpoints and the limit of the state need.</summary>
    public bool CanBoundState => Table is { HasAuthority: true, StateVersion: > 0 };

    private ReplayTable<TState> Table => field ??= CreateTable();

    /// <summary>Changes if closed rooms may have new work: with the names of effects, and the code of projections and duties.</summary>
    public string ConsumerBuild => string.Join(' ', (IEnumerable<string>)
    [
        .. Projections.Take(1).Select(static _ => $"{typeof(TState).Module.ModuleVersionId}"),
        .. Projections.Select(static projection => projection.Build),
        .. Effects.Select(static effect => Uri.EscapeDataString(effect.Name)).Order(StringComparer.Ordinal),

        // A migration: a database that 0.4.0 has served last lacks this mark, and lists no doubts. Each room is opened once to list them.
        .. Effects.Take(1).Select(static _ => "+doubts"),
        .. Duties.Build,
        .. Checkpoints?.Horizon is { } horizon ? [$"+{horizon}"] : (string[])[],

        // Its rooms may also have accepted updates without a handler, so each is compared with the application's database.
        .. Duties.Decisions.Select(static decision => $"+{Uri.EscapeDataString($"{decision.Action}")}").Order(StringComparer.Ordinal),
    ]);

    /// <summary>Returns the slice of a state that says who may write. Needs <see cref="HasOwner"/>.</summary>
    public AccessControl AccessIn(TState state) => (AccessControl)_access!.GetValue(state)!;
}
