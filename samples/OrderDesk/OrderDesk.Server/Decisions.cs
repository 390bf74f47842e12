using Microsoft.EntityFrameworkCore;
using Scuttlegen.Rooms;
using Scuttlegen.Tables;

namespace OrderDesk.Server;

/// <summary>The rules that need the database. Each runs in a transaction, which a rejection takes back.</summary>
internal static class Decisions
{
    private const int CutOffHour = 14;

    public static async Task<Verdict> BookAsync(Proposal<OrderPlaced, Customer> order, Office db)
    {
        var (id, lines, signature, quote) = order.Action;
        foreach (var line in lines)
        {
            if (await db.Articles.FindAsync(line.Product) is not { } article) return order.Reject(new NotSold(line.Product));
            if (quote is null && line.Price != article.Price) return order.Reject(new PriceChanged(article.Name, article.Price));
            if (line.Quantity > article.Stock) return order.Reject(new OutOfStock(article.Name, article.Stock));
            article.Stock -= line.Quantity;
        }

        var account = await db.Accounts.SingleAsync(account => account.Id == order.Room);
        var used = await db.Orders.Where(o => o.AccountId == account.Id && o.Status == OrderStatus.Booked).SumAsync(o => o.Total);
        if (used + Line.Sum(lines) > account.CreditLimit) return order.Reject(new OverCreditLimit(account.CreditLimit - used));

        var now = order.ServerTime.LocalDateTime;
        var booked = new SalesOrder
        {
            Reference = id,
            AccountId = account.Id,
            PlacedBy = order.UserId,
            Lines = [.. lines.Select((line, position) => new SalesLine(position, line.Product, line.Quantity, line.Price))],
            Total = Line.Sum(lines),
            Signature = signature?.ToString(),
            ShipsOn = DateOnly.FromDateTime(now).AddDays(now.Hour < CutOffHour ? 0 : 1),
        };
        db.Orders.Add(booked);

        // The database gives the number.
        await db.SaveChangesAsync();
        return order.Accept(new OrderBooked(id, booked.Id, booked.ShipsOn));
    }

    public static async Task<Verdict> CheckAsync(Proposal<QuoteMade, Customer> quote, Office db)
    {
        foreach (var line in quote.Action.Lines)
        {
            if (await db.Articles.FindAsync(line.Product) is not { } article) return quote.Reject(new NotSold(line.Product));
            if (line.Price != article.Price) return quote.Reject(new PriceChanged(article.Name, article.Price));
        }

        return quote.Accept();
    }

    /// <summary>Writes only the changed fields, so that other people's edits stay.</summary>
    public static async Task<Verdict> EditAsync(Proposal<RowPatched<string, Details>, Customer> edit, Office db)
    {
        db.Entry(await db.Accounts.SingleAsync(a => a.Id == edit.Room)).CurrentValues.SetValues(edit.Action.Patch.Values.ToDictionary());
        return edit.Accept();
    }
}
