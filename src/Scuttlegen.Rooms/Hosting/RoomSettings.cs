using System.Reflection;
using System.Security.Claims;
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

    public Func<IServiceProvider, Task<Database>>? OpenDatabase { get; set; }

    public Func<ClaimsPrincipal, string, IServiceProvider, Task<RoomAccess?>>? Authorize { get; set; }

    public List<(string Name, Type Action, Func<EffectCall<TState>, Task> Handle)> Effects { get; } = [];

    public List<(string Build, Func<string, IRoomProjection<TState>> Create)> Projections { get; } = [];

    /// <summary>Creates the storage of attachments, if the host keeps any.</summary>
    public Func<IKeyValueStorage>? CreateFileStorage { get; set; }

    public FileLimits FileLimits { get; set; } = new();

    public int MaxOpen { get; set; } = 1000;

    public TimeSpan IdleTimeout { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>Whether the state has access control. If not, rooms have no genesis, and the host writes nothing into them.</summary>
    public bool HasOwner => _access is not null;

    /// <summary>Changes with the projections, and with the code that computes the state; empty if there are no projections.</summary>
    public string ProjectionBuild => Projections.Count == 0
        ? ""
        : $"{typeof(TState).Module.ModuleVersionId} {string.Join(' ', Projections.Select(static projection => projection.Build))}";

    /// <summary>Returns the slice of a state that says who may write. Needs <see cref="HasOwner"/>.</summary>
    public AccessControl AccessIn(TState state) => (AccessControl)_access!.GetValue(state)!;
}
