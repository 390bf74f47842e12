namespace Scuttlegen.Testing;

/// <summary>A simulated peer, as a <see cref="FaultyNetwork{TPeer}"/> sees it.</summary>
internal interface INetworkPeer
{
    /// <summary>The source under which it writes. Frames to one peer name it.</summary>
    Source Source { get; }

    void Receive(byte[] frame);
}

/// <summary>
/// A network that loses, duplicates, delays and reorders frames, and can cut the connection between two peers in one direction or both.
/// </summary>
internal class FaultyNetwork<TPeer>(World world)
    where TPeer : class, INetworkPeer
{
    private readonly HashSet<(TPeer From, TPeer To)> _cut = [];

    /// <summary>The probability that a frame is lost on its way to one peer.</summary>
    public double Loss { get; set; }

    /// <summary>The probability that a frame arrives twice.</summary>
    public double Duplication { get; set; }

    /// <summary>The longest delay. Each frame has its own, so frames overtake one another.</summary>
    public int MaxDelayMilliseconds { get; set; } = 1;

    public bool HasCutConnections => _cut.Any(static link => link.From != link.To);

    protected World World => world;

    protected List<TPeer> Peers { get; } = [];

    public void Add(TPeer peer) => Peers.Add(peer);

    public void Cut(TPeer from, TPeer to) => _cut.Add((from, to));

    public void Heal(TPeer from, TPeer to) => _cut.Remove((from, to));

    public void HealAll() => _cut.Clear();

    /// <summary>Sends a frame to one peer, or to all others if <paramref name="addressee"/> is <see langword="null"/>.</summary>
    public virtual void Send(TPeer from, Source? addressee, byte[] frame)
    {
        foreach (var to in Peers)
        {
            if (to == from || !(addressee is null || to.Source == addressee) || !AreNeighbours(from, to)) continue;
            if (_cut.Contains((from, to)))
            {
                world.See("a frame into a cut connection");
                continue;
            }

            if (!Carries(to, frame)) continue;
            if (world.Chance(Loss))
            {
                world.See("a lost frame");
                if (world.IsTraced) world.Trace($"{from} -> {to}: {frame.Length} bytes lost");
                continue;
            }

            Deliver(from, to, frame);
            if (!world.Chance(Duplication)) continue;
            world.See("a frame sent twice");
            Deliver(from, to, frame);
        }
    }

    /// <summary>Whether there is a connection between two peers, if nobody has cut it.</summary>
    protected virtual bool AreNeighbours(TPeer from, TPeer to) => true;

    /// <summary>Whether the connection of a peer can carry a frame of this size.</summary>
    protected virtual bool Carries(TPeer to, byte[] frame) => true;

    /// <summary>What the trace says of a frame.</summary>
    protected virtual string Describe(byte[] frame) => $"{frame.Length} bytes";

    private void Deliver(TPeer from, TPeer to, byte[] frame) => world.Schedule(world.Between(0, MaxDelayMilliseconds), () =>
    {
        if (world.IsTraced) world.Trace($"{from} -> {to}: {Describe(frame)}");
        to.Receive(frame);
    });
}
