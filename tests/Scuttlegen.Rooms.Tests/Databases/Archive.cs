using System.Collections.ObjectModel;
using System.Diagnostics.CodeAnalysis;
using Microsoft.EntityFrameworkCore;

namespace Scuttlegen.Rooms.Tests.Databases;

/// <summary>A database with constraints of all kinds. Its entities can have proxies.</summary>
public sealed class Archive(DbContextOptions<Archive> options) : DbContext(options)
{
    public DbSet<Voucher> Vouchers => Set<Voucher>();

    public DbSet<Binder> Binders => Set<Binder>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.AddRoomTables().AddProjectionMarks();
        var voucher = modelBuilder.Entity<Voucher>();
        voucher.ToTable(static table => table.HasCheckConstraint("at_most_100", "amount <= 100"));
        voucher.Property(static row => row.Amount).HasColumnName("amount");
        voucher.Property(static row => row.Code).HasMaxLength(8);
        voucher.HasIndex(static row => row.Code).IsUnique();
        voucher.HasOne<Voucher>().WithMany().HasForeignKey(static row => row.Replaces);
        modelBuilder.Entity<Binder>().OwnsOne(static row => row.Label);
        modelBuilder.Entity<Binder>().HasMany(static row => row.Sheets).WithOne().IsRequired();
        modelBuilder.Entity<Sheet>().Property(static row => row.Id).ValueGeneratedNever();
    }
}

public class Voucher
{
    public virtual int Id { get; set; }

    public virtual string Code { get; set; } = "";

    public virtual int Amount { get; set; }

    public virtual int? Replaces { get; set; }
}

public class Binder
{
    public virtual int Id { get; set; }

    public virtual string Room { get; set; } = "";

    public virtual int Size { get; set; }

    public virtual Label? Label { get; set; }

    [SuppressMessage("Usage", "CA2227", Justification = "Proxies override the setter.")]
    public virtual ICollection<Sheet> Sheets { get; set; } = new ObservableCollection<Sheet>();
}

public class Label
{
    public virtual string Text { get; set; } = "";
}

public class Sheet
{
    public virtual int Id { get; set; }
}
