using Microsoft.EntityFrameworkCore;

namespace Scuttlegen.Rooms.Tests.Tables;

/// <summary>Draws states that satisfy all constraints. Keys and values are few, so rows stay, move, swap and return.</summary>
internal sealed class ShopStates(Random random)
{
    public static ShopDatabase ProjectAll(ShopDatabase database) => database
        .Project<Box>().Project<Sign>().Project<Shelf>().Project<Clerk>().Project<Card>().Project<Cash>().Project<Vehicle>()
        .Project<Trip>().Project<Customer>().Project<Article>().Project<Tag>().Project<Tagging>().Project<Reading>()
        .Project<Purchase>(static rows => rows.Include("Lines.Discounts"))
        .Project<Folder>(static rows => rows.ToList() is var all ? all.Except(all.SelectMany(static row => row.Folders)) : []);

    /// <summary>Each function draws the rows of some tables that belong together.</summary>
    public Func<IEnumerable<ShopRow>>[] Groups => [Shelves, Clerks, Folders, Payments, Vehicles, Purchases, Customers, Articles, Tags];

    private int Value() => random.Next(3);

    private int Pick(int[] ids) => ids[random.Next(ids.Length)];

    private int[] Ids() => Shuffle([1, 2, 3, 4, 5])[random.Next(4)..];

    private int[] Shuffle(int[] ids) => [.. ids.OrderBy(_ => random.Next())];

    private List<T> Some<T>(Func<int, T> create) => [.. Enumerable.Range(0, Value()).Select(create)];

    private IEnumerable<ShopRow> Shelves()
    {
        var shelves = Ids();
        return
        [
            .. shelves.Select(static (id, place) => new Shelf(id, place)),
            .. Ids().Select(id => new Box(id, Pick(shelves))),
            .. Ids().Zip(Shuffle(shelves), static (id, shelf) => new Sign(id, shelf)),
        ];
    }

    private IEnumerable<ShopRow> Clerks()
    {
        var clerks = Ids();
        return clerks.Select((id, badge) => new Clerk(id, Value() == 0 ? null : Pick(clerks), $"badge {badge}"));
    }

    private List<Folder> Folders()
    {
        List<Folder> all = [new(0)];
        foreach (var id in Ids())
        {
            all.Add(new Folder(id));
            all[random.Next(all.Count - 1)].Folders.Add(all[^1]);
        }

        return all[0].Folders;
    }

    private IEnumerable<ShopRow> Payments() => Ids().Select(ShopRow (id) => Value() == 0 ? new Cash(id, Value()) : new Card(id, Value()));

    private IEnumerable<ShopRow> Vehicles()
    {
        var vehicles = Ids();
        return
        [
            .. vehicles.Select(id => Value() == 0 ? new Vehicle(id, Value()) : new Van(id, Value(), Value())),
            .. Ids().Select(id => new Trip(id, Pick(vehicles))),
        ];
    }

    private IEnumerable<ShopRow> Purchases()
    {
        var purchases = Ids();
        var lines = Ids().ToLookup(_ => Pick(purchases), id => new Line(id, Value()) { Discounts = Some(_ => new Discount(Value())) });
        return purchases.Select(id => new Purchase(id) { Lines = [.. lines[id]] });
    }

    private IEnumerable<ShopRow> Customers() => Ids().Select(id => new Customer(id)
    {
        Size = new Size(Value()),
        Sizes = Some(_ => new Size(Value())),
        Home = Value() == 0 ? null : new Address(Value()),
        Visits = Some(_ => new Visit(Value())),
        Phones = Some(kind => new Phone($"kind {kind}", Value())),
    });

    private IEnumerable<ShopRow> Articles() => Ids().Select(id => new Article(id, Value(), (DayOfWeek)Value(), [.. Some(Spell)])
    {
        Sold = Value() == 0 ? null : new DateOnly(2000, 1, 1 + Value()),
        Due = DateTimeOffset.UnixEpoch.ToOffset(TimeSpan.FromHours(Value())),
        Link = new Uri($"https://shop.example/#{Value()}"),
    });

    private IEnumerable<ShopRow> Tags()
    {
        var tags = Ids();
        return [.. tags.Select(id => new Tag(Spell(id))), .. Ids().Select(id => new Tagging(id, Spell(Pick(tags))))];
    }

    private string Spell(int id) => Value() == 0 ? $"TAG{id}" : $"tag{id}";
}
