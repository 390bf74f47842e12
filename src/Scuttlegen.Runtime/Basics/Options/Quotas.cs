using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Limits how much a store accepts from one source and from one peer, and how much it sends to one peer. If an update exceeds a quota, the
/// store refuses it, asks for it again later, and applies it once the quota allows it. So limits per second only delay updates: peers may
/// set different ones, and still reach the same state. Other limits hold an update back until the store is opened with larger ones. Each
/// refusal is counted and reported (<see cref="Refusal.OverQuota"/>).
/// </summary>
/// <remarks>
/// <para>
/// The limits per second are averages, like those of a token bucket. A source or peer gains credit at the rate of its limit, and can save
/// the credit of at most the time <see cref="Burst"/>. While any credit is left, an update or frame of any size is accepted, and its whole
/// size is deducted. An update uses up the credit of its source when the store accepts it, even if it was written long ago. So the limits
/// per second for sources also delay a new peer that fetches years of updates.
/// </para>
/// <para>
/// A source is identified by its signature, but a <em>peer</em> only by the sender that a frame names. If the transport does not check
/// senders, an attacker can use up the quota of another peer. The store then refuses that peer's frames for a while, and gets its updates
/// later.
/// </para>
/// </remarks>
public sealed record Quotas
{
    /// <summary>How many updates a source may write per second. Default <see langword="null"/> (no limit); at least 1.</summary>
    public long? UpdatesPerSecond { get; init; }

    /// <summary>How many bytes of batches a source may write per second. Default <see langword="null"/> (no limit); at least 1.</summary>
    public long? BytesPerSecond { get; init; }

    /// <summary>
    /// The largest encoded action that an update may carry, in bytes. Default 31 KiB, the limit of the protocol; at least 1.
    /// </summary>
    public int MaxPayloadBytes { get; init; } = WireLimits.MaxPayloadBytes;

    /// <summary>
    /// How many different kinds of actions a source may use although this version of the application does not know them. Default 1,024; at
    /// least 0.
    /// </summary>
    public int MaxUnknownKinds { get; init; } = 1024;

    /// <summary>
    /// How many sources the store accepts, this peer's own included. Updates of further sources wait until the store is opened with a
    /// higher number. Default 16,777,215, the limit of the protocol; at least 1.
    /// </summary>
    public int MaxSources { get; init; } = SourceTable.MaxSources - 1;

    /// <summary>
    /// The authors whose updates the store accepts, and so relays. Updates of other authors wait until the store is opened with a set that
    /// names them. Updates that are stored already stay. Default <see langword="null"/>: everybody.
    /// </summary>
    /// <remarks>
    /// Use this option for a <see cref="StoreKeeper"/>. On a peer with a state, use <see cref="AccessControl"/> instead, because this
    /// option would make its state differ from those of other peers.
    /// </remarks>
    public ImmutableHashSet<PeerId>? Authors { get; init; }

    /// <summary>How many bytes of frames a peer may send per second. Default <see langword="null"/> (no limit); at least 1.</summary>
    public long? ReceivedBytesPerSecond { get; init; }

    /// <summary>
    /// How many bytes per second the store sends to answer one peer's requests. Default <see langword="null"/> (no limit); at least 1.
    /// </summary>
    public long? SentBytesPerSecond { get; init; }

    /// <summary>
    /// How many sources a peer may name in one pull, which is a request for missing updates. Default 65,536; at least 4,096, because honest
    /// peers name up to 4,096 sources in a pull. If they hold more, they send several pulls.
    /// </summary>
    public int MaxDigestSources { get; init; } = 65_536;

    /// <summary>
    /// For how long unused parts of a limit per second are saved. A source that was silent may write as much at once as the limit allows in
    /// this time. Default 10 s; 1 s to 1 d.
    /// </summary>
    public TimeSpan Burst { get; init; } = TimeSpan.FromSeconds(10);

    internal void Validate()
    {
        Option.Require(UpdatesPerSecond is null or >= 1, nameof(UpdatesPerSecond), "at least 1, or null", UpdatesPerSecond);
        Option.Require(BytesPerSecond is null or >= 1, nameof(BytesPerSecond), "at least 1 byte, or null", BytesPerSecond);
        Option.Require(
            ReceivedBytesPerSecond is null or >= 1, nameof(ReceivedBytesPerSecond), "at least 1 byte, or null", ReceivedBytesPerSecond);
        Option.Require(SentBytesPerSecond is null or >= 1, nameof(SentBytesPerSecond), "at least 1 byte, or null", SentBytesPerSecond);
        Option.Require(
            MaxPayloadBytes is >= 1 and <= WireLimits.MaxPayloadBytes,
            nameof(MaxPayloadBytes),
            $"1 to {WireLimits.MaxPayloadBytes} bytes",
            MaxPayloadBytes);
        Option.Require(MaxUnknownKinds >= 0, nameof(MaxUnknownKinds), "at least 0", MaxUnknownKinds);
        Option.Require(
            MaxSources is >= 1 and < SourceTable.MaxSources, nameof(MaxSources), $"1 to {SourceTable.MaxSources - 1}", MaxSources);
        Option.Require(
            MaxDigestSources >= PullMessage.MaxSources, nameof(MaxDigestSources), $"at least {PullMessage.MaxSources}", MaxDigestSources);
        Option.Require(Burst >= TimeSpan.FromSeconds(1) && Burst <= TimeSpan.FromDays(1), nameof(Burst), "1 s to 1 d", Burst);
    }
}
