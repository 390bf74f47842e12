using System.Collections.Immutable;
using System.Text;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// The rejected updates of this peer's key, with a copy of each in the side store. A dismissed one leaves its sequence there, so that it is
/// not listed when it is found again. That is deleted once neither the history nor the snapshot has the update.
/// </summary>
/// <remarks>
/// A value is <c>[sequence]</c> after the dismissal, and <c>[sequence, room key or null, content]</c> before. The room key encrypts the
/// content: <c>[wall clock, kind, payload, reason, kind, decided by, detail, given reason]</c>. The last five are the cause. Texts may
/// be null, and the given reason may be left out.
/// </remarks>
internal sealed class Rejections<TState>(Replica<TState> replica, SideWriter writer)
{
    private const string Purpose = "rejected update";
    private const int ContentFields = 7, MaxTextLength = 4096;

    // The values that cannot be decrypted before a room key is added.
    private readonly List<(string Key, byte[] Value)> _locked = [];
    private ImmutableArray<RejectedUpdate>? _listed = [];

    /// <summary>Implements <see cref="RejectedUpdate.DismissAsync"/>.</summary>
    public Func<Stamp, CancellationToken, Task> Dismiss { get; set; } = null!;

    /// <summary>Says whether an update was dismissed in an earlier storage, which was then deleted.</summary>
    public Predicate<Update>? WasDismissed { get; set; }

    /// <summary>What all keys begin with.</summary>
    public string Prefix { get; } = $"sync/rejected/{replica.Self.Peer}/";

    /// <summary>The known rejections. Those that were dismissed have no update.</summary>
    public ImmutableDictionary<Stamp, (ulong Sequence, RejectedUpdate? Update)> Known
    {
        get;
        private set => (field, _listed) = (value, null);
    } = ImmutableDictionary<Stamp, (ulong, RejectedUpdate?)>.Empty;

    /// <inheritdoc cref="SyncStatus.Rejected"/>
    public ImmutableArray<RejectedUpdate> Listed => _listed ??=
        [.. Known.Values.Select(static known => known.Update).OfType<RejectedUpdate>().OrderBy(static rejected => rejected.Update.Stamp)];

    private UpdateCodec<TState> Codec => field ??= new(replica.Table);

    /// <summary>Takes a value that an earlier session has stored.</summary>
    /// <exception cref="WireFormatException">The value is damaged.</exception>
    /// <exception cref="FormatException">The key is damaged.</exception>
    public void Load(string key, byte[] value)
    {
        var stamp = Stamp.Parse(key.AsSpan(Prefix.Length), null);
        var reader = new CborReader(value);
        var isDismissed = reader.ReadMessageHeader(1) == 0;
        var sequence = reader.ReadUInt64();
        if (isDismissed)
        {
            if (IsCovered(stamp, sequence) && replica.Order?.Shown.Rejections.ContainsKey(stamp) != true) writer.Put(key, null);
            else Known = Known.SetItem(stamp, (sequence, null));
            return;
        }

        RoomKeyId? roomKey = reader.TryReadNull() ? null : reader.ReadRoomKeyId();
        if (replica.Context.Encryption.TryDecrypt(Purpose, roomKey, reader.ReadBytes().ToArray()) is not { } content)
        {
            _locked.Add((key, value));
            return;
        }

        reader = new CborReader(content.Span);
        var hasReason = reader.ReadMessageHeader(ContentFields) > 0;
        var update = Codec.Decode(stamp, sequence, reader.ReadInt64(), ReadText(ref reader) ?? "", reader.ReadBytes());
        UnappliedCause cause = new((UnappliedReason)reader.ReadInt32(), ReadText(ref reader), ReadText(ref reader), ReadText(ref reader));
        List(update, hasReason ? cause with { GivenReason = EncodedReason.Read(ref reader) } : cause);
    }

    /// <summary>Lists a rejected update and stores a copy, unless it is known.</summary>
    public void Add(Update update, UnappliedCause cause)
    {
        if (Known.ContainsKey(update.Stamp)) return;
        List(update, cause);
        if (WasDismissed?.Invoke(update) == true) MarkDismissed(update.Stamp);
        else writer.Put(Prefix + update.Stamp, Encode(update, cause), isCopy: true);
    }

    /// <summary>Completes a listed rejection, if it waits for its reason.</summary>
    public bool TryAddReason(Stamp stamp, EncodedReason? reason)
    {
        if (Known.GetValueOrDefault(stamp).Update is not { Cause.IsReasonWithheld: true, Update: var update } listed) return false;
        var cause = listed.Cause with { GivenReason = reason };
        List(update, cause);

        // The stored copy may hold an action that only a later build can read.
        if (update.Action is not null) writer.Put(Prefix + stamp, Encode(update, cause));
        return true;
    }

    /// <summary>Forgets an update that is no longer rejected.</summary>
    public void Remove(Stamp stamp)
    {
        if (!Known.ContainsKey(stamp)) return;
        Known = Known.Remove(stamp);
        writer.Put(Prefix + stamp, null);
    }

    /// <summary>Takes an update off the list.</summary>
    /// <inheritdoc cref="SideWriter.Put" path="/returns"/>
    public Func<bool> MarkDismissed(Stamp stamp)
    {
        if (!Known.TryGetValue(stamp, out var known)) return static () => true;
        Known = Known.SetItem(stamp, (known.Sequence, null));
        var value = new CborWriter(new byte[FieldSize.Small + FieldSize.UInt64]);
        value.WriteArrayHeader(1);
        value.WriteUInt64(known.Sequence);
        return writer.Put(Prefix + stamp, value.Written.ToArray(), isUrgent: true);
    }

    /// <summary>Whether a cut has taken an update out of the history.</summary>
    public bool IsCovered(Stamp stamp, ulong sequence) =>
        replica.Parts.Feeds.TryGet(stamp.Source, out var feed) && sequence <= feed.CoveredSequence;

    /// <summary>Returns the values that lacked their room keys, to be loaded again.</summary>
    public (string Key, byte[] Value)[] TakeLocked()
    {
        var locked = _locked.ToArray();
        _locked.Clear();
        return locked;
    }

    private static string? ReadText(ref CborReader reader) => reader.TryReadNull() ? null : reader.ReadString();

    // A detail may quote any exception. Encoding it replaces lone surrogates, which CBOR does not allow.
    private static void WriteText(ref CborWriter writer, string? text)
    {
        if (text is null) writer.WriteNull();
        else writer.WriteString(Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text, 0, Math.Min(text.Length, MaxTextLength))));
    }

    private byte[] Encode(Update update, UnappliedCause cause)
    {
        var payload = Codec.Encode(update);
        using var buffer = new GrowingBuffer();
        var content = new CborWriter(buffer);
        content.WriteArrayHeader(ContentFields + (cause.GivenReason is null ? 0 : 1));
        content.WriteInt64(update.Timestamp.ToUnixTimeMilliseconds());
        WriteText(ref content, update.Kind);
        content.WriteBytes(payload);
        content.WriteInt32((int)cause.Reason);
        foreach (var text in (ReadOnlySpan<string?>)[cause.Kind, cause.DecidedBy, cause.Detail]) WriteText(ref content, text);
        if (cause.GivenReason is { } reason) EncodedReason.Write(ref content, reason);

        var (roomKey, encrypted) = replica.Context.Encryption.Encrypt(Purpose, content.Written.ToArray());
        var value = new CborWriter(new byte[encrypted.Length + 64]);
        value.WriteArrayHeader(3);
        value.WriteUInt64(update.Sequence);
        if (roomKey is { } id) value.WriteRoomKeyId(id);
        else value.WriteNull();
        value.WriteBytes(encrypted);
        return value.Written.ToArray();
    }

    private void List(Update update, UnappliedCause cause) =>
        Known = Known.SetItem(update.Stamp, (update.Sequence, new RejectedUpdate(update, cause, (stamp, token) => Dismiss(stamp, token))));
}
