namespace Scuttlegen.Wire;

/// <summary>Tells other peers that the sender is present, which updates it holds, and which state they result in.</summary>
/// <remarks>
/// <para>
/// On the wire, the message is the CBOR array <c>[digest hash, fingerprint, state hash or null, name or null, session, evidence hash,
/// signature or null, key or null, missing keys hash, rules or null, build or null, version of the build or null, keeps history,
/// intervals, asked intervals or 0, confirmed digest or null, condition or null, state version]</c>.
/// </para>
/// <para>
/// Only the first four fields are required. Older peers leave out the fields that they do not know. A field can be left out only together
/// with all fields after it.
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
/// A random number, drawn each time a store is opened; <see langword="null"/> from older peers. If two processes run under one source, they
/// notice each other by different sessions.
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
/// <param name="Intervals">
/// How many heartbeat intervals pass between two heartbeats of the sender, on average. It is 1 in small rooms; <see langword="null"/> from
/// older peers, which send a heartbeat in every interval.
/// </param>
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
    ulong? Session = null,
    ulong EvidenceHash = 0,
    ReadOnlyMemory<byte> Signature = default,
    RoomKeyId? Key = null,
    ulong MissingKeysHash = 0,
    ulong? Rules = null,
    ApplicationBuild? Build = null,
    bool KeepsHistory = false,
    uint? Intervals = null,
    uint? AskedIntervals = null,
    ulong? ConfirmedDigest = null,
    PeerCondition? Condition = null,
    uint StateVersion = 0)
{
    /// <summary>The largest length of the name of a peer or build, and of the version of a build, in characters.</summary>
    public const int MaxNameLength = 64;

    private const int RequiredFields = 4;

    // Enough for a heartbeat with an Ed25519 signature and a few throttled keys.
    private const int MaxStackBytes = 1280;

    public static HeartbeatMessage Read(ref CborReader reader)
    {
        var optionalFields = reader.ReadMessageHeader(RequiredFields);
        var digestHash = reader.ReadHash64();
        var fingerprint = reader.ReadHash();
        ulong? stateHash = reader.TryReadNull() ? null : reader.ReadHash64();
        var name = ReadName(ref reader);
        ulong? session = optionalFields > 0 ? reader.ReadHash64() : null;
        var evidenceHash = optionalFields > 1 ? reader.ReadHash64() : 0;
        ReadOnlyMemory<byte> signature = optionalFields > 2 && !reader.TryReadNull() ? reader.ReadSignature().ToArray() : default;
        var key = optionalFields > 3 ? reader.ReadRoomKeyId() : null;
        var missingKeysHash = optionalFields > 4 ? reader.ReadHash64() : 0;
        ulong? rules = optionalFields > 5 && !reader.TryReadNull() ? reader.ReadHash64() : null;
        var build = optionalFields > 6 ? ReadName(ref reader) : null;
        var version = optionalFields > 7 ? ReadName(ref reader) : null;
        var keepsHistory = optionalFields > 8 && reader.ReadBoolean();
        uint? intervals = optionalFields > 9 ? reader.ReadUInt32() : null;
        uint? askedIntervals = optionalFields > 10 ? reader.ReadUInt32() : null;
        ulong? confirmedDigest = optionalFields > 11 && !reader.TryReadNull() ? reader.ReadHash64() : null;
        var condition = optionalFields > 12 && !reader.TryReadNull() ? PeerCondition.Read(ref reader) : null;
        var stateVersion = optionalFields > 13 ? reader.ReadUInt32() : 0;
        reader.SkipValues(Math.Max(0, optionalFields - 14));
        return new HeartbeatMessage(digestHash, fingerprint, stateHash, name, session, evidenceHash, signature, key, missingKeysHash, rules)
        {
            Build = build is null ? null : new ApplicationBuild(build, version),
            KeepsHistory = keepsHistory,
            Intervals = intervals,
            AskedIntervals = askedIntervals == 0 && optionalFields > 11 ? null : askedIntervals,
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

        // Each flag says whether to write a group of fields. If a later group is written, all earlier ones must be written, too. Without a
        // session, only the required fields are written.
        var hasCondition = Condition is not null || StateVersion > 0;
        var hasAsked = AskedIntervals is not null || ConfirmedDigest is not null || hasCondition;
        var hasIntervals = Intervals is not null || hasAsked;
        var hasHistory = KeepsHistory || hasIntervals;
        var hasRules = hasHistory || Rules is not null || Build is not null;
        var hasKeys = hasRules || Key is not null || MissingKeysHash != 0;
        var optionalFields = StateVersion > 0 ? 14 : hasCondition ? 13
            : ConfirmedDigest is not null ? 12 : hasAsked ? 11 : hasIntervals ? 10 : hasHistory ? 9 : hasRules ? 8 : hasKeys ? 5 : 3;
        writer.WriteArrayHeader(Session is null ? RequiredFields : RequiredFields + optionalFields);
        writer.WriteHash64(DigestHash);
        writer.WriteHash(Fingerprint);
        if (StateHash is { } stateHash) writer.WriteHash64(stateHash);
        else writer.WriteNull();
        WriteName(ref writer, Name);
        if (Session is { } session)
        {
            writer.WriteHash64(session);
            writer.WriteHash64(EvidenceHash);
            if (Signature.IsEmpty) writer.WriteNull();
            else writer.WriteBytes(Signature.Span);
            if (hasKeys) WriteKeys(ref writer);
            if (hasRules) WriteRules(ref writer);
            if (hasHistory) writer.WriteBoolean(KeepsHistory);
            if (hasIntervals) writer.WriteUInt32(Intervals ?? 1);
            if (hasAsked) writer.WriteUInt32(AskedIntervals ?? 0);
            if (ConfirmedDigest is { } confirmed) writer.WriteHash64(confirmed);
            else if (hasCondition) writer.WriteNull();
            if (Condition is not null) Condition.Write(ref writer);
            else if (hasCondition) writer.WriteNull();
            if (StateVersion > 0) writer.WriteUInt32(StateVersion);
        }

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
