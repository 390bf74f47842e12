using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;
using Scuttlegen;
using Scuttlegen.Rooms;

namespace ServerPeer.Table;

/// <summary>The relational database: the bookings, how far they follow the log, and what had to be corrected.</summary>
internal sealed class TableContext(DbContextOptions<TableContext> options) : DbContext(options)
{
    /// <summary>The name of the table's health check.</summary>
    public const string Check = "table";

    // The database of an earlier version has no mark. Each of its rows came from at least one update. Any id does as the first token.
    private const string AddMark = """
        CREATE TABLE IF NOT EXISTS "ProjectionMark" (
          "Projection" varchar(256) NOT NULL, "Room" varchar(64) NOT NULL, "Updates" bigint NOT NULL, "Token" uuid NOT NULL,
          PRIMARY KEY ("Projection", "Room"));
        INSERT INTO "ProjectionMark" ("Projection", "Room", "Updates", "Token")
          SELECT 'Booking', '', (SELECT count(*) FROM "Bookings"), "Id" FROM "Bookings"
          WHERE NOT EXISTS (SELECT 1 FROM "ProjectionMark") LIMIT 1;
        """;

    public DbSet<Booking> Bookings => Set<Booking>();

    public DbSet<Correction> Corrections => Set<Correction>();

    /// <summary>Creates the database, or upgrades that of an earlier version.</summary>
    public async Task PrepareAsync(CancellationToken cancellationToken)
    {
        if (!await Database.EnsureCreatedAsync(cancellationToken)) await Database.ExecuteSqlRawAsync(AddMark, cancellationToken);
    }

    /// <summary>The projection calls this method. It adds the corrections, so that they commit together with their rows.</summary>
    public override Task<int> SaveChangesAsync(CancellationToken cancellationToken = default)
    {
        foreach (var entry in ChangeTracker.Entries<Booking>().Where(entry => entry.State != EntityState.Added).ToList())
        {
            var (was, became) = ((Booking)entry.OriginalValues.ToObject(), entry.State == EntityState.Deleted ? null : entry.Entity);
            if (became is not null && was.CanBecome(became)) continue;
            Add(new Correction(
                was.Id, JsonSerializer.Serialize(was), became is null ? null : JsonSerializer.Serialize(became), DateTimeOffset.UtcNow));
        }

        return base.SaveChangesAsync(cancellationToken);
    }

    protected override void ConfigureConventions(ModelConfigurationBuilder conventions)
    {
        conventions.Properties<BookingStatus>().HaveConversion<string>();
        conventions.Properties<PeerId>().HaveConversion<PeerIdConverter>();
    }

    protected override void OnModelCreating(ModelBuilder model)
    {
        model.AddProjectionMarks();
        model.Entity<Booking>().Property(booking => booking.Id).ValueGeneratedNever();
        model.Entity<Booking>().HasIndex(booking => new { booking.Room, booking.Day });
    }

    private sealed class PeerIdConverter() : ValueConverter<PeerId, string>(id => id.ToString(), text => PeerId.Parse(text, null));
}
