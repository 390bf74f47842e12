using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The result of <see cref="RoomEncryption.Open"/>: the updates of a batch, decrypted if necessary, or the reason why they cannot be read.
/// </summary>
internal readonly ref struct OpenedBatch
{
    /// <summary>A batch whose updates can be read.</summary>
    public OpenedBatch(BatchBody updates) => Updates = updates;

    private OpenedBatch(BodyStatus result, string why) => (Result, Why) = (result, why);

    /// <summary>A batch whose updates are encrypted with a key that this peer lacks.</summary>
    public static OpenedBatch Locked => new(BodyStatus.Locked, "");

    public BodyStatus Result { get; }

    public bool IsOpen => Result == BodyStatus.Open;

    /// <summary>The updates, valid until the next batch is opened. Use them only if <see cref="IsOpen"/> is true.</summary>
    public BatchBody Updates { get; }

    /// <summary>Why the result is <see cref="BodyStatus.Void"/>; otherwise empty.</summary>
    public string Why { get; } = "";

    /// <summary>A batch whose updates change nothing on any peer, because its body is damaged.</summary>
    /// <param name="why">What is wrong with the body.</param>
    public static OpenedBatch Void(string why) => new(BodyStatus.Void, why);
}

/// <summary>Whether <see cref="RoomEncryption.Open"/> can read the updates of a batch.</summary>
internal enum BodyStatus
{
    /// <summary>The batch's updates can be read.</summary>
    Open,

    /// <summary>The updates are encrypted with a key that this peer lacks.</summary>
    Locked,

    /// <summary>
    /// The body cannot be decrypted with the key that the header names, or is malformed. The updates change nothing on any peer that has
    /// the key.
    /// </summary>
    Void,
}
