using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

/// <summary>A simulated network with a few replicas, in steps of 5 ms. It has only the faults that a test causes.</summary>
internal sealed class Lab(int seed, bool isSigned = false)
{
    private readonly List<(TimeSpan ArrivesAt, (Peer From, Source? To, byte[] Frame) Item)> _underWay = [];
    private readonly Random _random = new(seed);
    private readonly List<Peer> _peers = [];
    private readonly HashSet<(Peer, Peer)> _cut = [];

    // What each peer has sent over the present connection, and when that connection ends.
    private readonly Dictionary<Peer, int> _connectionBytes = [];
    private TimeSpan _dropsAt = TimeSpan.MaxValue;

    public static StoreId Store { get; } = StoreId.Create("Ledger", "");

    public TimeSpan Now { get; private set; }

    public StoreOptions Options { get; init; } = new();

    public int FramesSent { get; private set; }

    public long BytesSent { get; private set; }

    /// <summary>If set, the frames of each peer travel one after the other, at this speed.</summary>
    public int? BytesPerSecond { get; init; }

    /// <summary>If set with <see cref="BytesPerSecond"/>, the connection ends once it has carried so many bytes of one peer.</summary>
    public int? ConnectionBytes { get; init; }

    /// <summary>Whether all frames are lost until <see cref="Reconnect"/>.</summary>
    public bool HasDropped => Now - TimeSpan.FromMilliseconds(5) >= _dropsAt;

    /// <summary>
    /// The secret with which all peers make and check tokens, so that each accepts the tokens of all others. If it is
    /// <see langword="null"/>, each peer has its own secret.
    /// </summary>
    public byte[]? Secret { get; init; }

    /// <summary>Whether the peers compare their digests before each pull, although these are short.</summary>
    public bool ComparesAlways { get; init; }

    /// <summary>Whether signed peers hash the chunks of snapshots as a browser does.</summary>
    public bool HashesInJobs { get; init; }

    /// <summary>Called with every frame that is sent.</summary>
    public Action<byte[]>? Tap { get; init; }

    /// <summary>Decides which frames are lost.</summary>
    public Predicate<byte[]>? Loses { get; set; }

    public Peer Add(Disk disk, TestCipher? cipher = null, LedgerTable? table = null, StoreOptions? options = null)
    {
        var peer = new Peer(this, disk, cipher, table ?? new LedgerTable(), options ?? Options);
        _peers.Add(peer);
        return peer;
    }

    public Peer Add(byte number, TestCipher? cipher = null, LedgerTable? table = null, StoreOptions? options = null) =>
        Add(new Disk(SourceOf(number)), cipher, table, options);

    public static Source SourceOf(byte number)
    {
        var id = new byte[PeerId.Size];
        id[0] = number;
        return new Source(new PeerId(id), 0);
    }

    public void Cut(Peer one, Peer other) => _ = _cut.Add((one, other)) | _cut.Add((other, one));

    public void Heal() => _cut.Clear();

    /// <summary>Runs the peers without a connection for some seconds, and then gives them a new one.</summary>
    public void Reconnect(double afterSeconds)
    {
        _dropsAt = TimeSpan.MinValue;
        _peers.ForEach(static peer => peer.Replica.Disconnected());
        Run(afterSeconds);
        _underWay.Clear();
        _connectionBytes.Clear();
        _dropsAt = TimeSpan.MaxValue;
        _peers.ForEach(peer => peer.Replica.Connected(Now));
    }

    /// <summary>Lets time pass in which no peer takes a turn.</summary>
    public void Skip(TimeSpan time) => Now += time;

    /// <summary>Runs the network for some seconds. The frames of one step arrive at its end, in random order.</summary>
    public void Run(double seconds)
    {
        for (var end = Now + TimeSpan.FromSeconds(seconds); Now < end; Now += TimeSpan.FromMilliseconds(5))
        {
            var sent = new List<(Peer From, Source? To, byte[] Frame)>();
            foreach (var peer in _peers.Where(peer => peer.IsUp))
                sent.AddRange(peer.Turn().Select(frame => (peer, frame.Peer, frame.Frame)));
            FramesSent += sent.Count;
            BytesSent += sent.Sum(static item => item.Frame.Length);
            if (BytesPerSecond is { } speed) sent = PassSlowly(sent, speed);
            foreach (var (from, addressee, frame) in sent.OrderBy(_ => _random.Next()))
            {
                Tap?.Invoke(frame);
                if (Loses?.Invoke(frame) == true) continue;
                var receivers = _peers.Where(to => to != from && to.IsUp && !_cut.Contains((from, to)));
                foreach (var to in receivers.Where(to => addressee is null || to.Replica.Self == addressee))
                    to.Replica.Receive(frame, Now);
            }
        }
    }

    /// <summary>Queues new frames, and returns those that arrive now.</summary>
    private List<(Peer From, Source? To, byte[] Frame)> PassSlowly(List<(Peer From, Source? To, byte[] Frame)> sent, double speed)
    {
        foreach (var item in sent)
        {
            var free = _underWay.Where(other => other.Item.From == item.From).Select(static other => other.ArrivesAt).Append(Now).Max();
            _underWay.Add((free + TimeSpan.FromSeconds(item.Frame.Length / speed), item));
            var left = ConnectionBytes - _connectionBytes.GetValueOrDefault(item.From);
            _connectionBytes[item.From] = _connectionBytes.GetValueOrDefault(item.From) + item.Frame.Length;
            if (left < item.Frame.Length && _dropsAt == TimeSpan.MaxValue) _dropsAt = free + TimeSpan.FromSeconds(left.Value / speed);
        }

        var arrived = _underWay.FindAll(frame => frame.ArrivesAt <= Now && frame.ArrivesAt <= _dropsAt)
            .ConvertAll(static frame => frame.Item);
        _underWay.RemoveAll(frame => frame.ArrivesAt <= Now);
        return arrived;
    }

    /// <summary>
    /// Checks that all running peers, or the given ones, hold the same history, and that the state of each is the fold of its history.
    /// </summary>
    public void AssertAgree(params Peer[] peers)
    {
        var up = (peers.Length > 0 ? peers : [.. _peers]).Where(peer => peer.IsUp).ToList();
        var first = up[0].Replica.GetHistory();
        foreach (var peer in up)
        {
            var history = peer.Replica.GetHistory();
            Assert.Equal(first.Select(Describe), history.Select(Describe));
            Assert.True(first.State.SameAs(history.State), "states differ");
            if (history.Count > 0)
                Assert.True(history.WithStates().Last().State.SameAs(history.State), "the state is not the fold of the history");
        }
    }

    /// <summary>The stamp, the sequence and the action of an update.</summary>
    public static string Describe(Update update) => $"{update.Stamp} {update.Sequence} {update.Action}";

    /// <summary>The amounts of the <see cref="Added"/> actions that count, in stamp order.</summary>
    public static IEnumerable<long> Amounts(Replica<Ledger> replica) =>
        replica.GetHistory().Where(update => update.Action is not null).Select(update => ((Added)update.Action!).Amount);

    private ISigner? NewSigner(PeerId peer) => !isSigned ? null : HashesInJobs ? new HashingSigner(peer) : new TestSigner(peer);

    private int NextSeed() => _random.Next();

    private ulong NextIncarnation() => (ulong)_random.NextInt64();

    private sealed class HashingSigner(PeerId peer) : ISigner
    {
        private readonly TestSigner _inner = new(peer);

        public int SignatureSize => _inner.SignatureSize;

        public PeerId Peer => peer;

        public void Sign(ReadOnlySpan<byte> message, Span<byte> signature) => _inner.Sign(message, signature);

        public bool Verify(PeerId author, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature) =>
            _inner.Verify(author, message, signature);

        public void Dispose() => _inner.Dispose();

        public Func<byte[], Task<byte[]>> Sha256 => static bytes => Task.FromResult(System.Security.Cryptography.SHA256.HashData(bytes));
    }

    internal sealed class Disk(Source self)
    {
        public Source Self { get; set; } = self;

        public List<StoredBatch> Batches { get; init; } = [];

        public Dictionary<Source, StoredProof> Proofs { get; init; } = [];

        /// <summary>The cut with which the log begins.</summary>
        public StoredCut? Cut { get; set; }

        public void Record(TurnOutput output)
        {
            Self = output.Self ?? Self;
            foreach (var proof in output.Proofs) Proofs[proof.Source] = proof;
        }

        public void Append(TurnOutput output)
        {
            Cut = output.Cut ?? Cut;
            Batches.AddRange(output.Batches);
        }

        public void Write(TurnOutput output)
        {
            Record(output);
            Append(output);
        }

        public Disk Copy() => new(Self) { Batches = [.. Batches], Proofs = new(Proofs), Cut = Cut };

        /// <summary>Loads everything into a new replica.</summary>
        public void LoadInto(Replica<Ledger> replica)
        {
            if (Cut is { } cut) replica.LoadCut(cut);
            foreach (var proof in Proofs.Values) replica.LoadProof(proof);
            foreach (var batch in Batches) replica.Load(batch);
            replica.Loaded();
        }
    }

    internal sealed class Peer
    {
        private readonly Lab _lab;
        private readonly LedgerTable _table;
        private readonly StoreOptions _options;
        private SynchronousDriver<Ledger>? _driver;
        private List<(Source? Peer, byte[] Frame)> _unsent = [];

        public Peer(Lab lab, Disk disk, TestCipher? cipher, LedgerTable table, StoreOptions options)
        {
            (_lab, Disk, Cipher, _table, _options) = (lab, disk, cipher, table, options);
            Start();
        }

        public Disk Disk { get; private set; }

        /// <summary>The room keys, from the next start on.</summary>
        public TestCipher? Cipher { get; set; }

        /// <summary>Returns the milliseconds since the Unix epoch, from the next start on.</summary>
        public Func<long>? WallClock { get; set; }

        public bool IsUp => _driver is not null;

        public Replica<Ledger> Replica => _driver!.Replica;

        public List<StoreEvent> Events { get; } = [];

        /// <summary>Whether it crashes after a new source and fork proofs were recorded, but before batches are appended.</summary>
        public bool CrashesAfterRecording { get; set; }

        public void Crash() => (_driver, _unsent) = (null, []);

        public void Start(Disk? restored = null)
        {
            Disk = restored ?? Disk;
            _unsent = [];
            var replica = new Replica<Ledger>(
                _table,
                Store,
                Disk.Self,
                _options,
                new Random(_lab.NextSeed()),
                _lab.NextIncarnation,
                _lab.NewSigner(Disk.Self.Peer),
                _lab.Secret,
                Cipher,
                WallClock) { MaxSourcesWithoutComparison = _lab.ComparesAlways ? 0 : 64 };
            Disk.LoadInto(replica);
            replica.Connected(_lab.Now);
            _driver = new SynchronousDriver<Ledger>(replica, () => Disk.Batches);
        }

        /// <summary>Dispatches updates, each in its own batch. They are durable at once, but are not sent before the next turn.</summary>
        public void Write(params IEnumerable<long> amounts) => WriteAt(0, [.. amounts.Select(amount => new Added(amount))]);

        /// <summary>Does the same as <see cref="Write"/>, at a given wall-clock time.</summary>
        public void WriteAt(long wallClock, params object[] actions)
        {
            foreach (var action in actions)
            {
                Replica.Dispatch(_table.Kinds.IndexOf(action.GetType().Name), action, wallClock);
                Replica.EndTurn(_lab.Now);
                Persist();
            }
        }

        /// <summary>Cuts the log: everything that this peer holds is covered.</summary>
        /// <returns>The cut; <see langword="null"/> if there was nothing to cover.</returns>
        public CutChain? CutLog()
        {
            Merge();
            var cut = _driver!.TryCut(new CutOptions { OlderThan = TimeSpan.Zero }, wallClock: 0)?.Chain;
            Merge();
            return cut;
        }

        /// <summary>Takes a turn, and more of them as long as jobs have results.</summary>
        public List<(Source? Peer, byte[] Frame)> Turn()
        {
            while (TryStore(_driver!.EndTurn(_lab.Now)))
            {
                _unsent.AddRange(_driver.Stored().Frames);
                if (!_driver.HasResults) break;
            }

            var sent = _unsent;
            _unsent = [];
            return sent;
        }

        /// <summary>Merges updates that wait for the end of a pull, and stores everything.</summary>
        public void Merge()
        {
            Replica.EndTurn(_lab.Now + TimeSpan.FromHours(1));
            Persist();
        }

        public int Count<TEvent>() => Events.Count(happened => happened is TEvent);

        /// <summary>Stores the output between two turns.</summary>
        private void Persist()
        {
            var output = Replica.TakeOutput();
            if (!TryStore(output)) return;
            Replica.Stored();
            _unsent.AddRange(output.Frames);
        }

        private bool TryStore(TurnOutput output)
        {
            Events.AddRange(output.Events);
            Disk.Record(output);
            if (output.Self is not null && CrashesAfterRecording) Crash();
            else Disk.Append(output);
            return IsUp;
        }
    }
}
