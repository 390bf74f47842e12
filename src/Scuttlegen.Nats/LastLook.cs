using System.Globalization;
using NATS.Client.JetStream.Models;

namespace Scuttlegen.Nats;

/// <summary>
/// What a stream held when a peer last looked at it, and what the peer has added since. JetStream confirms a message before it is on disk,
/// and an operator may restore a backup. So a stream can lose its last messages, and give their positions to others.
/// </summary>
internal sealed class LastLook(StreamInfo then)
{
    /// <summary>The position of the last message at that time.</summary>
    public ulong Position => then.State.LastSeq;

    /// <summary>The subjects to which this peer has added messages since.</summary>
    public HashSet<string> Written { get; } = new(StringComparer.Ordinal);

    /// <summary>How many messages were deleted from a stream.</summary>
    public static ulong DeletionsOf(StreamInfo stream) => stream.State.LastSeq - (ulong)stream.State.Messages;

    /// <summary>Whether this is still the same stream, and no message was deleted since.</summary>
    public bool HasSameDeletions(StreamInfo now) => now.Created == then.Created && DeletionsOf(now) == DeletionsOf(then);

    /// <summary>Whether the stream still ends with the same message, and should.</summary>
    public bool HasSameEnd(StreamInfo now) => Written.Count == 0 && now.State.LastSeq == Position && now.State.LastTs == then.State.LastTs;

    /// <summary>Whether the stream still has its former last message, and messages in all subjects that this peer has added to.</summary>
    /// <param name="messages">The messages from <see cref="Position"/> on.</param>
    public bool IsContinuedBy(List<ArchivedMessage> messages) =>
        messages is [var first, ..]
        && first.Position == Position
        && DateTimeOffset.TryParse(then.State.LastTs, CultureInfo.InvariantCulture, out var time)
        && first.Time.ToUnixTimeMilliseconds() == time.ToUnixTimeMilliseconds()
        && Written.IsSubsetOf(messages.Skip(1).Select(static message => message.Subject));
}
