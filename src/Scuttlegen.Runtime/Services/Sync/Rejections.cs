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
/// be null, and the given reason may be left out. For an update in doubt, the room key and the content follow <c>[sequence]</c>. Versions
/// up to 0.5 read that as a dismissal.
/// </remarks>
internal sealed class Rejections<TState>(Replica<TState> replica, SideWriter writer)
{
    private const string Purpose = "rejected update";
    private const int ContentFields = 7, MaxTextLength = 4096, MaxDoubts = 256;

    // The values that cannot be decrypted before a room key is added.
    private readonly List<(string Key, byte[] Value)> _locked = [];
    private ImmutableArray<RejectedUpdate>? _listed = [], _inDoubt = [];

    /// <summary>Implements <see cref="RejectedUpdate.DismissAsync"/>.</summary>
    public Func<Stamp, CancellationToken, Task> Dismiss { get; set; } = null!;

    /// <summary>Says whether an update was dismissed in an earlier storage, which was then deleted.</summary>
    public Predicate<Update>? WasDismissed { get; set; }

    /// <summary>What all keys begin with.</summary>
    public string Prefix { get; } = $"sync/rejected/{replica.Self.Peer}/";

    /// <summary>The known rejections and doubts. Those that were dismissed have no update.</summary>
    public ImmutableDictionary<Stamp, (ulong Sequence, RejectedUpdate? Update)> Known
    {
        get;
        private set => (field, _listed, _inDoubt) = (value, null, null);
    } = ImmutableDictionary<Stamp, (ulong, RejectedUpdate?)>.Empty;

    /// <inheritdoc cref="SyncStatus.Rejected"/>
    public ImmutableArray<RejectedUpdate> Listed => _listed ??= [.. Undismissed.Where(static listed => !listed.IsInDoubt)];

    /// <inheritdoc cref="SyncStatus.InDoubt"/>
    public ImmutableArray<RejectedUpdate> InDoubt => _inDoubt ??= [.. Undismissed.Where(static listed => listed.IsInDoubt)];

    private IEnumerable<RejectedUpdate> Undismissed =>
        Known.Values.Select(static known => known.Update).OfType<RejectedUpdate>().OrderBy(static rejected => rejected.Update.Stamp);

    private UpdateCodec<TState> Codec => field ??= new(replica.Table);

    /// <summary>Takes a value that an earlier session has stored.</summary>
    /// <exception cref="WireFormatException">The value is damaged.</exception>
    /// <exception cref="FormatException">The key is damaged.</exception>
    public void Load(string key, byte[] value)
    {
        var stamp = Stamp.Parse(key.AsSpan(Prefix.Length), null);
        var reader = new CborReader(value);
        var isRejected = reader.ReadMessageHeader(1) > 0;
        var sequence = reader.ReadUInt64();
        if (!isRejected && reader.IsAtEnd)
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
        List(update, hasReason ? cause with { GivenReason = EncodedReason.Read(ref reader) } : cause, isInDoubt: !isRejected);
    }

    /// <summary>Lists a rejected update and stores a copy, unless it is known.</summary>
    public void Add(Update update, UnappliedCause cause)
    {
        if (Known.ContainsKey(update.Stamp)) return;
        List(update, cause);
        if (WasDismissed?.Invoke(update) == true) MarkDismissed(update.Stamp);
        else writer.Put(Prefix + update.Stamp, Encode(update, cause), isCopy: true);
    }

    /// <summary>Lists updates as in doubt, and drops the oldest ones beyond the limit. Call it only while a cut begins.</summary>
    public void AddDoubts(List<(Update Update, UnappliedCause? Refusal)> doubts)
    {
        var refused = doubts.ToLookup(static doubt => doubt.Refusal is not null);
        foreach (var (update, refusal) in refused[true].Concat(refused[false].TakeLast(MaxDoubts)))
            PutDoubt(update, refusal ?? new(UnappliedReason.Guard, update.Kind, Detail: "The update may have been rejected."));
        foreach (var oldest in InDoubt.Where(static doubt => doubt.IsErasable).SkipLast(MaxDoubts)) RemoveBeforeCut(oldest.Update.Stamp);
    }

    /// <summary>Erases the actions that the beginning cut prunes. They may have taken effect, and hold data that has to go.</summary>
    public void ErasePrunedDoubts()
    {
        foreach (var doubt in InDoubt.Where(doubt => doubt is { IsErasable: true, Update.Action: not null } && IsPruned(doubt.Update)))
            PutDoubt(doubt.Update, doubt.Cause);
    }

    /// <summary>Forgets an update. A crash after the beginning cut does not bring it back.</summary>
    public void RemoveBeforeCut(Stamp stamp)
    {
        if (Known.TryGetValue(stamp, out var known)) writer.PutBeforeCut(Prefix + stamp, EncodeDismissal(known.Sequence));
        Remove(stamp);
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
        return writer.Put(Prefix + stamp, EncodeDismissal(known.Sequence), isUrgent: true);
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

    private static byte[] EncodeDismissal(ulong sequence)
    {
        var value = new CborWriter(new byte[FieldSize.Small + FieldSize.UInt64]);
        value.WriteArrayHeader(1);
        value.WriteUInt64(sequence);
        return value.Written.ToArray();
    }

    // A re-issue that has kept its place has a sequence beyond the end of its feed.
    private bool IsPruned(Update update) => replica.Parts.Feeds.TryGet(update.Source, out var feed)
        && Math.Min(update.Sequence, feed.CoveredSequence) <= feed.Covered?.Forgotten;

    private void PutDoubt(Update update, UnappliedCause cause)
    {
        if (RejectedUpdate.IsUnknown(cause) && IsPruned(update)) update = update with { Kind = null, Action = null };
        List(update, cause, isInDoubt: true);
        writer.PutBeforeCut(Prefix + update.Stamp, Encode(update, cause, isInDoubt: true));
    }

    private byte[] Encode(Update update, UnappliedCause cause, bool isInDoubt = false)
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
        value.WriteArrayHeader(isInDoubt ? 1 : 3);
        value.WriteUInt64(update.Sequence);
        if (roomKey is { } id) value.WriteRoomKeyId(id);
        else value.WriteNull();
        value.WriteBytes(encrypted);
        return value.Written.ToArray();
    }

    private void List(Update update, UnappliedCause cause, bool isInDoubt = false)
    {
        var listed = new RejectedUpdate(update, cause, (stamp, token) => Dismiss(stamp, token)) { IsInDoubt = isInDoubt };
        Known = Known.SetItem(update.Stamp, (update.Sequence, listed));
    }
}
