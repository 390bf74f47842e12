using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Encrypts and signs this peer's records, and verifies and decrypts those of others.</summary>
internal sealed class PresenceCryptography(ModuleContext context, Signatures signatures)
{
    private const string Purpose = "presence";

    // Of 400 verifications per second, unknown authors get no more than half. So fresh keys cannot starve the members.
    private const int VerificationsPerSecond = 400;

    private TokenBucket _verifications = new(VerificationsPerSecond, TimeSpan.FromSeconds(1), context.Now);
    private TokenBucket _ofUnknown = new(VerificationsPerSecond / 2, TimeSpan.FromSeconds(1), context.Now);

    /// <summary>Makes a record of this peer. Without a <paramref name="value"/>, it says that the slot was left.</summary>
    public PresenceRecord CreateRecord(ulong epoch, ulong counter, int slot, PresenceValue? value)
    {
        var (key, body) = value is null ? (null, []) : context.Encryption.Encrypt(Purpose, value.Bytes.ToArray(), context.Self);
        var record = new PresenceRecord(context.Self, epoch, counter, slot, key, body);
        return record with { Signature = signatures.SignBytes(record.GetSignedBytes(context.Store)) };
    }

    /// <summary>
    /// Whether a record is signed as the store requires. Reports one that is not. If too many records arrive, some are not checked, and the
    /// result is <see langword="false"/>. Their authors renew them.
    /// </summary>
    public bool Verify(PresenceRecord record, bool isKnown, Arrival arrival)
    {
        var (from, now) = arrival;
        if (_verifications.WaitTime(now) > TimeSpan.Zero || (!isKnown && _ofUnknown.WaitTime(now) > TimeSpan.Zero)) return false;
        _verifications.Take(1, now);
        if (!isKnown) _ofUnknown.Take(1, now);

        (Refusal Refusal, string Fault)? refused = (signatures.AreRequired, record.Signature.IsEmpty) switch
        {
            (true, true) => (Refusal.Unsigned, "is not signed"),
            (false, false) => (Refusal.Signed, "is signed, and this store takes only unsigned data"),
            (true, false) when !signatures.IsSignedBy(record.Source.Peer, record.GetSignedBytes(context.Store), record.Signature.Span) =>
                (Refusal.BadSignature, "has a wrong signature"),
            _ => null,
        };
        if (refused is var (refusal, fault)) context.Refusals.Add(from, refusal, $"the presence of {record.Source} {fault}");
        return refused is null;
    }

    /// <summary>Reads the value of a verified record. Reports a malformed one.</summary>
    /// <returns>
    /// The value; <see langword="null"/> if there is none, or the key is missing. An encrypted room shows only encrypted records: anybody
    /// can make the others.
    /// </returns>
    public PresenceValue? Open(PresenceRecord record)
    {
        if (record.IsLeave || (context.Encryption.IsOn && record.Key is null)) return null;
        try
        {
            return context.Encryption.TryDecrypt(Purpose, record.Key, record.Body, record.Source) is { } body
                ? PresenceValue.Read(body)
                : null;
        }
        catch (WireFormatException malformed)
        {
            context.Refusals.Add(record.Source, Refusal.Undecodable, $"its presence is malformed: {malformed.Message}");
            return null;
        }
    }
}
