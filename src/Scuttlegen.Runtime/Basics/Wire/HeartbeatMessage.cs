namespace Scuttlegen.Wire;

/// <summary>Tells other peers that the sender is present, which updates it holds, and which state they result in.</summary>
/// <remarks>
/// <para>
/// On the wire, the message is the CBOR array <c>[digest hash, fingerprint, state hash or null, name or null, session, evidence hash,
/// signature or null, key or null, missing keys hash, rules or null, build or null, version of the build or null, keeps history,
/// intervals, asked intervals or 0, confirmed digest or null, condition or null, state version]</c>.
/// </para>
/// <para>
/// The last four fields are optional. A field can be left out only together with all fields after it.
/// </para>
/// </remarks>
/// <param name="DigestHash">
/// A hash over the ends of all feeds and all fork proofs that the sender holds. Peers with equal hashes hold the same updates.
/// </param>
/// <param name="Fingerprint">
/// A hash of all code that the sender's state depends on. Peers compare their state hashes only if their fingerprints are equal.
/// </param>
/// <param name="StateHash">The first 8 bytes of the hash of the sender's state; <see langword="null"/> if the hash is not known.</param>
/// <param name="Name">A display name of the sender; <see langword="null"/> if it has none.</param>
/// <param name="Session">
/// A random number, drawn each time a store is opened. If two processes run under one source, they notice each other by different
/// sessions.
/// </param>
/// <param name="EvidenceHash">
/// A hash over the evidence that the sender holds; 0 if it has none. Evidence is the batches that were cut off from forked feeds.
/// </param>
/// <param name="Signature">The sender's signature over its session; empty in a store without signatures.</param>
/// <param name="Key">
/// The id of the room key that encrypts <paramref name="StateHash"/>, so that peers without the key cannot use the hash to check a guess of
/// the state; <see langword="null"/> if the hash is not encrypted.
/// </param>
/// <param name="MissingKeysHash">A hash over the ids of the room keys that the sender lacks; 0 if it can read all its batches.</param>
/// <param name="Rules">
/// A hash of the sender's reducers, guards and verifiers, with its wire contract and its version of Scuttlegen; <see langword="null"/> if
/// it is not known. Unlike the fingerprint, it stays the same in a rebuild that changes none of them.
/// </param>
/// <param name="Build">
/// The build that the sender runs; <see langword="null"/> if its application does not set <see cref="StoreOptions.Build"/>.
/// </param>
/// <param name="KeepsHistory">Whether the sender keeps the old updates that other peers delete after a cut of the log.</param>
/// <param name="Intervals">How many heartbeat intervals pass between two heartbeats of the sender, on average; 1 in small rooms.</param>
/// <param name="AskedIntervals">
/// From a host of rooms: a peer that has no other neighbour, and the same digest, need send only one heartbeat in so many intervals.
/// </param>
/// <param name="ConfirmedDigest">
/// From a host that sends only confirmations, and from its devices: the digest without the decided batches of devices.
/// </param>
/// <param name="Condition">How the sender is doing, if there is anything to say.</param>
/// <param name="StateVersion">The newest version of the state that the sender reads in snapshots; 0 if it names none.</param>
internal readonly record struct HeartbeatMessage(
    ulong DigestHash,
    ChainHash Fingerprint,
    ulong? StateHash,
    string? Name,
    ulong Session = 0,
    ulong EvidenceHash = 0,
    ReadOnlyMemory<byte> Signature = default,
    RoomKeyId? Key = null,
    ulong MissingKeysHash = 0,
    ulong? Rules = null,
    ApplicationBuild? Build = null,
    bool KeepsHistory = false,
    uint Intervals = 1,
    uint? AskedIntervals = null,
    ulong? ConfirmedDigest = null,
    PeerCondition? Condition = null,
    uint StateVersion = 0)
{
    /// <summary>The largest length of the name of a peer or build, and of the version of a build, in characters.</summary>
    public const int MaxNameLength = 64;

    private const int RequiredFields = 14;

    // Enough for a heartbeat with an Ed25519 signature and a few throttled keys.
    private const int MaxStackBytes = 1280;

    /// <summary>Whether a heartbeat lacks fields that this version needs. It does not move the caller's reader.</summary>
    public static bool IsTooShort(CborReader reader) => reader.ReadArrayHeader() < RequiredFields;

    public static HeartbeatMessage Read(ref CborReader reader)
    {
        var optionalFields = reader.ReadMessageHeader(RequiredFields);
        var digestHash = reader.ReadHash64();
        var fingerprint = reader.ReadHash();
        ulong? stateHash = reader.TryReadNull() ? null : reader.ReadHash64();
        var name = ReadName(ref reader);
        var session = reader.ReadHash64();
        var evidenceHash = reader.ReadHash64();
        ReadOnlyMemory<byte> signature = reader.TryReadNull() ? default : reader.ReadSignature().ToArray();
        var key = reader.ReadRoomKeyId();
        var missingKeysHash = reader.ReadHash64();
        ulong? rules = reader.TryReadNull() ? null : reader.ReadHash64();
        var build = ReadName(ref reader);
        var version = ReadName(ref reader);
        var keepsHistory = reader.ReadBoolean();
        var intervals = reader.ReadUInt32();
        uint? askedIntervals = optionalFields > 0 ? reader.ReadUInt32() : null;
        ulong? confirmedDigest = optionalFields > 1 && !reader.TryReadNull() ? reader.ReadHash64() : null;
        var condition = optionalFields > 2 && !reader.TryReadNull() ? PeerCondition.Read(ref reader) : null;
        var stateVersion = optionalFields > 3 ? reader.ReadUInt32() : 0;
        reader.SkipValues(Math.Max(0, optionalFields - 4));
        return new HeartbeatMessage(digestHash, fingerprint, stateHash, name, session, evidenceHash, signature, key, missingKeysHash, rules)
        {
            Build = build is null ? null : new ApplicationBuild(build, version),
            KeepsHistory = keepsHistory,
            Intervals = intervals,
            AskedIntervals = askedIntervals == 0 && optionalFields > 1 ? null : askedIntervals,
            ConfirmedDigest = confirmedDigest,
            Condition = condition,
            StateVersion = stateVersion,
        };
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        // The peer's name, the build's name and the build's version each take at most 3 bytes per character. The other fields, except the
        // signature and the throttled keys, fit into 200 bytes.
        var size = Frame.MaxHeadBytes + 200 + (3 * 3 * MaxNameLength) + Signature.Length + (Condition?.ThrottledBytes ?? 0);
        var writer = new CborWriter(size <= MaxStackBytes ? stackalloc byte[MaxStackBytes] : new byte[size]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Heartbeat);

        var optionalFields = StateVersion > 0 ? 4
            : Condition is not null ? 3
            : ConfirmedDigest is not null ? 2
            : AskedIntervals is not null ? 1
            : 0;
        writer.WriteArrayHeader(RequiredFields + optionalFields);
        writer.WriteHash64(DigestHash);
        writer.WriteHash(Fingerprint);
        if (StateHash is { } stateHash) writer.WriteHash64(stateHash);
        else writer.WriteNull();
        WriteName(ref writer, Name);
        writer.WriteHash64(Session);
        writer.WriteHash64(EvidenceHash);
        if (Signature.IsEmpty) writer.WriteNull();
        else writer.WriteBytes(Signature.Span);
        WriteKeys(ref writer);
        WriteRules(ref writer);
        writer.WriteBoolean(KeepsHistory);
        writer.WriteUInt32(Intervals);
        if (optionalFields > 0) writer.WriteUInt32(AskedIntervals ?? 0);
        if (ConfirmedDigest is { } confirmed) writer.WriteHash64(confirmed);
        else if (optionalFields > 1) writer.WriteNull();
        if (Condition is not null) Condition.Write(ref writer);
        else if (optionalFields > 2) writer.WriteNull();
        if (StateVersion > 0) writer.WriteUInt32(StateVersion);
        return writer.Written.ToArray();
    }

    private static string? ReadName(ref CborReader reader)
    {
        var offset = reader.Position;
        var name = reader.TryReadNull() ? null : reader.ReadString();
        if (name is not { Length: > MaxNameLength }) return name;
        throw new WireFormatException(
            WireFormatError.TooLarge,
            offset,
            $"A peer's name, a build's name and its version have at most {MaxNameLength} characters, not {name.Length}");
    }

    private static void WriteName(ref CborWriter writer, string? name)
    {
        if (name is null) writer.WriteNull();
        else writer.WriteString(name);
    }

    private void WriteRules(ref CborWriter writer)
    {
        if (Rules is { } rules) writer.WriteHash64(rules);
        else writer.WriteNull();
        WriteName(ref writer, Build?.Name);
        WriteName(ref writer, Build?.Version);
    }

    private void WriteKeys(ref CborWriter writer)
    {
        writer.WriteRoomKeyId(Key);
        writer.WriteHash64(MissingKeysHash);
    }
}
