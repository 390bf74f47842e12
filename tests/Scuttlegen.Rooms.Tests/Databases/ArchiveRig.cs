using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms.Tests.Duties;
using Scuttlegen.Rooms.Tests.Postgres;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Databases;

public enum Engine
{
    Sqlite,
    Postgres,
    MariaDb,
}

/// <summary>A host of accounts beside an <see cref="Archive"/>.</summary>
public abstract class ArchiveRig(PostgreSqlServer postgres, MariaDbServer maria) : AccountRig
{
    private Action<DbContextOptionsBuilder> _connect = static _ => { };

    protected static Task<Verdict> BookAsync(Proposal<Placed, Account> order, Archive db)
    {
        db.Add(new Voucher
        {
            Code = order.Action.Order == "null" ? null! : order.Action.Order,
            Amount = order.Action.Count,
            Replaces = order.Action.Order == "orphan" ? 999 : null,
        });
        return Task.FromResult(order.Accept());
    }

    protected async Task CreateAsync(Engine engine, Action<DbContextOptionsBuilder>? configure = null)
    {
        var address = engine switch
        {
            Engine.Postgres => await postgres.CreateDatabaseAsync(),
            Engine.MariaDb => await maria.NewDatabaseAsync(),
            _ => $"Data Source={PathOf("archive.db")}",
        };
        _connect = options =>
        {
            if (engine is Engine.Postgres) options.UseNpgsql(address);
            else if (engine is Engine.MariaDb) options.UseMySql(address, new MariaDbServerVersion("10.11"));
            else options.UseSqlite(address);
            configure?.Invoke(options);
        };
        await InArchiveAsync(static db => db.Database.EnsureCreatedAsync(Soon));
    }

    protected Task StartAsync(Action<RoomsBuilder<Account>> configure) => DeployAsync(rooms =>
    {
        rooms.Services.AddDbContext<Archive>(_connect);
        configure(rooms);
    });

    protected async Task<T> InArchiveAsync<T>(Func<Archive, Task<T>> work)
    {
        var options = new DbContextOptionsBuilder<Archive>();
        _connect(options);
        await using var db = new Archive(options.Options);
        return await work(db);
    }

    protected Task ExecuteAsync(string sql) => InArchiveAsync(db => db.Database.ExecuteSqlRawAsync(sql, Soon));

    protected Task<List<string>> CodesAsync() =>
        InArchiveAsync(static db => db.Vouchers.OrderBy(static row => row.Id).Select(static row => row.Code).ToListAsync(Soon));
}
