using System.Runtime.InteropServices;
using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// Searches together with another peer for the update after which their states differ. The two peers exchange probes, which list hashes of
/// their states at places in an interval of the history. Each probe answers the one before, and narrows the interval. A job computes the
/// probes (<see cref="StateBisection{TState}"/>), because that replays parts of the history. A peer makes one search at a time. It only
/// makes sense while both peers have the same <see cref="StateHashes{TState}.Basis"/>.
/// </summary>
internal sealed class DivergenceTracer<TState> : Module
{
    /// <summary>Names probes to the room's encryption.</summary>
    public const string Purpose = "state probe";

    private const int MaxAttempts = 3;

    // The most probes that this peer answers in one attempt. Each answer narrows the interval to 1/31 of its length or less. So even the
    // longest history needs only 7 probes, and some more to name the update. More arrive only if replays give other states each time.
    private const int MaxAnswers = 16;

    // The other peer may have to replay its whole history before it answers.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    private static readonly string Runtime = $".NET {Environment.Version} on {RuntimeInformation.RuntimeIdentifier}";

    private readonly ModuleContext _context;
    private readonly StateHashes<TState> _states;
    private readonly Func<History<TState>?> _settledHistory;
    private readonly JobLane _lane;

    // The basis at which the cause of a divergence from each member was last found. For the same basis, this peer neither begins another
    // search nor reports the cause again.
    private readonly Dictionary<Source, ulong> _traced = [];
    private Search? _search;

    /// <param name="context">The peer.</param>
    /// <param name="states">Notices divergences.</param>
    /// <param name="settledHistory">Returns the history if it holds exactly the updates in the feeds.</param>
    public DivergenceTracer(ModuleContext context, StateHashes<TState> states, Func<History<TState>?> settledHistory)
    {
        // Answers take at most a tenth of the time of one processor, however many probes arrive.
        (_context, _states, _settledHistory, _lane) = (context, states, settledHistory, context.Jobs.AddLane(pauseFactor: 9));
        states.Diverged += Begin;
        context.Messages.Add(MessageType.StateProbe, StateProbeMessage.Read, Receive);
    }

    private enum Phase
    {
        AwaitsProbe,
        MustAnswer,
        Computes,
    }

    public override TimeSpan Deadline => _search is { Phase: Phase.AwaitsProbe } search ? search.Deadline : TimeSpan.MaxValue;

    /// <summary>If no probe has arrived by the deadline, begins the search again or ends it.</summary>
    public override void Tick(TimeSpan now)
    {
        if (now < Deadline || _search is not { } search) return;
        if (search.Basis != _states.Basis) End("The peer has not answered, probably because new updates have arrived there.");
        else if (search.IsOwn && search.Attempts < MaxAttempts) search.Begin();
        else End("The peer has not answered. It may be busy with another search, or may lack the room key.");
    }

    /// <summary>Starts to compute the next probe, if it is this peer's move.</summary>
    public override void TurnStored(TimeSpan now)
    {
        if (_search is { } search) Advance(search);
    }

    private void Advance(Search search)
    {
        if (search.Bisection is null && search.Basis != _states.Basis) End("New updates have arrived before it began.");
        else if (search.Bisection is null && _settledHistory() is { } history) search.Bisection = new(history, search.Peer, search.Basis);
        if (search is not { Phase: Phase.MustAnswer, Bisection: { } bisection } || !_lane.MayStart()) return;
        (search.Phase, bisection.Received) = (Phase.Computes, search.Received);
        _lane.Start(new Job<StateBisection<TState>>(
            async job =>
            {
                foreach (var _ in bisection.Answer()) await job.PauseAsync().ConfigureAwait(false);
                return bisection;
            },
            answered => Send(search, answered.Reply, answered.Result),
            failure =>
            {
                if (search == _search) End($"The states could not be computed: {failure.Message}");
            }));
    }

    public override void PeerLeft(Member member, TimeSpan now)
    {
        _traced.Remove(member.Source);
        if (_search?.Peer == member.Source) End("The peer has left.");
    }

    /// <summary>
    /// Begins a search after this peer has noticed a divergence. Does nothing if this peer already runs a search of its own, or has found
    /// the result for this member and basis. If this peer is only answering in a search, that search becomes its own if it has the same
    /// peer and basis, and is replaced otherwise. So no other peer can keep this one from searching.
    /// </summary>
    private void Begin(Member with, TimeSpan now)
    {
        if (_search is { IsOwn: true } || IsTraced(with.Source, _states.Basis)) return;
        if (_search?.Peer != with.Source || _search.Basis != _states.Basis)
            _search = new Search(with.Source, _states.Basis) { Deadline = now + Timeout };
        _search.IsOwn = true;

        // Both peers notice the divergence, so only the one with the lower source sends the first probe now. The other one sends it if no
        // probe has arrived by the deadline.
        if (_context.Self < with.Source && _search.Phase == Phase.AwaitsProbe) _search.Begin();
    }

    /// <summary>
    /// Takes a probe to answer, if its sender is a member that runs the same code, and this peer can decrypt it. In a room with a key, it
    /// must be encrypted. If no search is under way, a probe with this peer's basis begins one. A probe is ignored if it belongs to another
    /// search, or if it is this peer's move.
    /// </summary>
    private void Receive(StateProbeMessage message, Arrival arrival)
    {
        var (from, now) = arrival;
        if (!_context.Requests.MayAnswer(from, message.Token, now) || _context.Encryption.IsOn != (message.Key is not null)) return;
        if (_context.Encryption.TryDecrypt(Purpose, message.Key, message.Probe) is not { } bytes) return;
        var probe = StateProbe.Read(bytes.Span);
        if (!_context.Members.TryGet(from, out var member) || !_states.CanCompareWith(member!)) return;
        if (_search is null && probe.Basis == _states.Basis) _search = new Search(from, probe.Basis);
        if (_search is not { Phase: Phase.AwaitsProbe } search || search.Peer != from || search.Basis != probe.Basis) return;
        (search.Received, search.Phase) = (probe, Phase.MustAnswer);
        if (++search.Answers > MaxAnswers) End("The states differ from one replay to the next.");
    }

    /// <summary>Sends the next probe and reports the result, as far as there are any, unless the search has ended meanwhile.</summary>
    private void Send(Search search, StateProbe? reply, DivergenceTraced? result)
    {
        if (search != _search) return;
        if (reply is not null)
        {
            var (key, bytes) = _context.Encryption.Encrypt(Purpose, (reply with { Runtime = Runtime }).ToBytes());
            var token = _context.Requests.Addresses.TokenFrom(search.Peer);
            _context.Send(search.Peer, new StateProbeMessage(key, bytes, token).ToFrame(_context.Store, _context.Self));

            // The other peer may need as long for its answer as this peer did.
            (search.Phase, search.Deadline) = (Phase.AwaitsProbe, _context.Now + Timeout + (2 * _lane.LastDuration));
        }

        if (result is not null)
        {
            // This peer may find the result twice: if its last probe is lost, the other peer repeats the search.
            if (!IsTraced(search.Peer, search.Basis))
                _context.Raise(result with { RuntimeHere = Runtime, RuntimeThere = search.Received?.Runtime });
            (_traced[search.Peer], _search) = (search.Basis, null);
        }
        else if (reply is null)
        {
            End("The states are equal now.");
        }
    }

    private bool IsTraced(Source peer, ulong basis) => _traced.TryGetValue(peer, out var traced) && traced == basis;

    /// <summary>Ends the search without a result. Reports that if this peer has noticed the divergence itself.</summary>
    private void End(string reason)
    {
        if (_search is { IsOwn: true } search) _context.Raise(new DivergenceNotTraced(search.Peer, reason));
        _search = null;
    }

    private sealed class Search(Source peer, ulong basis)
    {
        public Source Peer => peer;

        public ulong Basis => basis;

        /// <summary>Whether this peer has noticed the divergence itself. Otherwise it only answers the other peer.</summary>
        public bool IsOwn { get; set; }

        /// <summary>Keeps the history as it was when the search began; the store's history may change.</summary>
        public StateBisection<TState>? Bisection { get; set; }

        /// <summary>The probe to answer; <see langword="null"/> if this peer has to send the first probe.</summary>
        public StateProbe? Received { get; set; }

        public Phase Phase { get; set; }

        public TimeSpan Deadline { get; set; }

        public int Attempts { get; private set; }

        public int Answers { get; set; }

        /// <summary>Begins the search, or begins it again: this peer has to send the first probe.</summary>
        public void Begin() => (Attempts, Answers, Received, Phase) = (Attempts + 1, 0, null, Phase.MustAnswer);
    }
}
