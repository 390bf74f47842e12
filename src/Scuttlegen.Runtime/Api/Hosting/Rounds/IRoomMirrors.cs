namespace Scuttlegen.Hosting;

/// <summary>The part that a room's mirrors take in its dispatches and decisions.</summary>
internal interface IRoomMirrors<in TState>
{
    /// <summary>Runs before the host dispatches an update for the application.</summary>
    Task CatchUpAsync(ActionGroup update, CancellationToken cancellationToken);

    /// <summary>Runs before the transaction of an accepted decision commits.</summary>
    Task StoreEditsAsync(CancellationToken cancellationToken);

    /// <summary>Gets the states around a new decision before it commits, and asks whether its handlers ignored the database.</summary>
    Task CheckSavedAsync(TState before, TState after, Func<Task<bool>> isIgnored, CancellationToken cancellationToken);
}
