using NATS.Client.JetStream.Models;

namespace Scuttlegen.Nats;

/// <summary>The settings that the stream of an archive must have. An operator may have created or changed it.</summary>
internal static class ArchiveStream
{
    /// <summary>The settings of a new stream.</summary>
    public static StreamConfig Describe(ArchiveSubjects subjects, NatsArchiveOptions options) => new(subjects.Stream, [subjects.All])
    {
        Description = "Updates of a Scuttlegen store",
        NumReplicas = options.Replicas,
        MaxBytes = options.Capacity ?? -1,
        DenyDelete = options.KeepsHistory,
        DenyPurge = options.KeepsHistory,
        AllowDirect = true,

        // A full stream refuses new entries. If it deleted old ones instead, the feeds would begin with a gap.
        Discard = StreamConfigDiscard.New,
    };

    /// <summary>Why peers cannot use a stream, and what to do; <see langword="null"/> if they can.</summary>
    public static string? FindFault(StreamConfig config, ArchiveSubjects subjects, NatsArchiveOptions options) => Explain(
        subjects,
        (config.Subjects?.Contains(subjects.All) == true, $"must take the subject {subjects.All} (subjects)"),
        (config.NumReplicas >= options.Replicas,
            $"has {config.NumReplicas} replicas, but {nameof(NatsArchiveOptions.Replicas)} asks for {options.Replicas}"),
        (config.Retention == StreamConfigRetention.Limits, "must keep messages whether or not anybody reads them (retention: limits)"),
        (config.Discard == StreamConfigDiscard.New, "must keep old messages when it is full (discard: new)"),
        (config.MaxAge <= TimeSpan.Zero, "must keep messages of any age (max_age: 0)"),
        (config.MaxMsgsPerSubject <= 0, "must keep all messages of a subject (max_msgs_per_subject: -1)"),
        (config.SubjectTransform is null, "must keep the subjects of messages (no subject_transform)"),
        (!config.AllowMsgCounter, "must take any message (allow_msg_counter: false)"),
        (!config.NoAck, "must confirm messages (no_ack: false)"),
        (config.AllowDirect, "must allow direct gets (allow_direct: true)"));

    /// <summary>Why a stream that works may lose updates, and what to do; <see langword="null"/> if there is no such reason.</summary>
    public static string? FindRisk(StreamConfig config, ArchiveSubjects subjects) => Explain(
        subjects,
        (config.Storage == StreamConfigStorage.File, "must keep messages when its server is restarted (storage: file)"),
        (config.Sources is not { Count: > 0 }, "must hold only what peers add to it (no sources)"));

    private static string? Explain(ArchiveSubjects subjects, params (bool IsMet, string Text)[] requirements) =>
        string.Join(", and ", requirements.Where(static one => !one.IsMet).Select(static one => one.Text)) is { Length: > 0 } unmet
            ? $"the stream {unmet}. Change it with: nats stream edit {subjects.Stream}. If the server does not allow that, delete the "
                + "stream. The peers write it again."
            : null;
}
