using System.Reflection.Metadata;
using Microsoft.Extensions.Logging;

[assembly: MetadataUpdateHandler(typeof(Scuttlegen.HotReloadHandler))]

namespace Scuttlegen;

/// <summary>
/// Lets a store replay its log after Hot Reload has changed the application's code. Any edit counts, because a reducer may call code in any
/// assembly. Edits that change the shape of a store never get here: the generated table makes them need a restart.
/// </summary>
internal sealed class HotReloadHandler : IStoreService
{
    private readonly Action _replay;

    private HotReloadHandler(Action replay) => Reloaded += _replay = replay;

    private static event Action? Reloaded;

    /// <summary>Whether code was edited since the process began. The hashes that name the code are out of date then.</summary>
    public static bool HasReloaded { get; private set; }

    /// <returns><see langword="null"/> if this process cannot be edited.</returns>
    public static HotReloadHandler? Watch<TState>(StoreDriver<TState> driver, ILogger logger)
    {
        if (!MetadataUpdater.IsSupported) return null;
        var handler = new HotReloadHandler(() => driver.Access.Change(replica =>
        {
            logger.CodeReloaded();
            replica.CodeReloaded();
        }));
        if (HasReloaded) handler._replay();
        return handler;
    }

    /// <summary>Called by Hot Reload, which finds the method by its name.</summary>
    public static void UpdateApplication(Type[]? _)
    {
        HasReloaded = true;
        Reloaded?.Invoke();
    }

    public ValueTask DisposeAsync()
    {
        Reloaded -= _replay;
        return default;
    }
}
