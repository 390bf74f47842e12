using Scuttlegen;
using Scuttlegen.Sync;

namespace OrderDesk;

/// <summary>The rules that a device can check offline. Prices, stock and credit are for the back office to decide.</summary>
[GossipStore(typeof(Customer), Name = "customer", StateVersion = 1, HasAuthority = true, RequireRights = true)]
public sealed partial class CustomerStore
{
    public const int MaxLines = 100, MaxQuantity = 9999, QuoteDays = 7;

    [Guard]
    public static bool IsNew(Customer customer, ISale sale) =>
        !customer.Orders.ContainsKey(sale.Id) && !customer.Quotes.ContainsKey(sale.Id);

    [Guard]
    public static InvalidLines? HasLines(Customer customer, ISale sale) =>
        sale.Lines.Count is > 0 and <= MaxLines && sale.Lines.All(line => line.Quantity is > 0 and <= MaxQuantity) ? null : new();

    [Guard]
    public static IReason? FitsQuote(Customer customer, OrderPlaced order, ReplayContext context)
    {
        if (order.Quote is not { } id) return null;
        if (customer.Quotes.Find(id) is not { IsExpired: false } quote || context.ServerTime >= quote.Ends) return new QuoteEnded();
        return quote.Lines.SequenceEqual(order.Lines) ? null : new InvalidLines();
    }

    [Reducer]
    public static Customer Apply(Customer customer, OrderPlaced order) => customer with
    {
        Orders = customer.Orders.Add(new(order.Id, order.Lines, order.Signature, OrderStatus.Pending)),
        Quotes = order.Quote is { } used ? customer.Quotes.Remove(used) : customer.Quotes,
    };

    [Reducer]
    public static Customer Apply(Customer customer, OrderBooked booked) => customer with
    {
        Orders = customer.Orders.Update(
            booked.Id, order => order with { Status = OrderStatus.Booked, Number = booked.Number, ShipsOn = booked.ShipsOn }),
    };

    [Reducer]
    public static Customer Apply(Customer customer, QuoteMade quote, ReplayContext context) =>
        customer with { Quotes = customer.Quotes.Add(new(quote.Id, quote.Lines, context.ServerTime.AddDays(QuoteDays))) };

    [Reducer]
    public static Customer Apply(Customer customer, QuoteExpired expired) =>
        customer with { Quotes = customer.Quotes.Update(expired.Id, quote => quote with { IsExpired = true }) };
}
