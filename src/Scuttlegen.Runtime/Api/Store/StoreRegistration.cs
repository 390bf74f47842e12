using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen;

/// <summary>A registration of a store. All containers that are built from the same service collection share it.</summary>
/// <param name="ServiceKey">The key by which the store is resolved; <see langword="null"/> if it has none.</param>
/// <param name="Configure">Returns the options of the store.</param>
/// <param name="Open">Opens the store.</param>
internal sealed record StoreRegistration<TStore>(
    object? ServiceKey,
    Func<IServiceProvider, StoreOptions> Configure,
    Func<IServiceProvider, StoreOptions, CancellationToken, ValueTask<TStore>> Open)
{
    /// <summary>Whether the application has given a function that sets the options.</summary>
    public bool HasOptions { get; init; } = true;

    /// <summary>The descriptor by which the store is resolved. The application or a test may remove it, or add others after it.</summary>
    public ServiceDescriptor? Descriptor { get; set; }
}

/// <summary>
/// Tells which registrations of a store are in use. A registration consists of several services, but those who replace it remove only the
/// store itself, or add another one after it. The other services must not open the replaced store. A container does not list its
/// descriptors, so this class keeps the collection from which the container is built.
/// </summary>
internal sealed class StoreDescriptors<TStore>(IServiceCollection services)
    where TStore : class, IAsyncDisposable
{
    /// <summary>The descriptor that the container uses to resolve the store; <see langword="null"/> if there is none.</summary>
    public ServiceDescriptor? FindLast(object? serviceKey) => WithKey(serviceKey).LastOrDefault();

    /// <summary>Whether a registration was not removed, and another one follows it under the same key.</summary>
    public bool IsFollowed(StoreRegistration<TStore> registration) => From(registration).Count > 1;

    /// <summary>
    /// Whether a registration was neither removed nor replaced. Any later descriptor under the same key replaces it, with one exception:
    /// several registrations without a key may stand side by side, for several rooms.
    /// </summary>
    /// <param name="registration">The registration.</param>
    /// <param name="all">All registrations of the store.</param>
    public bool IsInUse(StoreRegistration<TStore> registration, IEnumerable<StoreRegistration<TStore>> all) => From(registration) switch
    {
        [] => false,
        [_] => true,
        var from => registration.ServiceKey is null && !from.Except(all.Select(static other => other.Descriptor)).Any(),
    };

    private List<ServiceDescriptor> From(StoreRegistration<TStore> registration) =>
        [.. WithKey(registration.ServiceKey).SkipWhile(descriptor => descriptor != registration.Descriptor)];

    private IEnumerable<ServiceDescriptor> WithKey(object? serviceKey) =>
        services.Where(descriptor => descriptor.ServiceType == typeof(TStore) && Equals(descriptor.ServiceKey, serviceKey));
}
