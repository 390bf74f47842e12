using System.Collections.Immutable;
using System.Security.Claims;
using Microsoft.EntityFrameworkCore;
using Scuttlegen.Attachments;
using Scuttlegen.Rooms;

namespace OrderDesk.Server;

/// <summary>The company's database. It stays the master of products, customers, stock and orders.</summary>
public sealed class Office(DbContextOptions<Office> options) : DbContext(options)
{
    public DbSet<Article> Articles => Set<Article>();

    public DbSet<Account> Accounts => Set<Account>();

    public DbSet<SalesOrder> Orders => Set<SalesOrder>();

    public IQueryable<Account> AccountsOf(ClaimsPrincipal user)
    {
        var rep = user.Id;
        return user.IsInRole(DemoSignIn.Manager) ? Accounts : Accounts.Where(account => account.Rep == rep);
    }

    public IQueryable<Details> DetailsOf(string account) => Accounts.Where(a => a.Id == account).Select(a => new Details(
        a.Id, a.Name, a.Contact, a.Email, a.Phone, a.Street, a.Postcode, a.City, a.Country, a.VatId, a.OpeningHours, a.DeliveryNotes,
        a.HasLoadingDock));

    public IQueryable<Order> OrdersOf(string account) => Orders.Where(o => o.AccountId == account).Select(o => new Order(
        o.Reference, o.Lines.OrderBy(l => l.Position).Select(l => new Line(l.ArticleId, l.Quantity, l.Price)).ToImmutableList(),
        o.Signature == null ? null : Attachment.Parse(o.Signature, null), o.Status, o.Id, o.ShipsOn));

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<SalesOrder>().HasOne<Account>().WithMany().HasForeignKey(order => order.AccountId);
        modelBuilder.Entity<SalesOrder>().HasIndex(order => new { order.AccountId, order.Reference }).IsUnique();
        modelBuilder.Entity<SalesLine>().HasKey("SalesOrderId", nameof(SalesLine.Position));
        modelBuilder.AddRoomTables();
    }
}
