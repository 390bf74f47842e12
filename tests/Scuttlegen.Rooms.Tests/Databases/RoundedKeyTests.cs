using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms.Tests.Postgres;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Databases;

public sealed class RoundedKeyTests(PostgreSqlServer postgres, MariaDbServer maria)
{
    private static readonly DateTime Time = new DateTime(2026, 1, 1, 12, 0, 0, DateTimeKind.Utc).AddTicks(1_236_567);

    private static CancellationToken Soon => Company.Soon;

    [Theory]
    [InlineData(Engine.Postgres)]
    [InlineData(Engine.MariaDb)]
    public async Task A_row_with_a_rounded_key_is_updated_and_keeps_the_rows_that_refer_to_it(Engine engine)
    {
        var address = engine is Engine.Postgres ? await postgres.CreateDatabaseAsync() : await maria.NewDatabaseAsync();
        await using var services = new ServiceCollection().AddDbContext<Station>(options => _ = engine is Engine.Postgres
            ? options.UseNpgsql(address)
            : options.UseMySql(address, new MariaDbServerVersion("10.11"))).BuildServiceProvider();
        var tables = new ProjectedTables<int>(typeof(Station), hasRooms: true);
        tables.Add(static (Station db) => db.Set<Sample>(), new RowSource<int>(static (room, value) => [NewSample(room, value)]));
        await using var scope = services.CreateAsyncScope();
        var station = scope.ServiceProvider.GetRequiredService<Station>();
        await station.Database.EnsureCreatedAsync(Soon);
        await WriteAsync(tables.CreateProjection("mill"), 1);
        station.Add(new Remark { Sample = await station.Set<Sample>().SingleAsync(Soon) });
        await station.SaveChangesAsync(Soon);

        var reopened = tables.CreateProjection("mill");
        await WriteAsync(reopened, 2);
        await WriteAsync(reopened, 3);

        Assert.Equal([3], await station.Set<Remark>().Select(static remark => remark.Sample.Value).ToListAsync(Soon));

        async Task WriteAsync(IRoomProjection<int> projection, int value)
        {
            await using var own = services.CreateAsyncScope();
            await projection.WriteAsync(value, new(Updates: value), own.ServiceProvider, Soon);
        }
    }

    [Fact]
    public async Task Keys_are_rounded_as_PostgreSQL_has_rounded_those_of_earlier_releases()
    {
        await using var db = new Station(new DbContextOptionsBuilder<Station>().UseNpgsql(await postgres.CreateDatabaseAsync()).Options);
        await db.Database.EnsureCreatedAsync(Soon);
        db.Add(NewSample("mill", 1));
        await db.SaveChangesAsync(Soon);
        var types = RowType.ListFor(db.Set<Sample>().EntityType, [], [], db.Database.ProviderName!);

        var stored = Row.Of(types, await db.Set<Sample>().AsNoTracking().SingleAsync(Soon));

        Assert.Equal(stored, Row.Of(types, NewSample("mill", 1)).WithStoredKeys(), Row.ByKey);
    }

    private static Sample NewSample(string room, int value) => new(room, Time, Time, Time.TimeOfDay, 1.005m, Time, value);

    private sealed record Sample(string Room, DateTime Coarse, DateTime Fine, TimeSpan Span, decimal Depth, DateTime Converted, int Value);

    private sealed class Remark
    {
        public int Id { get; set; }

        public required Sample Sample { get; set; }
    }

    private sealed class Station(DbContextOptions<Station> options) : DbContext(options)
    {
        protected override void OnModelCreating(ModelBuilder modelBuilder)
        {
            var sample = modelBuilder.AddProjectionMarks().Entity<Sample>();
            sample.HasKey(static row => new { row.Room, row.Coarse, row.Fine, row.Span, row.Depth, row.Converted });
            sample.Property(static row => row.Coarse).HasPrecision(3);
            sample.Property(static row => row.Span).HasPrecision(2);
            sample.Property(static row => row.Depth).HasPrecision(6, 2);
            sample.Property(static row => row.Converted).HasConversion(
                static time => time.Ticks / TimeSpan.TicksPerSecond, static seconds => new DateTime(seconds * TimeSpan.TicksPerSecond));
            modelBuilder.Entity<Remark>().HasOne(static row => row.Sample).WithMany().IsRequired();
        }
    }
}
