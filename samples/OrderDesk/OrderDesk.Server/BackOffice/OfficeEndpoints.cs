using System.Collections.Immutable;
using System.Security.Claims;
using Microsoft.EntityFrameworkCore;
using Scuttlegen.Rooms;

namespace OrderDesk.Server;

/// <summary>The REST API for managers. Most of it only changes the database, and the mirrors take that to the devices.</summary>
internal static class OfficeEndpoints
{
    private const int PageSize = 100;

    public static void MapOffice(this WebApplication app)
    {
        var api = app.MapGroup("/api").RequireAuthorization(policy => policy.RequireRole(DemoSignIn.Manager));
        api.MapGet("/customers", (Office db) => db.Accounts.OrderBy(account => account.Id).ToListAsync());
        api.MapPut("/products/{id}/price", SetPriceAsync);
        api.MapPost("/orders/{number}/cancel", CancelAsync);
        api.MapPost("/night", (Office db, TimeProvider time) => NightJob.RunAsync(db, DateOnly.FromDateTime(time.GetLocalNow().Date)));

        var customer = api.MapGroup("/customers/{id}").AddEndpointFilter(RequireAccountAsync);
        customer.MapGet("/orders", (string id, Office db) =>
            db.Orders.Include(order => order.Lines).Where(order => order.AccountId == id).OrderBy(order => order.Id).ToListAsync());
        customer.MapPost("/orders", PlaceAsync);
        customer.MapPut("/rep/{rep}", MoveAsync);
        customer.MapDelete("", DeleteAsync);
        customer.MapGet("/history", (string id, RoomHost<Customer> rooms, int skip = 0) =>
            rooms.ReadHistoryAsync(id).SelectMany(HistoryEntry.Of).Skip(skip).Take(PageSize));
    }

    private static async ValueTask<object?> RequireAccountAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next) =>
        await call.HttpContext.RequestServices.GetRequiredService<Office>().Accounts.FindAsync(call.GetArgument<string>(0)) is null
            ? Results.NotFound()
            : await next(call);

    private static async Task<IResult> SetPriceAsync(int id, decimal to, Office db)
    {
        if (to is <= 0 or > 1_000_000) return Results.BadRequest("A price is above 0, and at most 1,000,000.");
        if (await db.Articles.FindAsync(id) is not { } article) return Results.NotFound();
        article.Price = to;
        await db.SaveChangesAsync();
        return Results.NoContent();
    }

    private static async Task<IResult> CancelAsync(int number, Office db)
    {
        await using var transaction = await db.Database.BeginTransactionAsync(System.Data.IsolationLevel.Serializable);
        if (await db.Orders.Include(o => o.Lines).SingleOrDefaultAsync(o => o.Id == number) is not { } order) return Results.NotFound();
        if (order.Status != OrderStatus.Booked) return Results.Conflict("The order is no longer open.");
        order.Status = OrderStatus.Cancelled;
        foreach (var line in order.Lines) (await db.Articles.FindAsync(line.ArticleId))?.Stock += line.Quantity;
        await db.SaveChangesAsync();
        await transaction.CommitAsync();
        return Results.NoContent();
    }

    /// <summary>Takes an order by phone. It passes the same rules as a device's order, and the history names the manager.</summary>
    private static async Task<IResult> PlaceAsync(
        string id, ImmutableList<Line> lines, ClaimsPrincipal user, RoomHost<Customer> rooms, CancellationToken aborted)
    {
        if (lines.Count > CustomerStore.MaxLines || lines.Contains(null!)) return Results.BadRequest("Send at most 100 lines, none null.");
        var rejection = await rooms.DispatchAsync(id, [new OrderPlaced(Guid.NewGuid(), lines)], user.Id, aborted);
        return rejection is null ? Results.NoContent() : Results.Conflict(new Language(IsGerman: false).Explain(rejection));
    }

    private static async Task MoveAsync(string id, string rep, Office db, RoomHost<Customer> rooms)
    {
        var account = await db.Accounts.SingleAsync(account => account.Id == id);
        var before = account.Rep;
        account.Rep = rep;
        await db.SaveChangesAsync();

        // Otherwise their devices would notice within five minutes.
        await Task.WhenAll(rooms.RecheckUserAsync(before), rooms.RecheckUserAsync(rep));
    }

    /// <summary>The row goes last, so that the request can be repeated after a failure.</summary>
    private static async Task DeleteAsync(string id, Office db, RoomHost<Customer> rooms)
    {
        await rooms.DeleteAsync(id);
        db.Remove(await db.Accounts.SingleAsync(account => account.Id == id));
        await db.SaveChangesAsync();
    }
}
