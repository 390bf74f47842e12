using Scuttlegen.Runtime;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>
/// Serves an effect that is behind the updates in memory. It reads the log from the storage in pieces, and folds a state of its own from
/// the cut on. One thread may read it, without the lock, and must finish each piece.
/// </summary>
internal sealed class StoredUpdates<TState> : IFinalUpdates<TState>
{
    private readonly Authority<TState> _authority;
    private readonly StoredConfirmations<TState> _confirmations;
    private readonly UpdateDecoder<TState> _decoder;
    private readonly List<TState> _states = [];
    private List<(Confirmation Confirmation, List<(Decision Decision, int Source)> Decisions)> _piece = [];
    private ReplayContext _context = null!;
    private RejectedPlaces _places;
    private TState _state;

    // The position of the next update to fold.
    private ulong _position;

    /// <summary>Needs the lock.</summary>
    public StoredUpdates(Authority<TState> authority)
    {
        var start = authority.Order.Start;
        _authority = authority;
        _confirmations = new StoredConfirmations<TState>(authority.Order, authority.Parts.Feeds, authority.Context.Encryption);
        _decoder = UpdateDecoder<TState>.Quiet(authority.Table, new RoomEncryption(default, null));
        _places = start.Covered.GetPlaces(first: start.Covered.End.Position);
        _state = start.State;
        _position = start.Covered.End.Position;
    }

    public EffectCursor Start { get; private set; }

    /// <summary>Needs the lock. Whether this reader can go on to serve a cursor.</summary>
    public bool Reaches(EffectCursor start) => _confirmations.IsValid && _confirmations.Position <= start.Position;

    /// <summary>Needs the lock. Reads the next piece, which may end before the cursor.</summary>
    public StoredUpdates<TState> Advance(EffectCursor start)
    {
        var feeds = _authority.Parts.Feeds;
        Start = start;
        _piece = _confirmations.ReadSome().ConvertAll(confirmation =>
            (confirmation, confirmation.ReadDecisions().ConvertAll(decision => (decision, feeds.GetOrAdd(decision.Stamp.Source).Index))));
        _context = _authority.Parts.Timeline.NewContext();
        return this;
    }

    public IEnumerable<FinalUpdate> Read()
    {
        // All of these updates are confirmed, so no guard runs.
        _context.ConfirmedCount = int.MaxValue;
        _context.Position = int.MaxValue - 1;
        var judge = new UpdateJudge<TState>(_authority.Table, _context) { States = _states };
        foreach (var (confirmation, decisions) in _piece)
        {
            foreach (var (index, (decision, source)) in decisions.Index())
            {
                var position = confirmation.Position + (uint)index;
                if (position != _position++)
                    throw new InvalidOperationException($"The updates before position {position} were not folded.");
                var update = Fold(judge, decision, source);
                if (position >= Start.Position) yield return FinalUpdate.Of(Start, confirmation, position, decision, update);
            }
        }
    }

    public TState[] StatesAfter(FinalUpdate update) => [.. _states.Skip(1)];

    private Update Fold(UpdateJudge<TState> judge, Decision decision, int source)
    {
        var entry = decision.ToEntry(_decoder, source);
        _context.Places = _places;

        // A reducer of this build may throw for an update that an earlier one has accepted. The update then changes nothing.
        if (judge.Fold(in entry, ref _state) is not null)
        {
            _states.Clear();
            _states.AddRange(Enumerable.Repeat(_state, 1 + ((entry.Action as ActionGroup)?.Count ?? 1)));
        }

        if (!decision.Places.IsEmpty) _places = _places.Add(decision.Stamp.Source, decision.Sequence, position: -1, decision.Places);
        var (kind, action) = entry.Kind == LogEntry.NoKind ? default : (_authority.Table.NameOf(entry.Kind), entry.Action);
        return new Update(decision.Stamp, decision.Sequence, DateTimeOffset.FromUnixTimeMilliseconds(decision.WallClock), kind, action);
    }
}
