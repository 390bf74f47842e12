using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Storage;
using Scuttlegen.Rooms.Tests.Duties;
using Scuttlegen.Tables;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Databases;

public sealed class UnstorableValueTests(PostgreSqlServer postgres, MariaDbServer maria) : ArchiveRig(postgres, maria)
{
    private static readonly DateTimeOffset Noon = new(2030, 1, 1, 12, 0, 0, TimeSpan.FromHours(2));

    [Theory]
    [InlineData(Engine.Sqlite, double.NaN)]
    [InlineData(Engine.MariaDb, double.NaN)]
    [InlineData(Engine.MariaDb, double.NegativeInfinity)]
    public async Task A_number_is_refused_only_if_the_action_has_it(Engine engine, double number)
    {
        await CreateAsync(engine, static options => options.AddInterceptors(TransactionGuard.Instance));
        Func<Archive, Task<int>> write = db => db.Database.ExecuteSqlAsync($"UPDATE Vouchers SET amount = {number}");

        Assert.True(await IsRefusedAsync(new { Weights = new List<float?> { 1, (float)number } }, write));
        Assert.False(await IsRefusedAsync(1.0, write));
        Assert.False(await IsRefusedAsync(number, static _ => throw new InvalidOperationException("'NaN'")));
    }

    [Fact]
    public async Task PostgreSQL_refuses_only_times_and_texts_of_the_action()
    {
        await CreateAsync(Engine.Postgres, static options => options.AddInterceptors(TransactionGuard.Instance));
        await ExecuteAsync("CREATE TABLE memo (title text UNIQUE, body text)");
        var (text, own) = (Letters(4000), Letters(20_000));

        Assert.True(await IsRefusedAsync(Noon, Run($"SELECT {Noon}")));
        Assert.False(await IsRefusedAsync(Noon, Run($"SELECT {Noon.ToUniversalTime()}, {Noon.AddDays(1)}")));
        Assert.True(await IsRefusedAsync(Noon.DateTime, Run($"SELECT {Noon.DateTime}")));
        Assert.False(await IsRefusedAsync(Noon.UtcDateTime, Run($"SELECT {Noon.DateTime}")));
        Assert.True(await IsRefusedAsync(Patch<Article>.Empty.With("Name", own), Run($"INSERT INTO memo VALUES ({own})")));
        Assert.True(await IsRefusedAsync($" {text} ", Run($"INSERT INTO memo VALUES ({"Re: " + text.ToUpperInvariant()})")));
        Assert.True(await IsRefusedAsync($"A {text}\r\nb", Run($"INSERT INTO memo VALUES ({$"a-{text}-b"})")));
        Assert.False(await IsRefusedAsync("a", Run($"INSERT INTO memo VALUES ({own})")));
        Assert.False(await IsRefusedAsync(text, Run($"INSERT INTO memo VALUES ({own}, {text})")));
        Assert.False(await IsRefusedAsync(text, Run($"SELECT repeat({text}, 1000000)")));

        static Func<Archive, Task<int>> Run(FormattableString sql) => db => db.Database.ExecuteSqlAsync(sql);
    }

    [Fact]
    public async Task Invalid_JSON_is_refused_only_if_the_action_has_it()
    {
        await CreateAsync(Engine.Postgres, static options => options.AddInterceptors(TransactionGuard.Instance));

        Assert.True(await IsRefusedAsync("{ oops", Send("SELECT {0}", "{ oops")));
        Assert.False(await IsRefusedAsync("oops", Send("SELECT {0}", "{ oops")));
        Assert.False(await IsRefusedAsync("{}", Send("SELECT {0}, 'oops'::jsonb", "{}")));

        static Func<Archive, Task<int>> Send(string sql, string json) => db =>
        {
            using var command = db.Database.GetDbConnection().CreateCommand();
            var column = db.GetService<IRelationalTypeMappingSource>().FindMapping(typeof(string), "jsonb")!;
            return db.Database.ExecuteSqlRawAsync(sql, column.CreateParameter(command, "json", json));
        };
    }

    [Fact]
    public async Task Such_updates_are_rejected_and_later_work_goes_on()
    {
        await CreateAsync(Engine.Postgres);
        await ExecuteAsync("""CREATE INDEX ON "Binders" ("Room")""");
        await StartAsync(static rooms => rooms.Decide(async (Proposal<Quoted, Account> quote, Archive db) =>
        {
            await db.Database.ExecuteSqlAsync($"SELECT {quote.Action.Ends}");
            db.AddRange(new Binder(), new Binder { Room = quote.Action.Name });
            return quote.Accept();
        }));
        var ann = await OpenAsync("ann");

        foreach (var bad in (Quoted[])[new("a", Noon), new(Letters(4000), Noon.ToUniversalTime())])
            Assert.Contains("refuses its data", (await DecideAsync(ann, bad))!.Detail, StringComparison.Ordinal);
        Assert.Null(await DecideAsync(ann, new Quoted("a", Noon.ToUniversalTime())));
    }

    private static string Letters(int count) => new Random(count).GetString("abcdefghijklmnopqrstuvwxyz", count);

    private Task<bool> IsRefusedAsync(object action, Func<Archive, Task<int>> write) => InArchiveAsync(async db =>
    {
        var sent = new SentValues();
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => TransactionGuard.Instance.RunAsync(db, sent, () =>
        {
            SentValues.NoteAction(action);
            return write(db);
        }));
        return sent.FindRefusal(failure) is not null;
    });
}
