using System.Text;
using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>
/// Lets the pause of a restored authority last through restarts. Only the first opening notices a restored storage, and the log shows it
/// only if the backup holds a confirmation. So a note stays in the side store until the authority has confirmed again.
/// </summary>
internal sealed class RestoreNote<TState>(Authority<TState> authority, IKeyValueStorage storage, ILogger logger) : Module
{
    private const string Key = "order/restored";

    private readonly JobLane _lane = authority.Context.Jobs.AddLane(backsOff: true);
    private bool _isStored;

    private bool HasConfirmed => authority.Order.Chain.End.Writer == authority.Self;

    /// <summary>Writes or reads the note, and pauses the authority if there is one. Call this method before the first turn.</summary>
    /// <param name="reason">Why this opening takes the storage for a copy; <see langword="null"/> if it does not.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>Whether there is a note, which this module has to delete later.</returns>
    /// <exception cref="IOException">The side store has failed. The next opening notices the copy again.</exception>
    public async ValueTask<bool> OpenAsync(string? reason, CancellationToken cancellationToken)
    {
        if (reason is not null) await storage.WriteValueAsync(Key, Encoding.UTF8.GetBytes(reason), cancellationToken).ConfigureAwait(false);
        if (await storage.ReadValueAsync(Key, cancellationToken).ConfigureAwait(false) is not { } note) return false;
        if (!HasConfirmed) authority.Pause.Restored(Encoding.UTF8.GetString(note));
        return _isStored = true;
    }

    public override void TurnStored(TimeSpan now)
    {
        if (!_isStored || !HasConfirmed || !_lane.MayStart()) return;
        _lane.Start(new Job<bool>(DeleteAsync, _ => _isStored = false, Failed) { WritesToStorage = true });
    }

    private async ValueTask<bool> DeleteAsync(IJobContext job)
    {
        await storage.DeleteValueAsync(Key, job.CancellationToken).ConfigureAwait(false);
        return true;
    }

    private void Failed(Exception failure) => logger.RestoreNoteNotDeleted(failure.Message);
}
