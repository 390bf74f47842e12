using System.Security.Cryptography;
using System.Text;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>An action that a schedule lists for a time.</summary>
internal class ScheduleEntry(DateTimeOffset time, IGossipAction action)
{
    public DateTimeOffset Time => time;

    public IGossipAction Action => action;

    /// <summary>The entry's <see cref="EntryCodec{TState}.KeyOf(ScheduleEntry)"/>, once that is known.</summary>
    public string? Key { get; set; }

    /// <summary>The <see cref="BrokenRow.Content"/> of the row from which the entry comes, if there is one.</summary>
    public virtual string? RowContent => null;

    /// <summary>Whether an earlier attempt has failed.</summary>
    public bool HasFailed { get; set; }

    /// <summary>The bytes of the action, once they are known.</summary>
    public EncodedAction? Encoded { get; set; }

    /// <summary>The server's time has whole milliseconds, and must not be before the entry's.</summary>
    public static DateTimeOffset RoundUp(DateTimeOffset time)
    {
        var milliseconds = time.ToUnixTimeMilliseconds() + Math.Sign(time.UtcTicks % TimeSpan.TicksPerMillisecond);
        return DateTimeOffset.FromUnixTimeMilliseconds(Math.Min(milliseconds, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()));
    }
}

/// <summary>A row for which the application's functions throw.</summary>
/// <param name="Row">Names the row by its key.</param>
/// <param name="Content">A hash of its members. So a skip holds until the row changes, also once the functions are mended.</param>
/// <param name="Cause">The exception.</param>
internal sealed record BrokenRow(string Row, string Content, Exception Cause);

/// <summary>The result of reading a schedule from one state.</summary>
/// <param name="Due">The due entries, the earliest first.</param>
/// <param name="Next">The time of the earliest other entry, if there is one.</param>
/// <param name="Broken">The rows that are set aside.</param>
internal sealed record ScheduleListing(List<ScheduleEntry> Due, DateTimeOffset? Next, List<BrokenRow> Broken);

/// <summary>A scheduled action was not dispatched, because a guard or a decision has rejected it.</summary>
internal sealed class EntryRefusedException(UnappliedCause cause)
    : InvalidOperationException($"'{cause.Kind}' is due, but has no effect. {cause}");

/// <summary>Reads one schedule from the states of one open room. It gets one call at a time.</summary>
internal abstract class ScheduleReader<TState>
{
    public abstract ScheduleListing Read(TState state, DateTimeOffset now);

    /// <summary>How often a state lists each of some entries.</summary>
    public abstract int[] Count(TState state, List<ScheduleEntry> entries, EntryCodec<TState> codec);

    /// <summary>Whether a state lists an entry. This can be much cheaper than counting.</summary>
    public abstract bool Lists(TState state, ScheduleEntry entry, EntryCodec<TState> codec);
}

/// <summary>Compares and names a schedule's entries by their bytes, because a record compares its collections by reference.</summary>
internal sealed class EntryCodec<TState>(string schedule, HostEncoder<TState> encoder)
{
    public EncodedAction Encode(ScheduleEntry entry) => entry.Encoded ??= encoder.EncodeOwn(entry.Action);

    /// <summary>Compares with an entry that can be encoded.</summary>
    public bool IsSame(ScheduleEntry entry, DateTimeOffset time, IGossipAction action) =>
        entry.Time == time && entry.Action.GetType() == action?.GetType()
        && TryEncode(new ScheduleEntry(time, action)) is { } other && other.Payload.AsSpan().SequenceEqual(Encode(entry).Payload);

    /// <summary>Identifies an entry in all openings of its room, as 32 hexadecimal digits.</summary>
    public string KeyOf(ScheduleEntry entry) => entry.Key ??= Hash($"{entry.Time.UtcTicks} {Describe(entry)}");

    public string KeyOfRow(string content) => Hash($"row {content}");

    private string Describe(ScheduleEntry entry) =>
        TryEncode(entry) is var (kind, payload) ? $"{kind} {Convert.ToBase64String(payload)}" : $"{entry.Action}";

    private EncodedAction? TryEncode(ScheduleEntry entry)
    {
        try
        {
            return Encode(entry);
        }
        catch (Exception unfit) when (unfit is InvalidOperationException or ActionRefusedException or ArgumentException)
        {
            // The attempt to dispatch it fails in the same way, and is reported.
            return null;
        }
    }

    private string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{schedule}\n{text}")), 0, 16);
}
