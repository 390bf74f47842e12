// SCUT4025: a counted number serves as an id, although its name does not end in Id.
using System.Collections.Immutable;
using System.Linq;

public sealed record Ticket(int Number, bool IsUrgent);

public sealed record Desk(ImmutableList<Ticket> Tickets);

[GossipAction] public sealed partial record Opened;

[GossipAction] public sealed partial record Escalated(int Number);

[GossipStore(typeof(Desk))]
public sealed partial class TheStore
{
    [Reducer]
    public static Desk Open(Desk desk, Opened action) => new(desk.Tickets.Add(new(desk.Tickets.Count + 1, false))); // here

    [Reducer]
    public static Desk Escalate(Desk desk, Escalated action) =>
        new([.. desk.Tickets.Select(ticket => ticket.Number == action.Number ? ticket with { IsUrgent = true } : ticket)]);
}
