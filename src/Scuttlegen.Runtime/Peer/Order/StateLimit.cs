using Scuttlegen.Hosting;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// Keeps the state of a full room from growing. Measuring means encoding the whole state. So it is rare while much room is left, and
/// follows each update only while the room is full. One round at a time may use this class.
/// </summary>
/// <param name="table">Encodes the state.</param>
/// <param name="limits">Has a <see cref="IRoomLimits.MaxStateBytes"/>.</param>
/// <param name="host">Is never refused, because it has to let in the people who can delete something.</param>
internal sealed class StateLimit<TState>(ReplayTable<TState> table, IRoomLimits limits, PeerId host)
{
    private const string Full = "the room is full. Delete something first.";

    // The estimate of an update's effect: reducers may add ids and authors, and copy the payload several times.
    private const int BytesPerUpdate = 16, Growth = 16;

    // After so many refusals of one author and kind, the rest of the round refuses these without measuring.
    private const int MostRefusals = 3;

    private readonly long _most = limits.MaxStateBytes!.Value;
    private readonly Dictionary<(PeerId Author, string? Kind), int> _refusals = [];
    private (object? State, long Bytes)? _measured;
    private long _headroom;

    public void BeginRound() => _refusals.Clear();

    /// <summary>Says why an update must be rejected; <see langword="null"/> if it fits.</summary>
    public string? Refuse(PendingUpdate update, TState before, TState after)
    {
        var sort = (Author: update.Key.Source.Peer, update.Kind);
        var estimate = Growth * (BytesPerUpdate + update.Payload!.Length);
        _headroom -= estimate;
        if (_headroom > 0) return null;
        try
        {
            if (_measured is not { } last || !ReferenceEquals(last.State, before)) Note(before, Measure(before));
            _headroom -= estimate;
            if (!limits.IsFull) return null;
            var refusals = _refusals.GetValueOrDefault(sort);
            if (refusals < MostRefusals && Measure(after) is var bytes && (bytes <= _measured!.Value.Bytes || sort.Author == host))
            {
                Note(after, bytes);
                return null;
            }

            _refusals[sort] = refusals + 1;
            return Full;
        }
        catch (Exception failure)
        {
            // The application's codecs may throw anything. That is no fault of this update.
            limits.MeasuringFailure = failure;
            _headroom = _most;
            return null;
        }
    }

    private void Note(TState state, long bytes)
    {
        limits.IsFull = bytes > _most;
        limits.MeasuringFailure = null;
        _measured = limits.IsFull ? (state, bytes) : null;
        _headroom = limits.IsFull ? 0 : Math.Max(_most - bytes, _most / 64);
    }

    private long Measure(TState state)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsCompact = true };
        table.WriteState(state, ref writer);
        return writer.Length;
    }
}
