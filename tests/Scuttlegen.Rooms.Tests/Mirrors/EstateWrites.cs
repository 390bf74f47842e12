using Microsoft.EntityFrameworkCore;

namespace Scuttlegen.Rooms.Tests.Mirrors;

/// <summary>Ordinary writes to the estate, with random entities and values.</summary>
internal sealed class EstateWrites(Estate db, Helpdesk helpdesk, Random random)
{
    private string Text => $"t{random.Next(1_000_000)}";

    private string Building => Estate.Buildings[random.Next(Estate.Buildings.Length)];

    /// <summary>Changes of entities. A local one concerns only the rooms that its entity is in, before and after.</summary>
    public (string Name, bool IsLocal, Action Change)[] ListChanges() =>
    [
        ("add a reading", true, () => db.Add(new Reading { MeterId = Any<Meter>().Id, Value = random.Next() })),
        ("correct a reading", true, () => Any<Reading>().Value = random.Next()),
        ("move a reading", true, () => Any<Reading>().MeterId = Any<Meter>().Id),
        ("remove an attached reading", true, () => db.Remove(Stub(new Reading { Id = IdOf<Reading>() }))),
        ("add a meter", true, () => db.Add(new Meter { Flat = Any<Flat>(), Kind = Any<MeterKind>(), Readings = { new Reading() } })),
        ("label a meter", true, () => Any<Meter>().Label = Text),
        ("move a meter", true, () => Any<Meter>().FlatId = Any<Flat>().Id),
        ("change an owned plate", true, () => Any<Meter>().Plate.Serial = Text),
        ("replace an owned plate", true, () => Any<Meter>().Plate = new Plate { Serial = Text }),
        ("tag a meter", true, () => Tag(Any<Meter>(), Any<Tag>())),
        ("remove a meter", true, () => db.Remove(Any<Meter>())),
        ("rename a flat", true, () => Any<Flat>().Name = Text),
        ("move a flat", true, () => Any<Flat>().Building = Building),
        ("hide a flat", true, () => Any<Flat>().IsDeleted ^= true),
        ("remove a flat", false, () => db.Remove(Any<Flat>())),
        ("hide a landlord", false, () => Any<Landlord>().IsDeleted ^= true),
        ("remove a landlord", false, () => db.Remove(Any<Landlord>())),
        ("rename a kind", false, () => Any<MeterKind>().Name = Text),
        ("remove a tag", false, () => db.Remove(Any<Tag>())),
        ("add a ticket", true, () => db.Add(new Ticket { Place = { Building = Building } })),
        ("add a ticket without a building", true, () => db.Add(new Ticket())),
        ("add a ticket that is routed", true, () => db.Add(new Ticket { Text = Dispatcher.Urgent, Place = { Building = Building } })),
        ("move a ticket", true, () => Any<Ticket>().Place.Building = Building),
        ("update an attached ticket", true, () => db.Update(Stub(new Ticket { Id = IdOf<Ticket>(), Place = { Building = Building } }))),
        ("add an audit", true, () => db.Add(new Audit())),
        ("add an audit that opens a ticket", true, () => db.Add(new Audit { Text = Dispatcher.Urgent })),
    ];

    public (string Name, bool IsLocal, Action Change)[] ListStatements() =>
    [
        ("update meters", false, () => UpdateMeters(Text)),
        ("update no meter", true, () => db.Meters.Where(static meter => meter.Id < 0).ExecuteDelete()),
        ("update audits", true, () => db.Set<Audit>().ExecuteUpdate(static set => set.SetProperty(audit => audit.Text, "seen"))),
        ("delete a landlord", false, () => DeleteLandlord(IdOf<Landlord>())),
        ("insert an audit by SQL", true, () => db.Database.ExecuteSql($"""INSERT INTO "Audit" ("Text") VALUES ({Text})""")),
        ("update by SQL", false, () => db.Database.ExecuteSql($"""/* All. */ update "Flats" set "Name" = {Text}""")),
        ("run a script", false, () => db.Database.ExecuteSqlRaw("""DELETE FROM "Audit"; DELETE FROM "Readings" """)),
        ("write in a query", false, () => _ = db.Database.SqlQuery<int>($"""DELETE FROM "Tickets" RETURNING "Id" """).ToList()),
        ("empty a table", false, () => Run(postgres: """TRUNCATE "Tickets" """, sqlite: "DELETE FROM Tickets")),
        ("call a procedure", false, () => Run(postgres: "CALL reset()", sqlite: "WITH none AS (SELECT 1) DELETE FROM Readings")),
    ];

    public void WriteInHelpdesk()
    {
        helpdesk.Tickets.OrderBy(static ticket => ticket.Id).First().Text = Text;
        helpdesk.SaveChanges();
    }

    /// <summary>Adds entities until each table has some.</summary>
    public void Fill()
    {
        while (db.Readings.Count() < 6 || db.Tickets.Count() < 3 || db.Set<Tag>().Count() < 2)
        {
            var flat = new Flat { Building = Building, Landlord = new() };
            db.Add(new Meter { Flat = flat, Kind = new(), Readings = { new() { Value = random.Next() } }, Tags = { new() } });
            db.Add(new Ticket { Place = { Building = Building } });
            db.SaveChanges();
        }
    }

    private void Run(string postgres, string sqlite) => db.Database.ExecuteSqlRaw(db.Database.IsNpgsql() ? postgres : sqlite);

    private void UpdateMeters(string label) => db.Meters.ExecuteUpdate(set => set.SetProperty(meter => meter.Label, label));

    private void DeleteLandlord(int id) => db.Set<Landlord>().Where(landlord => landlord.Id == id).ExecuteDelete();

    private void Tag(Meter meter, Tag tag)
    {
        db.Entry(meter).Collection(static each => each.Tags).Load();
        if (!meter.Tags.Remove(tag)) meter.Tags.Add(tag);
    }

    private T Stub<T>(T entity)
    {
        db.ChangeTracker.Clear();
        return entity;
    }

    private int IdOf<T>()
        where T : class => (int)db.Entry(Any<T>()).Property("Id").CurrentValue!;

    private T Any<T>()
        where T : class
    {
        var all = db.Set<T>().IgnoreQueryFilters().OrderBy(static entity => EF.Property<int>(entity, "Id"));
        return all.Skip(random.Next(all.Count())).First();
    }
}
