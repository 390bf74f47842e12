using Microsoft.EntityFrameworkCore;

namespace OrderDesk.Server;

/// <summary>Fills an empty database with a made-up wholesaler of fasteners.</summary>
internal static class DemoData
{
    private static readonly string[] Kinds =
    [
        "Hex bolts", "Carriage bolts", "Eye bolts", "Wedge anchors", "Machine screws", "Threaded rods", "Socket screws", "Wing screws",
        "Flange bolts", "Grub screws", "Hanger bolts", "Sleeve anchors", "U-bolts", "Thumb screws", "Studs", "Hook bolts",
        "Shoulder screws", "Toggle bolts", "Turnbuckles", "Spacers",
    ];

    private static readonly string[] Materials = ["zinc-plated", "stainless", "brass", "galvanised", "black steel"];
    private static readonly int[] Threads = [8, 6, 10, 5, 12, 4, 16, 3];

    public static async Task FillAsync(Office db, int products)
    {
        await db.Database.EnsureCreatedAsync();
        if (await db.Articles.AnyAsync()) return;
        db.Articles.AddRange(Enumerable.Range(0, products).Select(CreateArticle));
        db.Accounts.AddRange(
            CreateAccount("c101", "north", "Harbour Boatyard", "24103", "Kiel"),
            CreateAccount("c102", "north", "Mill Lane Joinery", "28195", "Bremen"),
            CreateAccount("c103", "north", "Dockside Metalworks", "20457", "Hamburg"),
            CreateAccount("c104", "north", "Old Town Hardware", "23552", "Lübeck"),
            CreateAccount("c201", "south", "Alpine Roofing", "87435", "Kempten"),
            CreateAccount("c202", "south", "Lakeside Cycles", "78462", "Konstanz"));
        foreach (var (index, account) in db.Accounts.Local.Index().ToList())
        {
            var article = CreateArticle(index);
            db.Orders.Add(new()
            {
                AccountId = account.Id,
                ShipsOn = DateOnly.FromDateTime(DateTime.Today),
                Lines = [new(Position: 0, article.Id, Quantity: 12, article.Price)],
                Total = 12 * article.Price,
            });
        }

        await db.SaveChangesAsync();
    }

    private static Account CreateAccount(string id, string rep, string name, string postcode, string city) => new()
    {
        Id = id,
        Rep = rep,
        Name = name,
        Contact = "Purchasing",
        Email = $"{id}@example.com",
        Phone = "+49 000 0000",
        Street = "Marktplatz 1",
        Postcode = postcode,
        City = city,
        Country = "DE",
        CreditLimit = 2000,
        InternalNotes = "Pays late.",
    };

    private static Article CreateArticle(int index)
    {
        // Each variant of a kind occurs once, and neighbours in the list differ.
        var kind = index % Kinds.Length;
        var variant = ((index / Kinds.Length) + (kind * 47)) % 1000;
        var price = (490 + (index % 97 * 370 % 2900)) / 100m;
        return new()
        {
            Id = 10_001 + index,
            Name = $"{Kinds[kind]} M{Threads[variant / 5 % 8]} x {20 + (variant / 40 * 5)}, {Materials[variant % 5]}",
            Price = price,
            NextPrice = decimal.Round(price * 1.03m, 2),
            Cost = price * 0.6m,
            Stock = 500,
        };
    }
}
