using System.Buffers.Binary;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// Records in the application's database how far it agrees with a room's log, once after each cut. After a restore, devices return a cut
/// without the updates that it covers, so those cannot be compared. The record has a position and the id of its term.
/// </summary>
internal sealed class AgreedLog<TState>(RoundLender<TState> lender, RoomDecisions<TState> room)
{
    private const string ValueKey = "decisions/agreed";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private readonly FinalLog<TState> _log = lender.Log;

    // The position of the last recorded cut; negative if a report was open.
    private long? _recorded;

    /// <summary>Finds the position before which the log is known to agree with the database.</summary>
    public async Task<long> FindEndAsync(CancellationToken cancellationToken) =>
        await room.Shared.Tables.FindAgreementAsync(room.Id, cancellationToken).ConfigureAwait(false) is var (_, term, end)
            ? Math.Min(end, lender.FindEndOfTerm(BinaryPrimitives.ReadUInt64BigEndian(term.ToByteArray())))
            : 0;

    /// <summary>Whether <see cref="RecordAsync"/> has nothing left to record.</summary>
    public bool IsRecorded(bool hasReports) => lender.Extent.Cut is var cut && (cut == 0 || (hasReports ? -cut : cut) == _recorded);

    /// <summary>Call this only after the room has compared its log. A failure is logged, and the next call tries again.</summary>
    /// <param name="hasReports">Whether the room has open reports, which a restore would lose. Then nothing counts as agreed.</param>
    /// <param name="decidedEnd">A database with a lower <see cref="RoomClaim.End"/> was restored, and gets no record.</param>
    public async Task RecordAsync(Func<bool> hasReports, Func<long> decidedEnd)
    {
        var (cut, term, end) = lender.Extent;
        if (lender.IsInDoubt || lender.Pause is not null) return;
        if (hasReports()) (cut, end) = (-cut, 0);
        if (cut == 0 || cut == _recorded) return;
        using var timeout = new CancellationTokenSource(Patience, _log.Time);
        try
        {
            var (value, id) = (new byte[sizeof(long)], new byte[16]);
            BinaryPrimitives.WriteInt64BigEndian(value, cut);
            BinaryPrimitives.WriteUInt64BigEndian(id, term);
            if (await _log.Values.ReadValueAsync(ValueKey).ConfigureAwait(false) is not { } stored || !stored.SequenceEqual(value))
            {
                var token = timeout.Token;
                var storing = Task.Run(() => room.Shared.Tables.StoreAgreementAsync(new(room.Id, new(id), end), decidedEnd(), token));
                if (!await storing.WaitAsync(token).ConfigureAwait(false)) return;
                await _log.Values.WriteValueAsync(ValueKey, value).ConfigureAwait(false);
            }

            _recorded = cut;
        }
        catch (Exception failure)
        {
            // Database providers may throw anything, and the room must still be able to close.
            room.LogNotChecked(failure);
        }
    }
}
