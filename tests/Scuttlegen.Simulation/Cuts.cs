using Scuttlegen.Wire;

namespace Scuttlegen.Simulation;

/// <summary>Cuts the logs of random peers, and remembers what each cut covers.</summary>
/// <param name="world">The simulated world.</param>
/// <param name="dispatches">The dispatched updates.</param>
/// <param name="peers">The peers.</param>
/// <param name="mayForget">Whether covered updates may be forgotten soon.</param>
internal sealed class Cuts(World world, Dispatches dispatches, IReadOnlyList<SimulatedPeer> peers, bool mayForget = false)
{
    private readonly Dictionary<ChainHash, Covered> _covered = [];

    /// <summary>What the cut covers with which a peer's log begins; nothing if its log was not cut.</summary>
    public Covered Of(SignedCut? cut) => cut is null ? Covered.Nothing : _covered[cut.Hash];

    public void Schedule(TimeSpan until)
    {
        for (var i = world.Random.Next(1, 6); i > 0; i--)
        {
            var peer = peers[world.Random.Next(peers.Count)];

            // If several peers cut at once and forget at once, one of them loses what only it has covered.
            var options = new CutOptions
            {
                OlderThan = world.Chance(0.4) ? TimeSpan.Zero : world.Between(0, 10_000),
                Remember = !mayForget || world.Chance(0.3) ? TimeSpan.FromDays(180) : world.Between(0, 5000),
            };
            world.Schedule(world.Between(0, (int)until.TotalMilliseconds), () => Cut(peer, options));
        }
    }

    /// <summary>Lets the owner erase the whole log. No disk may then hold an action, unless its peer reports that.</summary>
    public void CheckErasure(TimeSpan patience)
    {
        var hadEvidence = peers.Any(static peer => peer.Replica.EvidenceHash != 0);
        Cut(peers[0], new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero });
        world.RunUntil(world.Now + patience);
        if (peers[0].Replica.Cut?.Record is not { Forgotten: > 0 }) return;
        if (hadEvidence) world.See("an erasure after a fork");

        var erased = Of(peers[0].Replica.Cut!.Cut).Numbers;
        world.See("evidence kept by an erasure", peers.Count(static peer => peer.Replica.Eraser.Report.Problem is not null));
        foreach (var peer in peers.Where(static peer => peer.Replica.Eraser.Report.Problem is null))
        {
            var left = peer.Disk.Batches.Where(batch => SimulatedDisk.NumbersIn(batch).Any(erased.Contains))
                .Select(static batch => $"{batch.Source:S} {BatchHeader.Read(batch.Header.Span)}");
            if (left.FirstOrDefault() is { } first) throw new InvalidOperationException($"{peer} still stores erased actions: {first}");
        }
    }

    private void Cut(SimulatedPeer peer, CutOptions options) => peer.Cut(options, (cut, before, updates) =>
        _covered[cut.Cut.Hash] = Of(before?.Cut).With(dispatches, updates, peer.Table.Version));
}

/// <summary>The updates that a cut covers, and the state after them.</summary>
/// <param name="Numbers">The numbers of their actions.</param>
/// <param name="Ends">The last covered sequence of each source.</param>
/// <param name="State">The state, computed without the replica.</param>
internal sealed record Covered(IReadOnlySet<long> Numbers, IReadOnlyDictionary<Source, ulong> Ends, Board State)
{
    public static Covered Nothing { get; } = new(new HashSet<long>(), new Dictionary<Source, ulong>(), Board.Initial);

    /// <summary>What a cut covers that was made of these updates, after those that are covered already.</summary>
    public Covered With(Dispatches dispatches, List<Update> updates, BoardVersion version)
    {
        var numbers = Numbers.ToHashSet();
        var ends = Ends.ToDictionary();
        var fold = new BoardFold(version, State);
        foreach (var update in updates)
        {
            ends[update.Source] = Math.Max(ends.GetValueOrDefault(update.Source), update.Sequence);
            if (dispatches.Find(in update) is not { } dispatched) continue;
            if (dispatched.Version > version.Number)
                throw new InvalidOperationException($"A peer has cut {dispatched.Action} without the rules of version {dispatched.Version}.");
            numbers.Add(dispatched.Action.Number);
            fold.Apply(dispatched.Actions, update.Source, update.Sequence, dispatched.Version);
        }

        return new Covered(numbers, ends, fold.State);
    }
}

/// <summary>What happens in a scenario besides the usual faults.</summary>
[Flags]
internal enum Extras
{
    None = 0,

    /// <summary>Disks are restored from backups and copied to second machines.</summary>
    Copies = 1,

    /// <summary>Peers cut their logs.</summary>
    Cuts = 2,

    /// <summary>An authority confirms the order (<see cref="AuthorityScenario"/>). The seed decides on copies and cuts.</summary>
    Authority = 4,

    /// <summary>Some obstacles stay, and the sync status has to show them (<see cref="StatusScenario"/>).</summary>
    Status = 8,

    /// <summary>Peers keep only a few updates in memory.</summary>
    Unloading = 16,
}
