using NATS.Client.Core;

namespace Scuttlegen.Nats;

/// <summary>
/// Finds out whether two streams hear the subjects of an archive, for example one on a hub and one on a leaf node. Each of them then takes
/// some of the messages that are meant for the other. The probe sends a message that every stream refuses, and counts the refusals.
/// </summary>
internal sealed class SecondStreamProbe(ArchiveSubjects subjects, TimeSpan timeout)
{
    private readonly Lock _gate = new();

    // How many messages were sent, and the number of the latest one that was answered. Two answers may overtake an earlier single one.
    private long _sent, _answered;
    private volatile bool _hasFound;

    /// <summary>Whether two streams answered the last time.</summary>
    public bool HasFound => _hasFound;

    /// <summary>Whether <see cref="Start"/> was ever called.</summary>
    public bool HasStarted => _sent > 0;

    /// <summary>Asks in the background, because only the timeout shows that there is no second answer.</summary>
    public void Start(INatsConnection connection) => _ = AskAsync(connection, ++_sent);

    private async Task AskAsync(INatsConnection connection, long number)
    {
        var headers = new NatsHeaders { ["Nats-Expected-Stream"] = "none" };
        var (serializer, limits) = (NatsRawSerializer<byte[]>.Default, new NatsSubOpts { MaxMsgs = 2, Timeout = timeout });
        try
        {
            var answers = await connection.RequestManyAsync(subjects.Probe, [], headers, serializer, serializer, replyOpts: limits)
                .CountAsync(static answer => !answer.HasNoResponders).ConfigureAwait(false);
            lock (_gate)
            {
                if (answers > 0 && number > _answered) (_answered, _hasFound) = (number, answers > 1);
            }
        }
        catch (Exception exception) when (NatsLink.IsLoss(exception))
        {
            // The connection is gone. The archive's own calls report that, and the last result stays.
        }
    }
}
