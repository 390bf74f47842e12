using Scuttlegen.Gossip;
using Scuttlegen.Wire;
using static Scuttlegen.Releases.Tests.Diagnostic;

namespace Scuttlegen.Releases.Tests;

/// <summary>The fields of a message, as this version has read them. Whoever appends a field to a message appends it here.</summary>
internal static class MessageText
{
    public static IReadOnlyList<string> Read(uint type, ref CborReader reader)
    {
        switch (type)
        {
            case MessageType.Heartbeat: return Describe(HeartbeatMessage.Read(ref reader));
            case MessageType.Pull: return Describe(PullMessage.Read(ref reader));
            case MessageType.Reply: return Describe(ReplyMessage.Read(ref reader));
            case MessageType.Live: return [Of(LiveMessage.Read(ref reader).Select(Describe))];
            case MessageType.Probe: return Describe(ProbeMessage.Read(ref reader));
            case MessageType.Greeting: return Describe(GreetingMessage.Read(ref reader));
            case MessageType.Proof: return [Of(ProofMessage.Read(ref reader).Select(static proof => Of(proof)))];
            case MessageType.Cut: return [Describe(CutMessage.Read(ref reader))];
            case MessageType.ChunkRequest: return Describe(ChunkRequest.Read(ref reader));
            case MessageType.Chunks: return Describe(ChunksMessage.Read(ref reader));
            case MessageType.StateProbe: return Describe(StateProbeMessage.Read(ref reader));
            case MessageType.Compare: return Describe(CompareMessage.Read(ref reader));
            case MessageType.Differences: return Describe(DifferencesMessage.Read(ref reader));
            case MessageType.Farewell: return [OrNull(FarewellMessage.Read(ref reader).DigestHash, OfHash)];
            case MessageType.Leave:
                reader.SkipValue();
                return [];
            default: throw new InvalidDataException($"This version does not know messages of type {type}.");
        }
    }

    private static string[] Describe(HeartbeatMessage message)
    {
        return
        [
            OfHash(message.DigestHash),
            Of(message.Fingerprint),
            OrNull(message.StateHash, OfHash),
            message.Name is null ? "null" : $"\"{message.Name}\"",
            OfHash(message.Session),
            OfHash(message.EvidenceHash),
            message.Signature.IsEmpty ? "null" : Of(message.Signature.Span),
            OrNull(message.Key, static key => $"h'{key}'"),
            OfHash(message.MissingKeysHash),
            OrNull(message.Rules, OfHash),
            message.Build?.Name is { } name ? $"\"{name}\"" : "null",
            message.Build?.Version is { } version ? $"\"{version}\"" : "null",
            message.KeepsHistory ? "true" : "false",
            Of(message.Intervals),
            Of(message.AskedIntervals ?? 0),
            OrNull(message.ConfirmedDigest, OfHash),
            message.Condition?.ToString() ?? "null",
            Of(message.StateVersion),
        ];
    }

    private static string[] Describe(PullMessage message) =>
    [
        Of(message.Request),
        Of(message.Budget),
        OrNull(message.First, Of),
        OrNull(message.End, Of),
        Of(message.Digest.SelectMany(static entry => new[] { Of(entry.Source), Of(entry.Sequence), OfHash(entry.Hash) })),
        Of(message.Proofs.SelectMany(static entry => new[] { Of(entry.Source), OfHash(entry.Hash) })),
        Of(message.Excluded.Select(Of)),
        Of(message.Evidence.SelectMany(static entry => new[] { Of(entry.Source), Of(entry.Hashes.Select(OfHash)) })),
        OrNull(message.Token, OfHash),
        Of(message.OnlyNamed),
        OfHash(message.Cut),
        message.Parts is null ? "null" : Describe(message.Parts),
    ];

    private static string[] Describe(ReplyMessage message) =>
    [
        Of(message.Request),
        Of(message.More),
        Of(message.Sections.Select(Describe)),
        Of(message.Proofs.Select(static proof => Of(proof))),
        Of(message.Missing),
    ];

    private static string[] Describe(ProbeMessage message) =>
    [
        Of(message.Source),
        Of(message.End),
        Of(message.Boundaries.SelectMany(static boundary => new[] { Of(boundary.Sequence), OfHash(boundary.Hash) })),
        OrNull(message.Token, OfHash),
    ];

    private static string[] Describe(GreetingMessage message) =>
        [OfHash(message.Token), OrNull(message.Shown, OfHash), Of(message.Asks)];

    private static string Describe(CutChain chain)
    {
        var writer = new CborWriter(new byte[chain.MaxSize]);
        chain.Write(ref writer);
        return Diagnostic.Read(new System.Formats.Cbor.CborReader(writer.Written.ToArray()));
    }

    private static string[] Describe(ChunkRequest message) =>
        [Of(message.Root), Of(message.First), Of(message.Budget), OrNull(message.Token, OfHash)];

    private static string[] Describe(ChunksMessage message) =>
    [
        Of(message.Root),
        Of(message.First),
        Of(message.Chunks.SelectMany(static chunk => new[] { OrNull(chunk.Next, Of), Of(chunk.Bytes.Span) })),
    ];

    private static string[] Describe(StateProbeMessage message) =>
        [OrNull(message.Key, static key => $"h'{key}'"), Of(message.Probe.Span), OrNull(message.Token, OfHash)];

    private static string[] Describe(CompareMessage message) =>
        [Of(message.Request), Of(message.Hashes.Select(OfHash)), OrNull(message.Token, OfHash)];

    private static string[] Describe(DifferencesMessage message) =>
    [
        Of(message.Request),
        OrNull(message.Next, static next => Of((uint)next)),
        Of(message.Groups.SelectMany(static group => new[]
        {
            Of((uint)group.Group),
            Of(group.Parts.Select(static (hash, part) => hash == 0 ? 0 : 1UL << part).Aggregate(static (mask, bit) => mask | bit)),
            Of(group.Parts.Where(static hash => hash != 0).Select(OfHash)),
        })),
    ];

    private static string Describe(DigestParts parts) => Of(Enumerable.Range(0, DigestParts.GroupCount)
        .Where(group => parts[group] != 0)
        .SelectMany(group => new[] { Of((uint)group), Of(parts[group]) }));

    private static string Describe(BatchSection section) =>
        Of([Of(section.Source), OfHash(section.ChainBefore), Of(section.Batches.Select(Describe))]);

    private static string Describe(Batch batch) =>
        Of([Of(batch.HeaderBytes), Of(batch.BodyBytes), batch.Signature.IsEmpty ? "null" : Of(batch.Signature.Span)]);
}
