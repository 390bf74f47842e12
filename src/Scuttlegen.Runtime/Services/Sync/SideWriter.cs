using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;

namespace Scuttlegen.Sync;

/// <summary>
/// Writes values to the side store in jobs, in the order in which they were given. After a failure it pauses, and tries again. The store
/// goes on meanwhile.
/// </summary>
/// <param name="context">The peer.</param>
/// <param name="storage">The side store; <see langword="null"/> to write nothing.</param>
/// <param name="logger">Gets a message for each failure.</param>
internal sealed class SideWriter(ModuleContext context, IKeyValueStorage? storage, ILogger logger) : Module
{
    // An urgent value waits for the running job.
    private const int WritesPerJob = 32;

    private readonly JobLane _lane = context.Jobs.AddLane(backsOff: true);
    private readonly Dictionary<string, Write> _unwritten = new(StringComparer.Ordinal);
    private readonly List<(string Key, byte[] Value)> _beforeCut = [];
    private long _given;
    private Exception? _failure;

    /// <summary>Writes a value soon. It replaces an earlier one for the key that is not written yet.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">The value; <see langword="null"/> to delete the key.</param>
    /// <param name="isCopy">
    /// Whether the value is the copy of an update. It does not replace a value that another tab of a browser has written.
    /// </param>
    /// <param name="isUrgent">Whether a caller waits for the value. It is then written before the others.</param>
    /// <returns>Says whether the value is durable. Throws an <see cref="IOException"/> if writing has failed since this call.</returns>
    public Func<bool> Put(string key, byte[]? value, bool isCopy = false, bool isUrgent = false)
    {
        if (storage is null) return static () => true;
        _unwritten[key] = new Write(++_given, key, value, isCopy && !_unwritten.ContainsKey(key), isUrgent);
        var earlier = _failure;
        return () => !_unwritten.ContainsKey(key)
            || (_failure == earlier ? false : throw new IOException($"The sync status was not stored: {_failure!.Message}", _failure));
    }

    /// <summary>Writes a value before the cut that begins in this turn.</summary>
    public void PutBeforeCut(string key, byte[] value)
    {
        if (storage is not null) _beforeCut.Add((key, value));
        if (_unwritten.ContainsKey(key)) Put(key, value);
    }

    /// <summary>A cut deletes the originals of rejected updates, so it is stored only after their copies.</summary>
    public override void CutBegun()
    {
        var copies = _unwritten.Values.Where(static write => write.IsCopy).Select(static write => (write.Key, write.Value!));
        context.Output.Values = [.. context.Output.Values, .. copies, .. _beforeCut];
        _beforeCut.Clear();
    }

    public override void TurnStored(TimeSpan now)
    {
        if (_unwritten.Count > 0 && _lane.MayWrite()) StartWriting();
    }

    private void StartWriting()
    {
        Write[] writes = [.. _unwritten.Values.OrderBy(static write => (!write.IsUrgent, write.Number)).Take(WritesPerJob)];
        _lane.Start(new Job<Write[]>(job => WriteAsync(writes, job.CancellationToken), Written, Failed) { WritesToStorage = true });
    }

    private async ValueTask<Write[]> WriteAsync(Write[] writes, CancellationToken cancellationToken)
    {
        foreach (var write in writes)
        {
            if (write.Value is null) await storage!.DeleteValueAsync(write.Key, cancellationToken).ConfigureAwait(false);
            else if (!write.IsCopy || await storage!.ReadValueAsync(write.Key, cancellationToken).ConfigureAwait(false) is null)
                await storage!.WriteValueAsync(write.Key, write.Value, cancellationToken).ConfigureAwait(false);
        }

        return writes;
    }

    private void Written(Write[] writes)
    {
        foreach (var write in writes)
        {
            if (_unwritten[write.Key].Number == write.Number) _unwritten.Remove(write.Key);
        }
    }

    private void Failed(Exception failure)
    {
        _failure = failure;
        logger.StatusNotStored(failure.Message);
    }

    private sealed record Write(long Number, string Key, byte[]? Value, bool IsCopy, bool IsUrgent);
}
