using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>The application's own database. All orders are for the first item.</summary>
internal sealed class Warehouse(DbContextOptions<Warehouse> options) : DbContext(options)
{
    public DbSet<StockItem> Items => Set<StockItem>();

    public DbSet<Sale> Sales => Set<Sale>();

    public static IQueryable<Article> Articles(Warehouse db, string room) =>
        db.Items.Select(static item => new Article(item.Id, item.Name, item.Price, item.Stock));

    public static IQueryable<Invoice> Invoices(Warehouse db, string room) =>
        db.Sales.Where(sale => sale.Room == room).Select(static sale => new Invoice(sale.Id, sale.Order, sale.Notes.Count));

    /// <summary>It writes before it checks, so that a rejection has something to take back.</summary>
    public static async Task<Verdict> DecideAsync(Proposal<Placed, Account> order, Warehouse db)
    {
        var sale = new Sale { Room = order.Room, Order = order.Action.Order, User = order.UserId, Time = order.ServerTime };
        var left = await db.SellAsync(sale, order.Action.Count);
        return left < 0 ? order.Reject(new OutOfStock(left + order.Action.Count)) : order.Accept(new Booked(sale.Order, sale.Id));
    }

    public async Task<int> SellAsync(Sale sale, int count)
    {
        var item = await Items.SingleAsync(static item => item.Id == 1);
        item.Stock -= count;
        Add(sale);
        await SaveChangesAsync();
        return item.Stock;
    }

    public override Task<int> SaveChangesAsync(bool acceptAllChangesOnSuccess, CancellationToken cancellationToken = default)
    {
        // An audit would copy whatever it sees here.
        Assert.DoesNotContain(ChangeTracker.Entries(), static entry => RoomTables.IsOwn(entry.Metadata));
        return base.SaveChangesAsync(acceptAllChangesOnSuccess, cancellationToken);
    }

    protected override void OnModelCreating(ModelBuilder modelBuilder) => modelBuilder.AddRoomTables();
}

internal sealed class StockItem
{
    public int Id { get; set; }

    public string Name { get; set; } = "Saw";

    public decimal Price { get; set; }

    public int Stock { get; set; }
}

internal sealed class Sale
{
    public int Id { get; set; }

    public required string Room { get; set; }

    public required string Order { get; set; }

    public string? User { get; set; }

    public DateTimeOffset Time { get; set; }

    public List<SaleNote> Notes { get; } = [];
}

internal sealed class SaleNote
{
    public int Id { get; set; }

    public int SaleId { get; set; }
}

/// <summary>Lets transactions fail to begin, and does something around the commit of a sale or before items are read.</summary>
internal sealed class Accidents : DbTransactionInterceptor, IDbCommandInterceptor
{
    public Func<CancellationToken, Task>? BeforeItems { get; set; }

    public bool IsDown { get; set; }

    /// <summary>Queries that contain this text fail.</summary>
    public string? FailingQuery { get; set; }

    public Action? BeforeSale { get; set; }

    public Action? AfterSale { get; set; }

    public override ValueTask<InterceptionResult<DbTransaction>> TransactionStartingAsync(
        DbConnection connection,
        TransactionStartingEventData eventData,
        InterceptionResult<DbTransaction> result,
        CancellationToken cancellationToken = default) => IsDown ? throw new IOException("The database is down.") : new(result);

    public override ValueTask<InterceptionResult> TransactionCommittingAsync(
        DbTransaction transaction, TransactionEventData eventData, InterceptionResult result, CancellationToken cancellationToken = default)
    {
        if (BeforeSale is { } before && HasSale(eventData)) before();
        return new(result);
    }

    public override Task TransactionCommittedAsync(
        DbTransaction transaction, TransactionEndEventData eventData, CancellationToken cancellationToken = default)
    {
        if (AfterSale is { } after && HasSale(eventData)) after();
        return Task.CompletedTask;
    }

    public async ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
        DbCommand command,
        CommandEventData eventData,
        InterceptionResult<DbDataReader> result,
        CancellationToken cancellationToken = default)
    {
        if (FailingQuery is { } text && command.CommandText.Contains(text, StringComparison.Ordinal))
            throw new IOException("The query has failed.");
        if (BeforeItems is { } before && command.CommandText.Contains("FROM \"Items\"", StringComparison.Ordinal))
            await before(cancellationToken);
        return result;
    }

    private static bool HasSale(TransactionEventData eventData) => eventData.Context!.ChangeTracker.Entries<Sale>().Any();
}
