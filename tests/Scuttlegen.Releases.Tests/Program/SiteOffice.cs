using Microsoft.EntityFrameworkCore;
using Scuttlegen.Rooms;

namespace ReleaseProgram;

internal sealed record FindingRow(string Room, int Number, string Text);

/// <summary>The application's own database. Nothing migrates it, so later versions must work with its table of projection marks.</summary>
internal sealed class SiteOffice(string folder) : DbContext
{
    public DbSet<FindingRow> Findings => Set<FindingRow>();

    protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder) =>
        optionsBuilder.UseSqlite($"Data Source={Path.Combine(folder, "office.db")};Pooling=false");

    protected override void OnModelCreating(ModelBuilder modelBuilder) =>
        modelBuilder.AddProjectionMarks().Entity<FindingRow>().HasKey(static row => new { row.Room, row.Number });
}
