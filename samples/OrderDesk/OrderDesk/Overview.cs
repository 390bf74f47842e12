using System.Collections.Immutable;
using Scuttlegen;

namespace OrderDesk;

/// <summary>A customer's summary for the start page.</summary>
public sealed record Overview(string Name, string City, ImmutableList<OpenOrder> Orders, int Rejected)
{
    public static Overview Of(CustomerStore store)
    {
        var details = store.State.Details.FirstOrDefault();
        var orders = store.State.Orders.Where(order => order.Status is OrderStatus.Pending or OrderStatus.Booked)
            .Select(order => new OpenOrder(order.Number, order.Status, order.ShipsOn, Line.Sum(order.Lines)));
        return new(details?.Name ?? "…", details?.City ?? "", [.. orders], store.Sync.Status.Rejected.Length);
    }
}

public sealed record OpenOrder(int? Number, OrderStatus Status, DateOnly? ShipsOn, decimal Total);
