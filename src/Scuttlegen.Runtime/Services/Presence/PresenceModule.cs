using System.Collections.Immutable;
using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>What presence has to know of the rest of a peer.</summary>
/// <param name="MayShow">Whether the application may see the presence of a key.</param>
/// <param name="IsKnown">Whether this peer knows a source from elsewhere than its presence.</param>
/// <param name="IsNetworkBusy">Whether updates wait for the network. They go first.</param>
internal sealed record PresenceSurroundings(Func<PeerId, bool> MayShow, Func<Source, bool> IsKnown, Func<bool> IsNetworkBusy);

/// <summary>
/// Presence: sends the values of this peer's slots, and keeps and forwards those of others. Nothing is stored or asked for. Each record
/// holds a whole value and is renewed, so the next record makes up for a lost one.
/// </summary>
internal sealed class PresenceModule : Module
{
    private readonly ModuleContext _context;
    private readonly PresenceSurroundings _peer;
    private readonly PresenceCryptography _cryptography;
    private readonly PresenceRelay _relay;
    private readonly OwnSlots _own = new();
    private readonly HeardSlots _heard = new();
    private ulong _epoch, _counter;

    // The source and the connection at the last tick.
    private (Source Self, bool IsConnected) _link;

    // The result of GetValues; default if that has to be worked out again.
    private ImmutableArray<ShownValue> _values;

    /// <param name="context">The peer.</param>
    /// <param name="signatures">Signs and verifies.</param>
    /// <param name="peer">Answers questions about the state and the network.</param>
    /// <param name="epoch">The time at which the store was opened, in milliseconds.</param>
    public PresenceModule(ModuleContext context, Signatures signatures, PresenceSurroundings peer, ulong epoch)
    {
        (_context, _peer, _epoch, _link) = (context, peer, epoch, (context.Self, context.IsConnected));
        (_cryptography, _relay) = (new PresenceCryptography(context, signatures), new PresenceRelay(context));
        context.Messages.AddInSteps(MessageType.Presence, PresenceMessage.Read, Receive);
        context.Messages.Add(MessageType.Suspicion, Suspicion.Read, ReceiveSuspicion);
    }

    /// <summary>Raised when <see cref="GetValues"/> may return something else. Handlers must return at once.</summary>
    public event Action? Changed;

    public override TimeSpan Deadline => new(Math.Min(_own.Deadline.Ticks, Math.Min(_heard.Deadline.Ticks, _relay.Deadline.Ticks)));

    /// <summary>Creates the module for a replica.</summary>
    public static PresenceModule Create<TState>(Replica<TState> replica)
    {
        var (feeds, intake, _, _, _) = replica.Parts;
        var peer = new PresenceSurroundings(
            MayShow: key => replica.Table.RoleIn(replica.State, key) != AccessRole.None && !intake.IsBlocked(key),
            IsKnown: source => feeds.TryGet(source, out _) || HasMoreThanDefaultRole(source.Peer),
            IsNetworkBusy: () => replica.IsNetworkBusy);
        return new PresenceModule(replica.Context, feeds.Signatures, peer, (ulong)Math.Max(0, replica.WallClock?.Invoke() ?? 0));

        // Nobody has the default key, so its role is that of any stranger.
        bool HasMoreThanDefaultRole(PeerId key) => replica.Table.RoleIn(replica.State, key) > replica.Table.RoleIn(replica.State, default);
    }

    /// <inheritdoc cref="OwnSlots.Add"/>
    public int Join(PresenceValue value)
    {
        var number = _own.Add(value);
        NoteChange();
        return number;
    }

    /// <inheritdoc cref="OwnSlots.Set"/>
    public void Set(int number, PresenceValue? value)
    {
        if (_own.Set(number, value)) NoteChange();
    }

    /// <summary>The values that the application may see: those of this peer, then the others in the order of their sources.</summary>
    public ImmutableArray<ShownValue> GetValues()
    {
        if (!_values.IsDefault) return _values;
        ReviewAuthors();
        var values = ImmutableArray.CreateBuilder<ShownValue>();
        foreach (var (number, value) in _own.Values) values.Add(new ShownValue(_context.Self, number, value));
        foreach (var slot in _heard.Authors.Where(static author => author.IsShown).SelectMany(static author => author.Slots.Values))
        {
            if (ValueOf(slot) is { } value) values.Add(new ShownValue(slot.Record.Source, slot.Record.Slot, value));
        }

        return _values = values.DrainToImmutable();
    }

    public override void Tick(TimeSpan now)
    {
        if (_context.IsClosing) _own.LeaveAll();
        if (_link != (_context.Self, _context.IsConnected))
        {
            _link = (_context.Self, _context.IsConnected);
            _own.Repeat(_heard.Count);
            NoteChange();
        }

        if (_heard.Expire(now)) NoteChange();
        if (now >= _own.Deadline)
        {
            var due = _own.TakeDue(now, _heard.All.Count(slot => slot.Activity.IsActive(now)));
            Send(null, due.Select(slot => _cryptography.CreateRecord(_epoch, ++_counter, slot.Number, slot.Value)));
        }

        if (now < _relay.Deadline) return;

        // Records go first. After a suspicion, they would refute it.
        Send(null, _relay.TakeDue(now));
        foreach (var suspicion in _relay.TakeSuspicions(now))
            _context.SendBeforeStoring(null, suspicion.ToFrame(_context.Store, _context.Self));
    }

    // The state may have given or taken roles.
    public override void TurnStored(TimeSpan now)
    {
        if (_own.Count > 0 && ReviewAuthors()) NoteChange();
    }

    public override void KeysAdded()
    {
        foreach (var slot in _heard.All.Where(static slot => slot.Opened.Value is null)) slot.Opened = default;
        NoteChange();
    }

    private IEnumerable<WorkStep> Receive(PresenceRecord[] records, Arrival arrival)
    {
        var (from, now) = arrival;
        _relay.NoteSender(from, now);
        foreach (var record in records)
        {
            if (record.Source == _context.Self) ReceiveOwn(record, arrival);
            else if (_heard.IsNewer(record)) ReceiveNewer(record, arrival);
            else if (record.Source == from) ReceiveOlder(record, arrival);
            yield return default;
        }
    }

    private void ReceiveSuspicion(Suspicion suspicion, Arrival arrival)
    {
        var (from, now) = arrival;
        if (suspicion.Source == _context.Self) _own.Repeat(_heard.Count);
        else if (_heard.Suspect(suspicion, now) is { } news) _relay.Add(news, from);
    }

    private void ReceiveNewer(PresenceRecord record, Arrival arrival)
    {
        var (from, now) = arrival;
        var isKnown = _peer.IsKnown(record.Source);
        if (!_cryptography.Verify(record, isKnown, arrival) || _heard.Add(record, isKnown, now) is not { } isNew) return;
        _relay.Add(record, from);

        // The author of a new slot may have just arrived, and lack this peer's values.
        if (isNew) _own.Repeat(_heard.Count);
        NoteChange();
    }

    /// <summary>An author whose clock has gone back learns its earlier epoch from its neighbours.</summary>
    private void ReceiveOlder(PresenceRecord record, Arrival arrival)
    {
        if (_heard.FindLaterEpoch(record) is { } later && _cryptography.Verify(record, _peer.IsKnown(record.Source), arrival))
            Send(record.Source, [later]);
    }

    /// <summary>Goes on in a higher epoch if others hold a record that would hide this peer's own.</summary>
    private void ReceiveOwn(PresenceRecord record, Arrival arrival)
    {
        var hides = record.Epoch > _epoch || (record.Epoch == _epoch && record.Counter > _counter);
        if (!hides || record.Epoch == ulong.MaxValue || !_cryptography.Verify(record, isKnown: true, arrival)) return;
        _epoch = record.Epoch + 1;
        _own.Repeat(_heard.Count);
    }

    // While the network is busy, the records are dropped before they are made. Renewals bring the last values.
    private void Send(Source? peer, IEnumerable<PresenceRecord> records)
    {
        if (_peer.IsNetworkBusy()) return;
        foreach (var frame in PresenceMessage.ToFrames(_context.Store, _context.Self, records, _context.MaxFrameBytes))
            _context.SendBeforeStoring(peer, frame);
    }

    /// <summary>A renewal keeps the instance of the value, so that subscribers are not called for it.</summary>
    private PresenceValue? ValueOf(HeardSlot slot)
    {
        var (opened, before) = slot.Opened;
        if (ReferenceEquals(opened, slot.Record)) return before;
        var value = _cryptography.Open(slot.Record);
        slot.Opened = (slot.Record, value?.HasSameBytes(before) == true ? before : value);
        return slot.Opened.Value;
    }

    /// <returns>Whether an author has appeared or vanished.</returns>
    private bool ReviewAuthors()
    {
        var hasChanged = false;
        foreach (var author in _heard.Authors.Where(author => author.IsShown != _peer.MayShow(author.Source.Peer)))
            (author.IsShown, hasChanged) = (!author.IsShown, true);
        return hasChanged;
    }

    private void NoteChange()
    {
        _values = default;
        Changed?.Invoke();
    }
}
