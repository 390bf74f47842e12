using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms.Tests.Duties;

namespace Scuttlegen.Rooms.Tests.Mirrors;

/// <summary>Has a mirrored table with generated keys, and two with composite keys. No host runs, so its notes stay.</summary>
internal sealed class Pantry(DbContextOptions<Pantry> options) : DbContext(options)
{
    /// <summary>Creates the database, and services whose contexts write notes.</summary>
    public static async Task<ServiceProvider> StartAsync(Action<DbContextOptionsBuilder> connect)
    {
        var collection = new ServiceCollection().AddLogging();
        collection.AddRooms<AccountStore, Account>(AccountStore.OpenAsync, static options => options)
            .Mirror(
                static account => account.Articles,
                static (Pantry db, string _) => db.Set<Jar>().Select(static jar => new Article(jar.Id, "", 0, jar.Grams)))
            .Mirror(
                static account => account.Invoices,
                static (Pantry db, string _) => db.Set<Shelf>().Select(static shelf => new Invoice(shelf.Id, "", shelf.Boxes.Count)),
                static (Shelf shelf) => shelf.Tenant.Name);
        var services = collection.AddDbContext<Pantry>(connect).BuildServiceProvider();
        await using var scope = services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<Pantry>();
        await db.Database.EnsureCreatedAsync(Company.Soon);
        var notes = services.GetRequiredService<MirrorNotes>();
        foreach (var source in notes.Sources) await source.LearnAsync(db, "mill");
        notes.SignalsOf(db).NoteReadable(default);
        return services;
    }

    /// <summary>The rooms of all notes.</summary>
    public List<string> ListNotes() => [.. Set<MirrorNote>().Select(static note => note.Room ?? "all").AsEnumerable().Order()];

    protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder) =>
        optionsBuilder.ConfigureWarnings(static warnings => warnings.Throw(CoreEventId.RowLimitingOperationWithoutOrderByWarning));

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.AddRoomTables().Entity<Jar>().ToTable("jars").Property(static jar => jar.Grams).HasColumnName("grams");
        var shelves = modelBuilder.Entity<Shelf>();
        shelves.Property(static shelf => shelf.Tenant).HasConversion(static tenant => tenant.Name, static name => new CountedKey(name));
        shelves.HasKey(static shelf => new { shelf.Tenant, shelf.Id });
        shelves.HasMany(static shelf => shelf.Boxes).WithOne().HasForeignKey(static box => new { box.Tenant, box.ShelfId });
        modelBuilder.Entity<Box>().HasKey(static box => new { box.Tenant, box.ShelfId, box.Id });
    }
}

/// <summary>Counts how often such keys are compared or created.</summary>
internal readonly record struct CountedKey : IComparable<CountedKey>
{
    private static long _uses;

    public CountedKey(string name)
    {
        Name = name;
        Interlocked.Increment(ref _uses);
    }

    public string Name { get; }

    public static long TakeUses() => Interlocked.Exchange(ref _uses, 0);

    public bool Equals(CountedKey other)
    {
        Interlocked.Increment(ref _uses);
        return Name == other.Name;
    }

    public override int GetHashCode() => Name?.GetHashCode(StringComparison.Ordinal) ?? 0;

    public int CompareTo(CountedKey other) => string.CompareOrdinal(Name, other.Name);
}

internal sealed class Jar
{
    public int Id { get; set; }

    public int Grams { get; set; }
}

internal sealed class Shelf
{
    public CountedKey Tenant { get; set; }

    public int Id { get; set; }

    public int Width { get; set; }

    public List<Box> Boxes { get; } = [];
}

internal sealed class Box
{
    public CountedKey Tenant { get; set; }

    public int ShelfId { get; set; }

    public int Id { get; set; }

    public int Width { get; set; }
}
