using Microsoft.Extensions.Logging;
using Orleans.Runtime;
using Orleans.Runtime.Services;

namespace Scuttlegen.Rooms;

/// <summary>The instances of a host, as this one knows them.</summary>
internal sealed class Cluster(
    IServiceProvider services,
    IClusterMembershipService membership,
    IClusterManifestProvider manifests,
    ILocalSiloDetails silo,
    ILoggerFactory loggers)
    : GrainServiceClient<IInstance>(services)
{
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(1), JoinTimeout = TimeSpan.FromMinutes(1);

    private readonly TaskCompletionSource _joined = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isStopped;

    public ILogger Logger { get; } = loggers.CreateLogger("Scuttlegen.Rooms");

    public SiloAddress Self => silo.SiloAddress;

    /// <summary>The instances that may have open rooms, this one included.</summary>
    public IEnumerable<SiloAddress> Members => membership.CurrentSnapshot.Members.Values
        .Where(static member => member.Status is SiloStatus.Active or SiloStatus.ShuttingDown)
        .Select(static member => member.SiloAddress)
        .Where(MayHostRooms);

    public IEnumerable<SiloAddress> Others => Members.Where(member => !member.Equals(Self));

    /// <summary>Whether a call has not reached the other instance, or has had no answer.</summary>
    public static bool IsUnanswered(Exception failure) => failure is OrleansException or TimeoutException;

    /// <exception cref="InvalidOperationException">Other instances cannot use the database.</exception>
    public static Database RequireShared(Database database) => database as PostgresDatabase
        ?? throw new InvalidOperationException("Several instances need one database: call UsePostgres with UseOrleans.");

    public IInstance this[SiloAddress instance] => GetGrainService(instance);

    public bool IsGone(SiloAddress instance) => _isStopped || membership.CurrentSnapshot.GetSiloStatus(instance) == SiloStatus.Dead;

    /// <summary>Follows the membership until it is stopped, and reports each change.</summary>
    public async Task RunAsync(Action changed, CancellationToken stop)
    {
        await using var stopping = stop.Register(() => _isStopped = true).ConfigureAwait(false);
        await foreach (var snapshot in membership.MembershipUpdates.WithCancellation(stop).ConfigureAwait(false))
        {
            if (snapshot.GetSiloStatus(Self) == SiloStatus.Active) _joined.TrySetResult();
            changed();
        }
    }

    /// <exception cref="IOException">This instance does not join in time.</exception>
    public async Task WhenJoinedAsync(CancellationToken cancellationToken)
    {
        try
        {
            await _joined.Task.WaitAsync(JoinTimeout, cancellationToken).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            throw new IOException("This instance has not joined its cluster. Use rooms only after the application has started.");
        }
    }

    /// <summary>Reads the membership from the database.</summary>
    public ValueTask RefreshAsync() => membership.Refresh();

    /// <summary>Repeats a call until it is answered, or the instance is gone.</summary>
    public async Task TellAsync(SiloAddress instance, Func<IInstance, Task> call, CancellationToken cancellationToken = default)
    {
        for (var attempt = 1; !IsGone(instance) && MayHostRooms(instance); attempt++)
        {
            try
            {
                await call(this[instance]).ConfigureAwait(false);
                return;
            }
            catch (Exception failure) when (IsUnanswered(failure))
            {
                if (attempt == 1) Logger.InstanceNotAnswering(failure, instance.ToParsableString());
                await Task.Delay(RetryAfter, cancellationToken).ConfigureAwait(false);
            }
        }
    }

    /// <summary>A cluster may have silos without rooms. The manifest of one that has just joined is not known yet.</summary>
    private bool MayHostRooms(SiloAddress instance) => !manifests.Current.Silos.TryGetValue(instance, out var manifest)
        || (manifest.Grains.TryGetValue(GrainType.Create(RoomGrain.TypeName), out var grain)
            && !grain.Properties.ContainsKey(MarkUnusedAttribute.Key));
}
