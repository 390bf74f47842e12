using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Scuttlegen.Nats;

/// <summary>
/// The record and the snapshot of a cut, split into messages. Each part has a subject of its own, which all peers compute alike. So peers
/// that write the same cut store each part once, and a peer continues an upload that was interrupted.
/// </summary>
internal sealed class CutUpload
{
    /// <summary>Splits a cut.</summary>
    /// <param name="subjects">The names of the archive.</param>
    /// <param name="record">The record. It determines the snapshot.</param>
    /// <param name="snapshot">The snapshot.</param>
    /// <param name="partBytes">The largest size of a part.</param>
    /// <param name="replaced">
    /// The position of the cut message that the upload is to replace. Uploads that differ in it share no parts. <see langword="null"/> if
    /// the stream keeps its history.
    /// </param>
    public CutUpload(ArchiveSubjects subjects, ReadOnlyMemory<byte> record, ReadOnlyMemory<byte> snapshot, int partBytes, ulong? replaced)
    {
        var id = IdOf(record.Span, partBytes, replaced ?? 0, reserves: replaced is not null);
        Message = new CutMessage(0, id, Add(record, subjects.OfRecord), Add(snapshot, subjects.OfSnapshot), HoldsCovered: true);

        int Add(ReadOnlyMemory<byte> bytes, Func<Guid, int, string> subjectOf)
        {
            var count = 0;
            for (; !bytes.IsEmpty; count++)
            {
                var part = bytes[..Math.Min(partBytes, bytes.Length)];
                Parts.Add((subjectOf(id, count), part));
                bytes = bytes[part.Length..];
            }

            return count;
        }
    }

    public Guid Id => Message.Upload;

    public List<(string Subject, ReadOnlyMemory<byte> Data)> Parts { get; } = [];

    /// <summary>The message that makes this upload the cut of the archive.</summary>
    public CutMessage Message { get; }

    /// <summary>Whether an id is that of an upload which is to replace the cut message at a position.</summary>
    public static bool Replaces(Guid id, ReadOnlySpan<byte> record, int partBytes, ulong position) =>
        id == IdOf(record, partBytes, position, reserves: true);

    /// <summary>The parts whose subjects are empty, or only reserved.</summary>
    /// <param name="ends">The last message of each subject.</param>
    public List<(string Subject, ReadOnlyMemory<byte> Data)> FindMissing(Dictionary<string, ArchivedMessage> ends) =>
        Parts.FindAll(part => ends.GetValueOrDefault(part.Subject).Size == 0);

    private static Guid IdOf(ReadOnlySpan<byte> record, int partBytes, ulong replaced, bool reserves)
    {
        var prefix = string.Create(CultureInfo.InvariantCulture, $"{(reserves ? "reserved-" : "")}{replaced}-{partBytes}-");
        return new Guid(SHA256.HashData([.. Encoding.ASCII.GetBytes(prefix), .. record]).AsSpan(0, 16));
    }
}
