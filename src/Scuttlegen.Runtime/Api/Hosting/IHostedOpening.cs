using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>The steps that a server adds to the opening of a store. Behind this interface, they are trimmed from a device's code.</summary>
internal interface IHostedOpening<TState>
{
    /// <exception cref="ArgumentException">The options are for a store with another state.</exception>
    static IHostedOpening<TState>? Of(StoreOptions options) => options.Hosting switch
    {
        null => null,
        IHostedOpening<TState> hosting => hosting,
        _ => throw new ArgumentException(
            $"The store has the state '{typeof(TState).Name}', but its host or its projections are registered for another one."),
    };

    /// <summary>Adds the room's name to the store's messages.</summary>
    ILogger CreateLogger(ILogger ofStore, string room);

    /// <summary>Folds the stored log step by step, in turns with the other rooms.</summary>
    Task FoldAsync(Func<double?> step, TimeProvider time, ILogger logger, CancellationToken cancellationToken);

    /// <summary>Creates the modules that read old batches from the storage.</summary>
    Module?[] CreateModules(Replica<TState> replica, IBatchLookup storage, ILogger logger);

    /// <summary>Prepares a replica that has loaded nothing yet.</summary>
    /// <exception cref="InvalidOperationException">The host has effects, but the store has no authority.</exception>
    Task<Leases> PrepareAsync(Replica<TState> replica, IFeedStorage storage, CancellationToken cancellationToken);

    /// <summary>Checks the loaded log. A new effect begins at the present position, which is stored before more is confirmed.</summary>
    Task BeginAsync(StoreDriver<TState> driver, StoreSync sync, Leases leases, ILogger logger);
}
