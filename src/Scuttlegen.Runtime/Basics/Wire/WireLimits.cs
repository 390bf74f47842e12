namespace Scuttlegen.Wire;

/// <summary>Limits that are part of the protocol. Every peer refuses data that exceeds them, and never writes such data.</summary>
public static class WireLimits
{
    /// <summary>The largest size of a batch, header and body together, in bytes.</summary>
    public const int MaxBatchBytes = 32 * 1024;

    /// <summary>
    /// The frame size that every transport must support, in bytes: one full batch, its signature, and the CBOR headers around them.
    /// </summary>
    public const int MinFrameBytes = 36 * 1024;

    /// <summary>
    /// The frame size that every medium must support, in bytes. A medium with a lower limit cannot even carry the fragments into which
    /// longer frames are split.
    /// </summary>
    internal const int MinFragmentedFrameBytes = 1024;

    /// <summary>
    /// The largest size of a frame, in bytes: the largest answer to a request for batches, with the CBOR headers around it.
    /// </summary>
    public const int MaxFrameBytes = 17 * 1024 * 1024;

    /// <summary>
    /// The largest size of one encoded action, in bytes. It leaves enough room in a batch for the largest header that a single update can
    /// need.
    /// </summary>
    public const int MaxPayloadBytes = MaxBatchBytes - 1024;

    /// <summary>The largest size of a kind, which is the name of a type of actions, in UTF-8 bytes.</summary>
    public const int MaxKindBytes = 255;

    /// <summary>The largest number that an update can have in its feed (its sequence): 2⁴⁰ − 1.</summary>
    public const ulong MaxSequence = (1UL << SequenceBits) - 1;

    /// <summary>How many bits the largest sequence has.</summary>
    internal const int SequenceBits = 40;

    /// <summary>The most levels to which CBOR items may be nested.</summary>
    public const int MaxDepth = 64;

    /// <summary>The end of each message about <see cref="MaxDepth"/>.</summary>
    internal static string TooDeep =>
        $"nested deeper than {MaxDepth} levels. Keep the items of a long chain or a deep tree in a collection, and link them by ids";
}
