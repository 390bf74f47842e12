using System.Globalization;
using NATS.Client.Core;

namespace Scuttlegen.Nats;

/// <summary>The message of an archive that says which upload holds the cut with which the archived log begins.</summary>
/// <param name="Position">Its position.</param>
/// <param name="Upload">The id of the upload (<see cref="CutUpload"/>).</param>
/// <param name="RecordParts">How many messages the record has; 0 if there is no cut, or if the header is damaged.</param>
/// <param name="SnapshotParts">How many messages the snapshot has.</param>
/// <param name="HoldsCovered">Whether the stream may still hold entries that the cut covers, or former snapshots.</param>
internal sealed record CutMessage(ulong Position, Guid Upload, int RecordParts, int SnapshotParts, bool HoldsCovered)
{
    /// <summary>The header <c>&lt;id of the upload&gt;-&lt;parts of the record&gt;-&lt;parts of the snapshot&gt;</c>.</summary>
    private const string UploadHeader = "Scuttlegen-Upload";

    /// <summary>This header says that all entries which the cut covers are deleted, and all former snapshots.</summary>
    private const string RemovedHeader = "Scuttlegen-Removed";

    /// <summary>The header with <see cref="Deletions"/>. Archives of 0.2.0 lack it.</summary>
    private const string DeletionsHeader = "Scuttlegen-Deletions";

    /// <summary>Stands for the message in a stream that has none. It names no upload.</summary>
    public static CutMessage None { get; } = new(0, Guid.Empty, 0, 0, HoldsCovered: false);

    /// <summary>The record of the cut; empty if the stream lacks a part of it.</summary>
    public ReadOnlyMemory<byte> Record { get; init; }

    /// <summary>Whether the stream has all parts of the record and the snapshot.</summary>
    public bool HasSnapshot { get; init; }

    /// <summary>Whether the stream has parts of other uploads that no peer can complete.</summary>
    public bool HasStrayParts { get; init; }

    /// <summary>How many messages had been deleted from the stream when the covered entries were gone; 0 if that is not known.</summary>
    public ulong Deletions { get; init; }

    /// <summary>Reads the headers of a message. Anybody may write to the subject, so they may be anything.</summary>
    public static CutMessage Read(ArchivedMessage message) =>
        message.Headers?.TryGetValue(UploadHeader, out var values) == true
        && values.ToString().Split('-') is [var id, var record, var snapshot]
        && Guid.TryParseExact(id, "n", out var upload)
        && int.TryParse(record, NumberStyles.None, CultureInfo.InvariantCulture, out var recordParts)
        && int.TryParse(snapshot, NumberStyles.None, CultureInfo.InvariantCulture, out var snapshotParts)
            ? new CutMessage(message.Position, upload, recordParts, snapshotParts, !message.Headers.ContainsKey(RemovedHeader))
            {
                Deletions = message.Headers.TryGetLastValue(DeletionsHeader, out var text)
                    && ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var deletions) ? deletions : 0,
            }
            : None with { Position = message.Position };

    public NatsHeaders ToHeaders()
    {
        var headers = new NatsHeaders
        {
            [UploadHeader] = string.Create(CultureInfo.InvariantCulture, $"{Upload:n}-{RecordParts}-{SnapshotParts}"),
        };
        if (!HoldsCovered) headers[RemovedHeader] = "true";
        if (Deletions > 0) headers[DeletionsHeader] = Deletions.ToString(CultureInfo.InvariantCulture);
        return headers;
    }
}
