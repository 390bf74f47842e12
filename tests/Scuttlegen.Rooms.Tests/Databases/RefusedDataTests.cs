using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Npgsql;
using Scuttlegen.Rooms.Tests.Duties;
using Scuttlegen.Sync;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Databases;

[Reason]
public sealed partial record Unfit(string Order, string? Constraint);

public sealed class RefusedDataTests(PostgreSqlServer postgres, MariaDbServer maria) : ArchiveRig(postgres, maria)
{
    [Theory]
    [InlineData(Engine.Sqlite)]
    [InlineData(Engine.Postgres)]
    [InlineData(Engine.MariaDb)]
    public async Task Refused_data_rejects_its_whole_update_with_a_reason_and_later_work_goes_on(Engine engine)
    {
        await CreateAsync(engine);
        await StartAsync(static rooms => Book(rooms).RejectRefusedData(Explain));
        var ann = await OpenAsync("ann");
        Assert.Null(await DecideAsync(ann, new Placed("a")));

        // SQLite ignores the length of a column.
        List<Placed> refused = [new("a"), new("orphan"), new("large", 101), new("null")];
        if (engine is not Engine.Sqlite) refused.Add(new("far too long"));
        foreach (var order in refused)
            Assert.Equal(order.Order, (await DecideAsync(ann, new Placed("b"), order, new Placed("c")))!.As<Unfit>()!.Order);

        Assert.Null(await DecideAsync(ann, new Placed("d")));
        Assert.Equal(["a", "d"], await CodesAsync());
        Assert.Equal(["a", "d"], await LinesAsync());
        Assert.Empty(await Host.ListStuckAsync(Soon));
    }

    [Fact]
    public async Task Refused_data_is_rejected_by_default_and_stays_pending_without_the_option()
    {
        await CreateAsync(Engine.Sqlite);
        await StartAsync(static rooms => Book(rooms).Configure(static o => o with { RejectRefusedData = false }));
        var verdict = DecideAsync(await OpenAsync("ann"), new Placed("large", 101));
        await WhenStuckAsync("DbUpdateException");

        await StartAsync(static rooms => Book(rooms));

        Assert.Contains("refuses its data", (await verdict)!.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Engine.Sqlite)]
    [InlineData(Engine.Postgres)]
    public async Task A_deferred_constraint_rejects_too(Engine engine)
    {
        await CreateAsync(engine);
        await ExecuteAsync("""CREATE TABLE stub (voucher int CONSTRAINT late REFERENCES "Vouchers" DEFERRABLE INITIALLY DEFERRED)""");
        await StartAsync(static rooms => rooms.RejectRefusedData(Explain).Decide(async (Proposal<Placed, Account> order, Archive db) =>
        {
            await db.Database.ExecuteSqlAsync($"INSERT INTO stub VALUES ({order.Action.Count})");
            db.Add(new Voucher { Id = 1, Code = order.Action.Order });
            return order.Accept();
        }));

        var cause = await Host.DispatchAsync(Room, new Placed("a", 7), Soon);

        Assert.Equal(new Unfit("a", engine is Engine.Postgres ? "late" : null), cause!.As<Unfit>());
        Assert.Null(await Host.DispatchAsync(Room, new Placed("b", 1), Soon));
        Assert.Equal(["b"], await CodesAsync());
    }

    [Theory]
    [InlineData("""ALTER TABLE "RoomDecision" ADD CHECK (NOT "IsAccepted")""", "23514")]
    [InlineData("""ALTER TABLE "MirrorNote" ADD CHECK ("Host" = '')""", "23514")]
    [InlineData("""ALTER TABLE "Vouchers" DROP COLUMN amount""", "42703")]
    [InlineData("""ALTER TABLE "Vouchers" ADD CHECK (1 / (amount - 1) = 0)""", "22012")]
    public async Task Own_tables_and_faults_of_the_schema_reject_nothing(string damage, string state)
    {
        await CreateAsync(Engine.Postgres);
        await ExecuteAsync(damage);
        await StartAsync(static rooms => rooms.RejectRefusedData(Explain).Decide(async (Proposal<Placed, Account> order, Archive db) =>
        {
            await RoomTables.InsertAsync(db, new MirrorNote(Guid.NewGuid(), "account", Room), order.CancellationToken);
            return await BookAsync(order, db);
        }));
        var ann = await OpenAsync("ann");

        ann.Dispatch(new Placed("a"));

        await WhenStuckAsync(state);
        Assert.Empty(ann.Sync.Status.Rejected);
    }

    [Fact]
    public async Task A_clash_that_a_new_run_avoids_is_accepted()
    {
        await CreateAsync(Engine.Sqlite);
        var codes = new Queue<string>(["a", "a", "b"]);
        await StartAsync(rooms => rooms.RejectRefusedData(Explain).Decide((Proposal<Placed, Account> order, Archive db) =>
        {
            db.Add(new Voucher { Code = codes.Dequeue() });
            return Task.FromResult(order.Accept());
        }));

        Assert.Null(await Host.DispatchAsync(Room, new Placed("first"), Soon));
        Assert.Null(await Host.DispatchAsync(Room, new Placed("second"), Soon));

        Assert.Equal(["a", "b"], await CodesAsync());
    }

    [Fact]
    public async Task An_update_stays_pending_if_choosing_the_reason_fails()
    {
        await CreateAsync(Engine.Sqlite);
        await StartAsync(static rooms => Book(rooms).RejectRefusedData(static (_, _) => throw new FormatException()));

        (await OpenAsync("ann")).Dispatch(new Placed("large", 101));

        await WhenStuckAsync(nameof(FormatException));
    }

    private static RoomsBuilder<Account> Book(RoomsBuilder<Account> rooms) => rooms.Decide<Account, Placed, Archive>(BookAsync);

    private static Unfit Explain(Update update, DbException refusal) =>
        new(((Placed)update.Action!).Order, (refusal as PostgresException)?.ConstraintName);
}
