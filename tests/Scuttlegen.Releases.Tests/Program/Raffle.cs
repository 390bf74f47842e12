using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;

namespace ReleaseProgram;

public sealed record Entrant(string Name, int Age);

public sealed record RaffleTicket(Guid Id, int Number, int Unnamed);

[GossipAction("raffle.entered")]
public sealed partial record RaffleEntered(Entrant Entrant);

public sealed record Raffle(
    ImmutableList<RaffleTicket> Tickets, ORSet<Entrant> Entrants, LWWRegister<string> Last, LWWMap<string, Entrant> Seats)
{
    public static Raffle Initial { get; } = new([], ORSet<Entrant>.Empty, LWWRegister<string>.Empty, LWWMap<string, Entrant>.Empty);
}

/// <summary>Uses named draws, generated codecs for the values of CRDTs, and several writes to one value in an update.</summary>
[GossipStore(typeof(Raffle), Name = "raffle", OrdersByClock = true)]
public sealed partial class RaffleStore
{
    [Reducer]
    public static Raffle Enter(Raffle raffle, RaffleEntered action, ReplayContext context)
    {
        var entrant = action.Entrant;
        var ticket = new RaffleTicket(context["ticket"].NewGuid(), context["number"].Next(1000), context.Next(1000));

        // The later write wins, whether its value sorts before or after the earlier one.
        LWWRegister<string> last = raffle.Last.Set("Mmm", context);
        LWWMap<string, Entrant> seats = raffle.Seats.Remove(entrant.Name, context);
        return new Raffle(
            raffle.Tickets.Add(ticket),
            raffle.Entrants.Add(entrant, Dot.From(context)),
            last.Set(entrant.Name, context),
            seats.Set(entrant.Name, entrant, context));
    }
}
