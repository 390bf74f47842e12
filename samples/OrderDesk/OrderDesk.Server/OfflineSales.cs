using System.Security.Claims;
using Microsoft.EntityFrameworkCore;
using Scuttlegen;
using Scuttlegen.Rooms;
using Scuttlegen.Tables;

namespace OrderDesk.Server;

/// <summary>Connects the back office to devices. Only what a mirror selects leaves the database: no cost, and no internal notes.</summary>
internal static class OfflineSales
{
    public static void AddOfflineSales(this IServiceCollection services, string folder, string? postgres)
    {
        Keep("catalogue", services.AddRooms<CatalogueStore, Catalogue>(CatalogueStore.OpenAsync, o => o.UseEd25519($"{folder}/server.key")))
            .ServeWith<Customer>(Catalogue.Room)
            .Authorize((_, _, _) => Task.FromResult<RoomAccess?>(new(AccessRole.Reader, "Staff")))
            .Mirror(all => all.Products, (Office db, string _) => db.Articles.Select(a => new Product(a.Id, a.Name, a.Price)));

        Keep("customers", services.AddRooms<CustomerStore, Customer>(CustomerStore.OpenAsync, o => o.UseEd25519($"{folder}/server.key")))
            .UseAttachmentFolder($"{folder}/signatures")
            .Authorize(async (user, id, scope) => await RoomsOf(user, scope).ContainsAsync(id) ? new(AccessRole.Writer, user.Id) : null)
            .ListRooms(async (user, scope) => await RoomsOf(user, scope).ToListAsync())
            .Mirror(customer => customer.Details, (Office db, string id) => db.DetailsOf(id), (Account account) => account.Id)
            .Mirror(customer => customer.Orders, (Office db, string id) => db.OrdersOf(id), (SalesOrder order) => order.AccountId)
            .Decide<Customer, OrderPlaced, Office>(Decisions.BookAsync)
            .Decide<Customer, QuoteMade, Office>(Decisions.CheckAsync)
            .Decide<Customer, RowPatched<string, Details>, Office>(Decisions.EditAsync)
            .RetireDecision<RowAdded<Details>>().RetireDecision<RowRemoved<string, Details>>()      // so the host rejects these
            .Schedule("expiry", customer => customer.Quotes.Where(q => !q.IsExpired).Select(q => (q.Ends, new QuoteExpired(q.Id))));

        RoomsBuilder<T> Keep<T>(string name, RoomsBuilder<T> rooms) =>
            (postgres is null ? rooms.UseSqliteFolder($"{folder}/{name}") : rooms.UsePostgres(postgres, schema: name))
            .Configure(static o => o with { Checkpoints = true, KeepHistory = TimeSpan.FromDays(90) });
    }

    private static IQueryable<string> RoomsOf(ClaimsPrincipal user, IServiceProvider scope) =>
        scope.GetRequiredService<Office>().AccountsOf(user).Select(account => account.Id);
}
