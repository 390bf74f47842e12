using System.Globalization;
using NATS.Client.Core;
using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;

namespace Scuttlegen.Nats;

/// <summary>Says what a failure of JetStream means, and what to do about it.</summary>
internal static class ArchiveErrors
{
    // Error codes of the NATS server (server/errors.json).
    public const int StreamNotFound = 10059, StreamNameInUse = 10058, ConsumerNotFound = 10014;

    /// <summary>The description of <see cref="WrongLastSequence"/> if the server knows no message of the subject.</summary>
    public const string SubjectIsEmpty = "wrong last sequence: 0";

    private const string TriedAgain = "The store goes on without the archive, and tries again";

    private const string MayElect = "A cluster may be electing a leader, which takes some seconds";

    private const string MayBeFull =
        $"{TriedAgain}. If this lasts for minutes, check whether JetStream's disk is full: the server then needs space and a restart";

    private const int NotEnabled = 10076, NotEnabledForAccount = 10039;
    private const int ReplicasNotSupported = 10074, NoSuitablePeers = 10005, InsufficientResources = 10023, SubjectOverlap = 10065;
    private const int StorageExceeded = 10047, MemoryExceeded = 10028, AccountResourcesExceeded = 10002, MaximumBytes = 10077;
    private const int MessageTooLarge = 10054, MaximumStreams = 10027, TemporarilyUnavailable = 10008;
    private const int NoMessageFound = 10037, SequenceNotFound = 10043, DeleteFailed = 10057, CreateFailed = 10049;
    private const int WrongLastSequence = 10071, SubjectNotReady = 10163, SubjectInProcess = 10164;
    private const int MaxBytesRequired = 10113, MaxBytesTooLarge = 10122, NoTier = 10120, Sealed = 10109, MaximumConsumers = 10026;

    private const string Options = nameof(NatsArchiveOptions);

    /// <summary>
    /// Whether a message was refused because another one came first in its subject. Since version 2.11, a cluster has a code of its own if
    /// it is still storing the other message.
    /// </summary>
    public static bool IsLostRace(ApiError error) => error.ErrCode is WrongLastSequence or SubjectInProcess;

    /// <summary>Says what is wrong if two streams hear the subjects of an archive, and what to do.</summary>
    public static string SecondStream(ArchiveSubjects subjects) =>
        $"a second stream hears the subjects {subjects.All}, probably in another JetStream domain. Give all peers the same "
        + $"{Options}.{nameof(NatsArchiveOptions.Domain)}, and delete the streams of this store in the other domains.";

    /// <summary>Whether a message could not be read or deleted because it is gone.</summary>
    public static bool IsGone(ApiError error) =>
        error is { ErrCode: NoMessageFound or SequenceNotFound } or { ErrCode: DeleteFailed, Description: "no message found" };

    /// <summary>The error of a stream that has reached its limit.</summary>
    public static NatsJSApiException StreamIsFull() => new(new ApiError { ErrCode = MaximumBytes, Description = "the stream is full" });

    /// <summary>The error of an account that has reached its limit.</summary>
    public static NatsJSApiException AccountIsFull() =>
        new(new ApiError { ErrCode = AccountResourcesExceeded, Description = "the account has too little storage left" });

    /// <summary>Whether a message was refused because the stream, the account or the server has no room for it.</summary>
    public static bool IsFull(ApiError error) =>
        error.ErrCode is MaximumBytes or StorageExceeded or MemoryExceeded or AccountResourcesExceeded or InsufficientResources
        && !IsFileMissing(error.Description);

    /// <summary>Whether a stream may have lost its files or its subscriptions.</summary>
    public static bool ShowsBrokenStream(NatsException failure) => failure is NatsNoRespondersException or NatsJSPublishNoResponseException
        || (failure is NatsJSApiException api && IsFileMissing(api.Error.Description));

    public static bool IsUnanswered(Exception exception) =>
        exception is NatsJSPublishNoResponseException or NatsJSApiNoResponseException or NatsNoReplyException;

    /// <summary>Converts an exception of the client to one that says what to do.</summary>
    /// <param name="exception">The exception.</param>
    /// <param name="what">What was done to the archive: "read", "write".</param>
    /// <param name="place">Where the archive is.</param>
    /// <param name="subjects">The names of the archive.</param>
    /// <param name="options">What this peer asks of the archive.</param>
    /// <param name="session">The connection; <see langword="null"/> if there was none.</param>
    /// <param name="errorsBefore">How many errors the server had reported before the attempt.</param>
    /// <param name="hasAnswered">Whether JetStream has answered this peer before.</param>
    public static ArchiveException Explain(
        Exception exception,
        string what,
        string place,
        ArchiveSubjects subjects,
        NatsArchiveOptions options,
        NatsSession? session,
        long errorsBefore,
        bool hasAnswered)
    {
        var (problem, cause, advice) = exception switch
        {
            NatsJSApiException api => Explain(api.Error.ErrCode, api.Error.Description ?? "", subjects, options),
            _ when session?.FindRefusal(errorsBefore, ConcernsArchive) is { } refusal => (
                ArchiveProblem.NotPermitted, refusal.Text,
                "The peer's permissions must allow the subjects that docs/reference/nats-archive.md lists"),
            _ when session?.FindRefusal(since: 0, session.RefusesInbox) is { } refusal => (
                ArchiveProblem.NotPermitted,
                refusal.Text,
                $"The peer's permissions must allow it to subscribe to its inbox, which is {session.InboxPrefix}.>. Give it an inbox that "
                    + $"no other user may read: {nameof(NatsOpts.InboxPrefix)} in {nameof(NatsTransportOptions.ConfigureClient)}, or "
                    + "natsInbox in the configuration of scuttlegen serve"),

            // A leaf node without its uplink gives the same answer as a server without JetStream.
            NatsNoRespondersException when hasAnswered || options.Domain is not null => (
                ArchiveProblem.Unreachable,
                $"JetStream does not answer. {MayElect}, or the uplink of a leaf node may be down",
                hasAnswered ? MayBeFull : $"{MayBeFull}. Also check {Options}.{nameof(NatsArchiveOptions.Domain)}"),
            NatsNoRespondersException => (
                ArchiveProblem.NotEnabled,
                "JetStream does not answer",
                "Switch it on in the server's configuration (jetstream), or wait until the cluster has a leader. To use the JetStream of "
                    + $"a hub from a leaf node, name its domain in {Options}.{nameof(NatsArchiveOptions.Domain)}"),
            NatsPayloadTooLargeException => (
                ArchiveProblem.EntryTooLarge, exception.Message, "Raise the server's max_payload"),
            _ when IsUnanswered(exception) => (
                ArchiveProblem.Unreachable,
                string.Create(CultureInfo.InvariantCulture, $"there was no answer within {options.Timeout.TotalSeconds:0.###} s")
                    + $". {MayElect}, or the network or the uplink of a leaf node may be down",
                session is { HasReachedLimit: true } ? "Raise the server's max_subscriptions: the archive needs two more" : MayBeFull),
            OperationCanceledException or ObjectDisposedException => (ArchiveProblem.Unreachable, "the connection was lost", TriedAgain),
            IOException => (ArchiveProblem.Unreachable, exception.Message, TriedAgain),
            _ => (ArchiveProblem.Refused, exception.Message, TriedAgain),
        };
        return new ArchiveException(problem, $"This peer could not {what} {place}: {cause.Trim().TrimEnd('.')}. {advice}.", exception);

        bool ConcernsArchive(ServerError error) => error.Subject.StartsWith("$JS.", StringComparison.Ordinal)
            || error.Subject.StartsWith(subjects.All[..^1], StringComparison.Ordinal);
    }

    /// <summary>The server uses the code <see cref="MaximumBytes"/> for every failure to store a message. Only the text differs.</summary>
    private static bool IsFileMissing(string? description) =>
        description?.Contains("no such file or directory", StringComparison.Ordinal) == true;

    private static (ArchiveProblem Problem, string Cause, string Advice) Explain(
        int code, string description, ArchiveSubjects subjects, NatsArchiveOptions options) => code switch
    {
        NotEnabled or NotEnabledForAccount => (
            ArchiveProblem.NotEnabled, description, "Switch JetStream on in the server's configuration, also for this peer's account"),
        MaxBytesRequired => (ArchiveProblem.WrongSettings, description, $"Set {Options}.{nameof(NatsArchiveOptions.Capacity)}"),
        MaxBytesTooLarge => (ArchiveProblem.WrongSettings, description, $"Lower {Options}.{nameof(NatsArchiveOptions.Capacity)}"),
        NoTier => (
            ArchiveProblem.WrongSettings, description, $"Set {Options}.{nameof(NatsArchiveOptions.Replicas)} to a tier of the account"),
        Sealed => (ArchiveProblem.WrongSettings, description, $"Delete the stream {subjects.Stream}. The peers write it again"),
        MaximumConsumers => (
            ArchiveProblem.Full, description, "Raise max_consumers of the account or the stream: each peer needs one while it reads"),
        ReplicasNotSupported or NoSuitablePeers => (
            ArchiveProblem.WrongSettings,
            description,
            string.Create(
                CultureInfo.InvariantCulture,
                $"{nameof(NatsArchiveOptions)}.{nameof(NatsArchiveOptions.Replicas)} is {options.Replicas}, but the cluster has fewer servers")),
        SubjectOverlap => (
            ArchiveProblem.WrongSettings, description, $"Another stream takes the subjects {subjects.All}. Remove them there"),
        MaximumBytes when IsFileMissing(description) => (
            ArchiveProblem.Refused,
            description,
            $"The server has lost files. Delete the stream {subjects.Stream}. The peers write it again"),
        MaximumBytes when description.Contains("no space left on device", StringComparison.Ordinal) => (
            ArchiveProblem.Full, description, "JetStream's disk is full. Free some space, and restart the server"),
        MaximumBytes => (
            ArchiveProblem.Full, description, $"Raise the stream's limit: nats stream edit {subjects.Stream} --max-bytes=…, or cut the log"),
        StorageExceeded or MemoryExceeded or AccountResourcesExceeded or InsufficientResources or MaximumStreams => (
            ArchiveProblem.Full,
            description,
            "Raise the limits of JetStream for the server or the account, or delete streams"
                + (options.Capacity is null ? "" : $". A new stream reserves {Options}.{nameof(NatsArchiveOptions.Capacity)}")),
        MessageTooLarge => (
            ArchiveProblem.EntryTooLarge, description, $"Raise the stream's limit: nats stream edit {subjects.Stream} --max-msg-size=-1"),

        // The server names the cause only in its own log.
        CreateFailed when description == "error creating store for stream" => (
            ArchiveProblem.Refused, $"{description} (error {CreateFailed})", MayBeFull),
        TemporarilyUnavailable or SubjectNotReady => (ArchiveProblem.Unreachable, description, TriedAgain),
        _ => (
            ArchiveProblem.Refused, string.Create(CultureInfo.InvariantCulture, $"{description} (error {code})"), TriedAgain),
    };
}
