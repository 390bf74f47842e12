using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>The tables that decisions and mirrors have in the application's database.</summary>
internal static class RoomTables
{
    public const int KeyLength = 32;

    // A name, a slash and 16 digits.
    private const int RoomIdLength = 81;

    public static ModelBuilder AddTo(ModelBuilder model) => model
        .Entity<RoomClaim>(static claim =>
        {
            claim.HasKey(static row => row.Room);
            claim.Property(static row => row.Room).HasMaxLength(RoomIdLength);
        })
        .Entity<StoredDecision>(static decision =>
        {
            decision.ToTable("RoomDecision").HasKey(static row => new { row.Room, row.Key });
            decision.HasIndex(static row => new { row.Room, row.Position });
            decision.Property(static row => row.Room).HasMaxLength(RoomIdLength);
            decision.Property(static row => row.Key).HasMaxLength(KeyLength);

            // The application's conventions may limit all texts and bytes. Some providers would put a length of -1 into the type.
            decision.Property(static row => row.Content).HasMaxLength(int.MaxValue);
            decision.Property(static row => row.Mismatch).HasMaxLength(int.MaxValue);
        })
        .Entity<MirrorNote>(static note =>
        {
            note.Property(static row => row.Id).ValueGeneratedNever();
            note.Property(static row => row.Host).HasMaxLength(256);
            note.Property(static row => row.Room).HasMaxLength(64);
        });

    public static bool IsOwn(IEntityType entity) => entity.ClrType.IsAssignableTo(typeof(IOwnEntity));

    /// <summary>The name of an entity's table, as SQL writes it.</summary>
    public static string NameOf(DbContext db, IEntityType entity) =>
        db.GetService<ISqlGenerationHelper>().DelimitIdentifier(entity.GetTableName()!, entity.GetSchema());

    public static IQueryable<TRow> Query<TRow>(DbContext db)
        where TRow : class => db.Set<TRow>().AsNoTracking().IgnoreQueryFilters();

    /// <summary>Bypasses <c>SaveChanges</c>, where the application may audit or validate all that it sees.</summary>
    public static Task InsertAsync(DbContext db, object row, CancellationToken cancellationToken) =>
        InsertAsync(new Caller(db, IsAsync: true, cancellationToken), row);

    /// <inheritdoc cref="InsertAsync(DbContext, object, CancellationToken)"/>
    public static Task InsertAsync(Caller caller, object row) =>
        InsertAsync(caller, row, static (table, columns, values) => $"INSERT INTO {table} ({columns}) VALUES ({values})");

    /// <summary>Inserts a row with a statement that a function composes of the table, the list of columns, and that of values.</summary>
    public static async Task InsertAsync(Caller caller, object row, Func<string, string, string, string> compose)
    {
        var db = caller.Db;
        var names = db.GetService<ISqlGenerationHelper>();
        var entity = db.Model.FindEntityType(row.GetType())!;

        // The application may have given all entities further columns.
        var columns = entity.GetProperties().Where(static each => !each.IsShadowProperty() || each.ValueGenerated == ValueGenerated.Never);
        using var command = db.Database.GetDbConnection().CreateCommand();
        var values = columns.Select((column, index) => column.GetRelationalTypeMapping().CreateParameter(
            command, $"p{index}", column.PropertyInfo?.GetValue(row) ?? column.Sentinel, column.IsNullable)).ToList();
        var sql = compose(
            NameOf(db, entity),
            string.Join(", ", columns.Select(column => names.DelimitIdentifier(column.GetColumnName()))),
            string.Join(", ", columns.Select(static (_, index) => $"{{{index}}}")));
        try
        {
            await caller.RunAsync(() => db.Database.ExecuteSqlRaw(sql, values), token => db.Database.ExecuteSqlRawAsync(sql, values, token))
                .ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            DatabaseErrors.MarkAsOwn(failure);
            throw;
        }
    }

    /// <summary>Checks the context at the start, unless it can be created only for a room.</summary>
    /// <exception cref="InvalidOperationException">The context is not registered, or its model lacks the tables.</exception>
    public static void CheckAtStart(Type context, RoomContexts contexts)
    {
        if (!contexts.DifferByRoom)
            contexts.UseNestedAsync("", userId: null, (db, scope) => Task.FromResult(Check(context, db, scope))).GetAwaiter().GetResult();
    }

    /// <returns>The context.</returns>
    /// <exception cref="InvalidOperationException">Its model lacks the tables, or it is no scoped service.</exception>
    public static DbContext Check(Type context, DbContext db, IServiceProvider scope)
    {
        if (db.Model.FindEntityType(typeof(RoomClaim)) is null)
            throw new InvalidOperationException($"Call model.AddRoomTables() in OnModelCreating of '{context.Name}', and add a migration.");

        // Otherwise a handler would write outside of its transaction.
        return ReferenceEquals(db, scope.GetRequiredService(context))
            ? db
            : throw new InvalidOperationException($"'{context.Name}' must be a scoped service, as AddDbContext makes it by default.");
    }
}
