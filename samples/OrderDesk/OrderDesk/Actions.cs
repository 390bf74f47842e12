using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Attachments;
using Scuttlegen.People;

namespace OrderDesk;

/// <summary>An order or a quote.</summary>
[DispatchedBy(AccessRole.Writer)]
public interface ISale
{
    Guid Id { get; }

    ImmutableList<Line> Lines { get; }
}

[GossipAction("order.placed")]
public sealed partial record OrderPlaced(Guid Id, ImmutableList<Line> Lines, Attachment? Signature = null, Guid? Quote = null) : ISale;

[GossipAction("quote.made")]
public sealed partial record QuoteMade(Guid Id, ImmutableList<Line> Lines) : ISale;

[GossipAction("order.booked"), DispatchedBy(AccessRole.Owner)]
public sealed partial record OrderBooked(Guid Id, int Number, DateOnly ShipsOn);

[GossipAction("quote.expired"), DispatchedBy(AccessRole.Owner)]
public sealed partial record QuoteExpired(Guid Id);
