using System.Collections.Immutable;
using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Gives this peer's rejected updates the reasons that a <see cref="ReasonServer"/> has for them.</summary>
internal sealed class ReasonClient<TState> : Module
{
    // Twice the updates of a round.
    private const int MostReceived = 8192;

    // The answer may never come. So callers wait only for a while, and later requests are rare.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ShortPause = TimeSpan.FromSeconds(1), LongPause = TimeSpan.FromMinutes(1);

    private readonly ModuleContext _context;
    private readonly ConfirmedOrder<TState> _order;
    private readonly Rejections<TState> _rejections;
    private readonly Dictionary<Stamp, EncodedReason?> _received = [];
    private (ImmutableArray<RejectedUpdate> Of, Stamp[] Stamps) _missing = ([], []);
    private (TimeSpan First, TimeSpan Next)? _asked;

    public ReasonClient(ModuleContext context, ConfirmedOrder<TState> order, Rejections<TState> rejections)
    {
        _context = context;
        _order = order;
        _rejections = rejections;
        context.Messages.Add(
            MessageType.Reasons, (ref CborReader reader) => ReasonList.ReadMessage(ref reader, context.Encryption).List, Receive);
    }

    /// <summary>Whether reasons are missing, and should arrive in a moment.</summary>
    public bool IsFetching => FindServerToAsk() is not null && !(_context.Now - _asked?.First >= Patience);

    public override TimeSpan Deadline => FindServerToAsk() is null ? TimeSpan.MaxValue : _asked?.Next ?? _context.Now;

    private Stamp[] Missing
    {
        get
        {
            var listed = _rejections.Listed;
            if (listed != _missing.Of)
                _missing = (listed, [.. from each in listed where each.Cause.IsReasonWithheld select each.Update.Stamp]);
            return _missing.Stamps;
        }
    }

    /// <summary>Adds its reason to the cause in a confirmation, if the reason has arrived.</summary>
    public UnappliedCause Complete(Stamp stamp, UnappliedCause cause) =>
        !cause.IsReasonWithheld ? cause
        : _received.TryGetValue(stamp, out var reason) ? cause with { GivenReason = reason }
        : _rejections.Known.GetValueOrDefault(stamp).Update?.Cause ?? cause;

    public void Take(ReasonList list)
    {
        if (_received.Count >= MostReceived) _received.Clear();
        foreach (var (time, reason) in list.Items.Where(static item => item.Reason != EncodedReason.Withheld))
        {
            var stamp = new Stamp(time, list.Source);
            _received[stamp] = reason;
            if (_rejections.TryAddReason(stamp, reason)) _asked = null;
        }
    }

    public override void Tick(TimeSpan now)
    {
        if (FindServerToAsk() is not { } server)
        {
            _asked = null;
            return;
        }

        if (now < _asked?.Next) return;
        _asked = (_asked?.First ?? now, now + (IsFetching ? ShortPause : LongPause));
        Ask(server);
    }

    private void Ask(Source server)
    {
        var source = Missing[0].Source;
        var stamps = Missing.Where(stamp => stamp.Source == source).Take(ReasonList.MostInMessage);
        var request = new ReasonList(source, [.. stamps.Select(static stamp => (stamp.Time, (EncodedReason?)null))]);
        _context.Send(server, request.ToFrame(_context, MessageType.ReasonRequest, _context.Requests.Addresses.TokenFrom(server)));
    }

    private Source? FindServerToAsk() =>
        _context.IsConnected && _order.Chain.End.Writer is { } server && _context.Members.TryGet(server, out _) && Missing.Length > 0
            ? server
            : null;

    private void Receive(ReasonList list, Arrival arrival)
    {
        if (list.Source.Peer == _context.Self.Peer && _order.IsAuthority(arrival.Sender!.Value.Peer)) Take(list);
    }
}
