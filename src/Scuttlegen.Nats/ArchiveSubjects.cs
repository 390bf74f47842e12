using System.Globalization;
using NATS.Client.Core;

namespace Scuttlegen.Nats;

/// <summary>
/// The names of one store's archive: the stream, and a subject for each feed, <c>&lt;prefix&gt;.&lt;store
/// id&gt;.archive.&lt;peer&gt;.&lt;incarnation&gt;</c>. A header of each message says where its feed ends.
/// </summary>
internal sealed class ArchiveSubjects(string prefix, StoreId store)
{
    /// <summary>The header <c>&lt;first sequence&gt;-&lt;last sequence&gt;-&lt;first 8 bytes of the chain hash after it&gt;</c>.</summary>
    private const string EntryHeader = "Scuttlegen-Entry";

    private readonly string _prefix = $"{prefix}.{store}.archive.";

    /// <summary>The name of the stream. It may have only some of the characters that a subject may have.</summary>
    public string Stream { get; } = $"{string.Concat(prefix.Select(static c => char.IsAsciiLetterOrDigit(c) ? c : '_'))}_{store}";

    /// <summary>The prefix of the subjects at which JetStream answers a connection that serves only this store.</summary>
    public string Inbox => $"_INBOX.{Stream}";

    /// <summary>All subjects of the archive.</summary>
    public string All => _prefix + ">";

    /// <summary>The subject of the cut with which the archived log begins.</summary>
    public string Cut => _prefix + "cut";

    /// <summary>The subject of a message that no stream stores (<see cref="SecondStreamProbe"/>).</summary>
    public string Probe => _prefix + "probe";

    /// <summary>The subjects of the parts of all uploads (<see cref="CutUpload"/>).</summary>
    public string Uploads => _prefix + "*.*.*";

    /// <summary>The subjects of the parts of one upload.</summary>
    public string OfUpload(Guid upload) => $"{_prefix}*.{upload:n}.*";

    public string OfRecord(Guid upload, int part) => string.Create(CultureInfo.InvariantCulture, $"{_prefix}record.{upload:n}.{part}");

    public string OfSnapshot(Guid upload, int part) => string.Create(CultureInfo.InvariantCulture, $"{_prefix}snapshot.{upload:n}.{part}");

    /// <summary>The upload that a subject belongs to; <see langword="null"/> if it belongs to none.</summary>
    public Guid? UploadOf(string subject) =>
        subject.StartsWith(_prefix, StringComparison.Ordinal)
        && subject[_prefix.Length..].Split('.') is ["record" or "snapshot", var id, _]
        && Guid.TryParseExact(id, "n", out var upload) ? upload : null;

    public bool IsSnapshot(string subject) => subject.StartsWith(_prefix + "snapshot.", StringComparison.Ordinal);

    public string Of(Source feed) => $"{_prefix}{feed.Peer}.{feed.Incarnation:x16}";

    public static NatsHeaders Describe(ArchiveEntryInfo entry) =>
        new() { [EntryHeader] = string.Create(CultureInfo.InvariantCulture, $"{entry.FirstSequence}-{entry.Sequence}-{entry.Hash:x16}") };

    /// <summary>
    /// Reads which feed a message belongs to, and where it ends. Anybody may write to the subjects, so it may be anything.
    /// </summary>
    /// <returns><see langword="null"/> if the subject is not that of a feed. The sequences are 0 if the header is damaged.</returns>
    public ArchiveEntryInfo? Read(ArchivedMessage message)
    {
        if (!message.Subject.StartsWith(_prefix, StringComparison.Ordinal)) return null;
        if (!Source.TryParse(message.Subject.AsSpan(_prefix.Length), null, out var source) || Of(source) != message.Subject) return null;
        return message.Headers?.TryGetValue(EntryHeader, out var values) == true
            && values.ToString().Split('-') is [var first, var last, var hash]
            && ulong.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var firstSequence)
            && ulong.TryParse(last, NumberStyles.None, CultureInfo.InvariantCulture, out var sequence)
            && ulong.TryParse(hash, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var prefixOfHash)
            && firstSequence > 0
            && firstSequence <= sequence
            ? new ArchiveEntryInfo(source, firstSequence, sequence, prefixOfHash, message.Position)
            : new ArchiveEntryInfo(source, 0, 0, 0, message.Position);
    }

    /// <summary>Converts the answer to a direct get. Its headers say which message it is.</summary>
    public static ArchivedMessage ToMessage(NatsMsg<byte[]> answer) => new(
        answer.Headers?.TryGetValue("Nats-Subject", out var subject) == true ? subject.ToString() : "",
        answer.Headers,
        answer.Headers?.TryGetValue("Nats-Sequence", out var position) == true
            && ulong.TryParse(position.ToString(), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0,
        answer.Data);
}
