using Microsoft.EntityFrameworkCore;
using Scuttlegen.Rooms;

namespace ReleaseProgram;

internal sealed class StockItem
{
    public required string Room { get; init; }

    public required int Id { get; init; }

    public required string Name { get; set; }

    public required int Left { get; set; }
}

internal sealed record Booking(string Room, int Number, string Name, string? User);

internal sealed record ReservationRow(string Room, string Name, int Charges);

/// <summary>The application's own database. Nothing migrates it, so later versions must work with its tables for rooms.</summary>
internal sealed class DepotOffice(DbContextOptions<DepotOffice> options) : DbContext(options)
{
    public DbSet<StockItem> Items => Set<StockItem>();

    public DbSet<Booking> Bookings => Set<Booking>();

    public DbSet<ReservationRow> Reservations => Set<ReservationRow>();

    /// <summary>Creates a database that does not exist yet. Each room has ten of each part.</summary>
    public async Task CreateAsync()
    {
        if (!await Database.EnsureCreatedAsync()) return;
        Items.AddRange(
            from room in Site.Rooms.Add(Depot.DeletedRoom)
            from id in Enumerable.Range(1, room == Site.PlainRoom ? 300 : 3)
            select new StockItem { Room = room, Id = id, Name = $"Part {id}", Left = 10 });
        await SaveChangesAsync();
    }

    public async Task<Verdict> DecideAsync(Proposal<Reserved, Depot> proposal)
    {
        var (room, (name, count)) = (proposal.Room, proposal.Action);
        var item = await Items.SingleAsync(item => item.Room == room && item.Id == 1);
        if (item.Left < count) return proposal.Reject(new SoldOut(item.Left));

        item.Left -= count;
        var number = await Bookings.CountAsync(booking => booking.Room == room) + 1;
        Bookings.Add(new Booking(room, number, name, proposal.UserId));
        await SaveChangesAsync();
        return proposal.Accept(new Booked(name, number));
    }

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.AddRoomTables().AddProjectionMarks();
        modelBuilder.Entity<StockItem>().HasKey(static item => new { item.Room, item.Id });
        modelBuilder.Entity<Booking>().HasKey(static booking => new { booking.Room, booking.Number });
        modelBuilder.Entity<ReservationRow>().HasKey(static row => new { row.Room, row.Name });
    }
}
