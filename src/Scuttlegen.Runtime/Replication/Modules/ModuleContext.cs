namespace Scuttlegen.Gossip;

/// <summary>What a <see cref="Module"/> may use of its peer: it can receive, send, raise events, encrypt and start jobs.</summary>
internal sealed class ModuleContext
{
    /// <summary>An upper limit for the bytes of a frame besides its batches, proofs or chunks.</summary>
    public const int FrameOverhead = Wire.Frame.MaxHeadBytes + 64;

    /// <param name="store">The store and room.</param>
    /// <param name="options">The store's options.</param>
    /// <param name="output">Receives the frames to send and the events to raise.</param>
    /// <param name="encryption">Encrypts with the room key.</param>
    /// <param name="random">Chooses peers and delays.</param>
    /// <param name="secret">The key for the tokens that other peers have to show. See <see cref="Addresses"/>.</param>
    public ModuleContext(StoreId store, StoreOptions options, TurnOutput output, RoomEncryption encryption, Random random, byte[] secret)
    {
        (Store, Options, Output, Encryption, Random) = (store, options, output, encryption, random);
        var quotas = new PeerQuotas(options.Quotas, options.Gossip.MaxPeers, random);
        Refusals = new Refusals(output);
        Members = new Membership(options.Gossip, random);
        Messages = new MessageTable(this, quotas);
        Requests = new Requests(this, quotas, new Addresses(secret, options.Gossip.MaxPeers, random));
    }

    public StoreId Store { get; }

    public StoreOptions Options { get; }

    /// <summary>The source under which this peer sends.</summary>
    public required Source Self { get; set; }

    /// <summary>The time of the current turn.</summary>
    public TimeSpan Now { get; set; }

    /// <summary>Whether the transport's last report says that it is connected.</summary>
    public bool IsConnected { get; set; }

    /// <summary>After how many bytes of frames the next turn leaves the others in the inbox.</summary>
    public int MaxInputBytes { get; set; } = int.MaxValue;

    /// <summary>Whether the last turn has begun.</summary>
    public bool IsClosing => Jobs.IsClosing;

    /// <summary>Whether Hot Reload has edited the application. No hash names the code that runs then.</summary>
    public bool IsCodeReloaded { get; set; }

    /// <summary>The largest frame that the transport carries, in bytes.</summary>
    public int MaxFrameBytes { get; set; } = 1024 * 1024;

    /// <summary>Whether a broadcast frame reaches every peer. If not, it reaches only neighbours, which are directly connected.</summary>
    public bool ReachesEveryPeer { get; set; } = true;

    public TurnOutput Output { get; }

    public RoomEncryption Encryption { get; }

    public Random Random { get; }

    /// <summary>A random delay of at most <paramref name="longest"/>.</summary>
    public TimeSpan Jitter(TimeSpan longest) => longest * Random.NextDouble();

    public Refusals Refusals { get; }

    public Membership Members { get; }

    public MessageTable Messages { get; }

    public Requests Requests { get; }

    public JobQueue Jobs { get; } = new();

    public ModuleList Modules { get; } = [];

    /// <summary>The driver's lock. It is set only in tests.</summary>
    public IReplicaLock? Lock { get; set; }

    public void AssertLocked()
    {
        if (Lock is { IsHeldByCurrentThread: false }) throw new InvalidOperationException("The replica was used without the store's lock.");
    }

    /// <summary>Sends a frame once the turn is stored: to a peer, or to all if <paramref name="peer"/> is <see langword="null"/>.</summary>
    public void Send(Source? peer, byte[] frame)
    {
        AssertLocked();
        Output.Frames.Add((peer, frame));
    }

    /// <summary>Sends a frame that promises nothing about this peer's log, so it need not wait until the turn is stored.</summary>
    public void SendBeforeStoring(Source? peer, byte[] frame) => Output.EarlyFrames.Add((peer, frame));

    public void Raise(StoreEvent happened)
    {
        AssertLocked();
        Output.Raise(happened);
    }
}
