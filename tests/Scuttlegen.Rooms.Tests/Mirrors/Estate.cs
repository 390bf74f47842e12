using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Scuttlegen.Rooms.Tests.Duties;

namespace Scuttlegen.Rooms.Tests.Mirrors;

/// <summary>A property manager's database, with the features that ordinary models have. Each building is a room.</summary>
internal sealed class Estate(DbContextOptions<Estate> options) : DbContext(options)
{
    public static readonly string[] Buildings = ["mill", "yard", "dock"];

    public DbSet<Flat> Flats => Set<Flat>();

    public DbSet<Meter> Meters => Set<Meter>();

    public DbSet<Reading> Readings => Set<Reading>();

    public DbSet<Ticket> Tickets => Set<Ticket>();

    public static IQueryable<Article> MetersOf(Estate db, string room) => db.Meters.Where(meter => meter.Flat.Building == room)
        .Select(static meter => new Article(
            meter.Id,
            meter.Flat.Name + meter.Label + meter.Plate.Serial + meter.Kind.Name,
            meter.Tags.Count,
            meter.Readings.OrderByDescending(reading => reading.Id).Select(reading => reading.Value).FirstOrDefault()));

    public static IQueryable<Invoice> TicketsOf(Estate db, string room) =>
        db.Tickets.Where(ticket => ticket.Place.Building == room).Select(static ticket => new Invoice(ticket.Id, ticket.Text, 0));

    public static void Mirror(RoomsBuilder<Account> rooms) => rooms
        .Mirror(static account => account.Articles, static (Estate db, string room) => MetersOf(db, room), (Meter m) => m.Flat.Building)
        .RoomOf(static account => account.Articles, static (Flat flat) => flat.Building)
        .Mirror(static account => account.Invoices, static (Estate db, string room) => TicketsOf(db, room), (Ticket t) => t.Place.Building);

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.AddRoomTables();
        modelBuilder.Entity<Landlord>().HasQueryFilter(static landlord => !landlord.IsDeleted);
        modelBuilder.Entity<Flat>().HasQueryFilter(static flat => !flat.IsDeleted && !flat.Landlord.IsDeleted);
        modelBuilder.Entity<Meter>().OwnsOne(static meter => meter.Plate);
        modelBuilder.Entity<Meter>().HasMany(static meter => meter.Tags).WithMany();
        modelBuilder.Entity<Ticket>().ComplexProperty(static ticket => ticket.Place).Property(static place => place.Building)
            .HasDefaultValue(Buildings[2]);
        modelBuilder.Entity<Audit>();
    }
}

/// <summary>Another context on the same tables, which knows only one of them.</summary>
internal sealed class Helpdesk(DbContextOptions<Helpdesk> options) : DbContext(options)
{
    public DbSet<Ticket> Tickets => Set<Ticket>();

    protected override void OnModelCreating(ModelBuilder modelBuilder) =>
        modelBuilder.AddRoomTables().Entity<Ticket>().ComplexProperty(static ticket => ticket.Place);
}

/// <summary>Runs after the host's interceptor. It routes some new tickets, and opens one for each audit that asks for it.</summary>
internal sealed class Dispatcher : SaveChangesInterceptor
{
    public const string Urgent = "urgent";

    public override InterceptionResult<int> SavingChanges(DbContextEventData eventData, InterceptionResult<int> result)
    {
        var db = eventData.Context!;
        foreach (var entry in db.ChangeTracker.Entries().Where(static entry => entry.State == EntityState.Added).ToList())
        {
            if (entry.Entity is Ticket { Text: Urgent } ticket) ticket.Place.Building = Estate.Buildings[1];
            if (entry.Entity is Audit { Text: Urgent }) db.Add(new Ticket { Place = { Building = Estate.Buildings[0] } });
        }

        return result;
    }

    public override ValueTask<InterceptionResult<int>> SavingChangesAsync(
        DbContextEventData eventData, InterceptionResult<int> result, CancellationToken cancellationToken = default) =>
        new(SavingChanges(eventData, result));
}

internal sealed class Landlord
{
    public int Id { get; set; }

    public bool IsDeleted { get; set; }
}

internal sealed class Flat
{
    public int Id { get; set; }

    public string Building { get; set; } = "";

    public string Name { get; set; } = "";

    public bool IsDeleted { get; set; }

    public Landlord Landlord { get; set; } = null!;
}

internal sealed class Meter
{
    public int Id { get; set; }

    public string Label { get; set; } = "";

    public int FlatId { get; set; }

    public Flat Flat { get; set; } = null!;

    public MeterKind Kind { get; set; } = null!;

    public Plate Plate { get; set; } = new();

    public List<Reading> Readings { get; } = [];

    public List<Tag> Tags { get; } = [];
}

internal sealed class MeterKind
{
    public int Id { get; set; }

    public string Name { get; set; } = "";
}

internal sealed class Plate
{
    public string Serial { get; set; } = "";
}

internal sealed class Tag
{
    public int Id { get; set; }
}

internal sealed class Reading
{
    public int Id { get; set; }

    public int MeterId { get; set; }

    public int Value { get; set; }
}

internal sealed class Ticket
{
    public int Id { get; set; }

    public string Text { get; set; } = "";

    public Place Place { get; set; } = new();
}

internal sealed class Place
{
    public string? Building { get; set; }
}

internal sealed class Audit
{
    public int Id { get; set; }

    public string Text { get; set; } = "";
}
