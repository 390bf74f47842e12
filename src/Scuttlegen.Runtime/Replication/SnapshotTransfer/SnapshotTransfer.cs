using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// Passes cuts on. A pull names the cut with which the asking peer's log begins. If the answering peer's log begins with another cut, it
/// sends its own cut (<see cref="CutMessage"/>). If that cut is better (<see cref="CutChain.IsBetterThan"/>), the asking peer fetches its
/// snapshot, in chunks.
/// </summary>
internal sealed class SnapshotTransfer : Module
{
    // The most cuts in _passedOver. When the set is full, it is cleared, so their snapshots may be fetched again.
    private const int MaxPassedOver = 64;

    // The cuts whose snapshots this peer has fetched but cannot read. It does not fetch them again.
    private readonly HashSet<ChainHash> _passedOver = [];

    private readonly ModuleContext _context;
    private readonly GossipProtocol _gossip;
    private readonly FeedSet _feeds;
    private readonly AnswerWindow _window;
    private readonly JobLane _hashing;

    // If this store begins with the state of another store: the record of that first cut, which needs no signature. Otherwise null.
    private readonly CutRecord? _beginning;

    // The cut with which this peer's log begins.
    private HeldSnapshot? _cut;
    private SnapshotFetch? _fetch;

    // A cut whose snapshot this peer cannot decrypt, and only passes on (Relay).
    private HeldSnapshot? _relayed;

    public SnapshotTransfer(ModuleContext context, GossipProtocol gossip, FeedSet feeds)
    {
        (_context, _gossip, _feeds, _beginning) = (context, gossip, feeds, CutRecord.Beginning(context.Store, context.Options.Genesis));
        _window = new AnswerWindow(context);
        gossip.Greeted += _window.NoteGreeted;
        _hashing = context.Jobs.AddLane();
        context.Messages.Add(MessageType.Cut, CutMessage.ReadWithPatch, (offer, arrival) => ReceiveCut(offer.Chain, offer.Patch, arrival));
        context.Messages.Add(MessageType.ChunkRequest, ChunkRequest.Read, ReceiveChunkRequest);
        context.Messages.Add(MessageType.Chunks, ChunksMessage.Read, ReceiveChunks);

        // Send the cut before the reply, so that the asker knows that the reply may be incomplete. The reply leaves out a feed if the asker
        // lacks batches of it that the cut covers.
        gossip.Answering += (pull, arrival) => OfferCut(arrival.Sender!.Value, pull.Cut, arrival.Now);
    }

    public override TimeSpan Deadline =>
        _fetch is { IsComplete: false, From: not null } ? _fetch.AskedAt + _window.Timeout : TimeSpan.MaxValue;

    /// <summary>Whether this peer waits for a part of the snapshot of a better cut, or applies a patch.</summary>
    public override bool IsConverging => _fetch is { IsComplete: false, From: not null } or { IsComplete: true, Patch: not null };

    /// <summary>Whether a snapshot is on its way, also between two attempts to fetch it, or has arrived and is not taken yet.</summary>
    public bool IsComing => _fetch is { IsTaken: false } fetch && (IsConverging || fetch.IsComplete || WasAskedForLately(fetch));

    /// <summary>Hashes chunks in a browser.</summary>
    public Func<byte[], Task<byte[]>>? Hasher { get; init; }

    /// <summary>The whole snapshot that is on its way, if any.</summary>
    public SnapshotFetch? Download => _fetch is { IsComplete: false, Patch: null } ? _fetch : null;

    /// <summary>When this peer last sent chunks after which more were left.</summary>
    public TimeSpan? LastPartSent { get; private set; }

    /// <summary>The cut that this peer offers, and its snapshot; <see langword="null"/> if the log was not cut.</summary>
    public (CutChain Chain, ReadOnlyMemory<byte> Snapshot)? Offered => _cut is { } cut ? (cut.Chain, cut.Snapshot.Bytes) : null;

    /// <summary>If the asked peer has not answered in time, looks for another one that has the snapshot.</summary>
    public override void Tick(TimeSpan now)
    {
        if (now < Deadline) return;
        _fetch!.From = null;
        _window.NoteLost();
        _gossip.PlanPull(null, now);
    }

    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
        if (_fetch is { IsComplete: false } fetch && fetch.From == member.Source) _window.CheckForLoss(member.Source, now - fetch.AskedAt);
    }

    /// <summary>Whether this peer needs the snapshot of a cut: it is valid, better than its own, and not known to be unreadable.</summary>
    /// <param name="chain">The cut. If it is not valid, that is reported.</param>
    /// <param name="from">The peer that offers the cut; <see langword="null"/> for an archive.</param>
    public bool Wants(CutChain chain, Source? from)
    {
        if ((FindFault(chain) ?? FindTimeFault(chain.Record)) is not { } fault) return IsNews(chain);
        _context.Refusals.Add(from, Refusal.BadCut, $"cut {chain.Record.Number}{(from is null ? " in the archive" : "")}: {fault}");
        return false;
    }

    /// <summary>Whether a cut is better than this peer's, and not known to be unreadable.</summary>
    public bool IsNews(CutChain chain) => chain.IsBetterThan(_cut?.Chain) && !_passedOver.Contains(chain.Hash);

    /// <summary>Says why a cut is of another store, or was made without the right to; <see langword="null"/> if it is valid.</summary>
    public string? FindFault(CutChain chain) =>
        chain.FindFault(_context.Store, _context.Options.Genesis?.Owner, _beginning, _feeds.Signatures);

    /// <summary>
    /// Takes the snapshot of a cut that this peer <see cref="Wants"/>, as if it had been fetched from another peer. Does nothing if this
    /// snapshot or a better one has already been fetched completely. The caller must have checked the hash of the snapshot.
    /// </summary>
    public void TakeSnapshot(CutChain chain, ReadOnlyMemory<byte> snapshot)
    {
        if (_fetch is not { IsComplete: true } || chain.IsBetterThan(_fetch.Chain)) _fetch = new SnapshotFetch(chain, snapshot);
    }

    /// <summary>Notes the cut with which this peer's log begins. From now on this peer offers it to others.</summary>
    public void Offer(CutChain chain, ReadOnlyMemory<byte> snapshot, ChainHash[]? hashes, TimeSpan now)
    {
        _cut = new HeldSnapshot(chain, new ChunkedBytes(snapshot, hashes));
        if (_fetch is { } fetch && !fetch.Chain.IsBetterThan(chain)) _fetch = null;
        _gossip.BeginWith(chain, now);
    }

    /// <summary>Offers a <see cref="SnapshotPatch"/> to the peers whose logs begin with the cut before the offered one.</summary>
    public void OfferPatch(ReadOnlyMemory<byte> patch) => _cut = _cut! with { Patch = new ChunkedBytes(patch) };

    /// <summary>
    /// Offers a cut to other peers although this peer's log does not begin with it, because its snapshot cannot be decrypted here.
    /// </summary>
    public void Relay(CutChain chain, ReadOnlyMemory<byte> snapshot)
    {
        if (chain.IsBetterThan(_relayed?.Chain)) _relayed = new HeldSnapshot(chain, new ChunkedBytes(snapshot));
    }

    /// <summary>
    /// Returns a snapshot once all of it has arrived. Later calls do not return it again, and this peer does not fetch it again.
    /// </summary>
    public (CutChain Chain, ReadOnlyMemory<byte> Snapshot)? TakeFetched() => _fetch is { Patch: null } ? _fetch.Take() : null;

    /// <summary>
    /// Notes that this peer cannot read the snapshot of a cut, so that it does not fetch it again. It may then fetch the snapshot of a
    /// worse cut instead.
    /// </summary>
    public void PassOver(CutChain chain)
    {
        if (_passedOver.Count >= MaxPassedOver) _passedOver.Clear();
        _passedOver.Add(chain.Hash);
        if (_fetch?.Chain == chain) _fetch = null;
    }

    /// <summary>
    /// Call this when room keys were added. This peer may then fetch the unreadable snapshots again, because perhaps only a key was
    /// missing.
    /// </summary>
    public override void KeysAdded() => _passedOver.Clear();

    /// <summary>
    /// Sends the best cut that this peer has, unless the other peer's log begins with the same one. <paramref name="theirs"/> is the first
    /// 8 bytes of the hash of the other peer's cut; 0 if it has none or it is not known.
    /// </summary>
    private void OfferCut(Source to, ulong theirs, TimeSpan now)
    {
        var best = _relayed is { } relayed && relayed.Chain.IsBetterThan(_cut?.Chain) ? _relayed : _cut;
        if (best is null || best.Chain.Hash.Prefix == theirs) return;

        var patch = best.Chain.Record.Previous?.Prefix == theirs ? best.Patch : null;
        var offer = patch is null ? null : new PatchOffer(patch.Hashes[0], patch.Bytes.Length);
        _context.Requests.Answer(to, CutMessage.ToFrame(_context.Store, _context.Self, best.Chain, offer), now);
    }

    private void ReceiveCut(CutChain chain, PatchOffer? patch, Arrival arrival)
    {
        var (from, now) = arrival;
        if (!Wants(chain, from)) return;
        _gossip.NoteBetterCut(from);
        if (BaseOf(chain) is null || patch?.Length >= chain.Record.Length) patch = null;

        // Only the cutter has the patch. If it no longer answers, take what this peer offers.
        if (_fetch?.Chain.Hash != chain.Hash || (_fetch is { From: null, IsComplete: false, Patch: { } wanted } && wanted != patch))
        {
            // Keep the present fetch if its cut is better and a peer was asked for its chunks. Otherwise fetch the snapshot of the received
            // cut.
            if (_fetch is { From: not null } && !chain.IsBetterThan(_fetch.Chain)) return;
            _fetch = new SnapshotFetch(chain, patch) { AskedAt = now };
            _window.Reset();
        }

        if (_fetch.From is null) AskForChunks(_fetch, from, now);
    }

    /// <summary>
    /// Says why the logical time of a cut is refused; <see langword="null"/> if it is not. A store without signatures refuses a time that
    /// is too far ahead of its feeds. Anybody can make a cut there, and a very high time would leave no later times for new updates.
    /// An authority whose times have no limit is the exception (<see cref="FeedSet.FollowsTimeKeeper"/>). A cut holds only times that it
    /// has accepted, and replaces the batches from which this peer would learn them. Anybody could write under its name anyway.
    /// </summary>
    private string? FindTimeFault(CutRecord record) =>
        !_feeds.Signatures.AreRequired && !_feeds.FollowsTimeKeeper && _feeds.IsTooFarAhead(record.Time, _feeds.LastTime)
            ? $"its logical time {record.Time} is too far ahead of {_feeds.LastTime}"
            : null;

    private bool WasAskedForLately(SnapshotFetch fetch) =>
        _context.Now - fetch.AskedAt < _context.Options.Gossip.PullTimeout + _context.Options.Gossip.PeerTimeout;

    private void AskForChunks(SnapshotFetch fetch, Source from, TimeSpan now)
    {
        if (fetch.IsComplete) return;
        if (_context.Requests.Addresses.TokenFrom(from) is not { } token)
        {
            // A request for chunks needs the peer's token, so pull first. The pull begins with greetings, which bring the token. The peer
            // answers the pull with its cut, and ReceiveCut then asks for the chunks.
            _gossip.PlanPull(from, now);
            return;
        }

        (fetch.From, fetch.AskedAt, fetch.AskedFor) = (from, now, fetch.Count);
        var request = new ChunkRequest(fetch.Root, (uint)fetch.Count, (uint)_window.Bytes, token);
        _context.Send(from, request.ToFrame(_context.Store, _context.Self));
    }

    private void ReceiveChunkRequest(ChunkRequest request, Arrival arrival)
    {
        var (from, now) = arrival;
        if (!_context.Requests.MayAnswer(from, request.Token, now)) return;
        if ((_relayed?.Find(request.Root) ?? _cut?.Find(request.Root)) is not { } held)
        {
            // This peer does not have the snapshot that the other one asks for. Offer its own cut, if there is one.
            OfferCut(from, theirs: 0, now);
            return;
        }

        var chunks = new List<(ChainHash?, ReadOnlyMemory<byte>)>();
        var budget = (int)Math.Min(request.Budget, (uint)_context.Requests.Budget);
        for (var next = request.First; next < held.Hashes.Length; next++)
        {
            var chunk = SnapshotChunks.Of(held.Bytes, (int)next);
            budget -= ChunksMessage.MaxItemHeadBytes + chunk.Length;
            if (budget < 0 && chunks.Count > 0) break;
            chunks.Add((next + 1 < held.Hashes.Length ? held.Hashes[next + 1] : null, chunk));
        }

        if (chunks is [.., (not null, _)]) LastPartSent = now;
        var answer = new ChunksMessage(request.Root, request.First, [.. chunks]);
        _context.Requests.Answer(from, answer.ToFrame(_context.Store, _context.Self), now);
    }

    private void ReceiveChunks(ChunksMessage message, Arrival arrival)
    {
        var (from, now) = arrival;
        if (Hasher is null || _hashing.IsRunning || _fetch?.From != from)
        {
            AddChunks(message, hashes: null, from, now);
            return;
        }

        _hashing.Start(new Job<ChainHash[]>(
            _ => new(Task.WhenAll(message.Chunks.Select(chunk => SnapshotChunks.HashAsync(chunk.Next, chunk.Bytes, Hasher)))),
            hashes => AddChunks(message, hashes, from, _context.Now)));
    }

    private void AddChunks(ChunksMessage message, ChainHash[]? hashes, Source from, TimeSpan now)
    {
        if (_fetch is not { IsComplete: false } fetch || fetch.Root != message.Root) return;
        if (message.First != fetch.Count && (message.First != fetch.AskedFor || from != fetch.From)) return;
        foreach (var (index, (next, bytes)) in message.Chunks.Index().Skip(fetch.Count - (int)message.First))
        {
            if (fetch.TryAdd(next, bytes.Span, hashes?[index])) continue;
            _context.Refusals.Add(
                from,
                Refusal.BadCut,
                $"chunk {fetch.Count} of the snapshot of cut {fetch.Chain.Record.Number} has a wrong hash or length");

            // Anybody can send chunks. Turn to another peer only if the wrong chunk came from the peer that was asked.
            if (from != fetch.From) return;
            fetch.From = null;
            _gossip.PlanPull(null, now);
            return;
        }

        // Ask for more only if this answer had chunks: after an empty one, the next would be empty too. Tick then looks for another
        // peer at the deadline.
        if (message.Chunks.Length == 0) return;
        _window.NoteFull(now - fetch.AskedAt);
        AskForChunks(fetch, from, now);
        if (fetch.Patch is not null && fetch.Take() is var (_, patch)) ApplyPatch(fetch, patch, from);
    }

    /// <summary>
    /// This peer's snapshot, if the patch to a cut was made from it. An offer may answer the pull of a clone, or one from before this
    /// peer's last cut.
    /// </summary>
    private HeldSnapshot? BaseOf(CutChain next) => _cut?.Chain.Hash == next.Record.Previous ? _cut : null;

    /// <summary>Computes the snapshot in a job. If that fails, fetches the whole snapshot.</summary>
    private void ApplyPatch(SnapshotFetch fetch, ReadOnlyMemory<byte> patch, Source from)
    {
        if (BaseOf(fetch.Chain) is not { } old)
        {
            Applied(null);
            return;
        }

        _context.Jobs.Add(new Job<byte[]?>(
            job => SnapshotPatch.ApplyAsync(_context.Encryption, old, fetch.Chain.Record, patch, Hasher, job), Applied, Failed));

        void Applied(byte[]? snapshot)
        {
            if (_fetch != fetch) return;
            _fetch = snapshot is null ? new SnapshotFetch(fetch.Chain) : new SnapshotFetch(fetch.Chain, snapshot);
            AskForChunks(_fetch, from, _context.Now);
        }

        void Failed(Exception failure)
        {
            _context.Refusals.Add(from, Refusal.BadCut, $"the patch to cut {fetch.Chain.Record.Number}: {failure.Message}");
            Applied(null);
        }
    }
}
