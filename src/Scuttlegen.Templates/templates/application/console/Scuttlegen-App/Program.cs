using Scuttlegen;
using Shopping;

// The first peer creates the list, and owns it:   dotnet run -- alice --new
// The others connect to it:                       dotnet run -- bob 127.0.0.1:7400
// Or all meet at a NATS server with JetStream:    dotnet run -- bob nats://127.0.0.1:4222
// Peers in other folders or on other machines need a copy of this file. It is not secret.
const string Invitation = "data/invitation.txt";

var isNew = args.Contains("--new");
if (args.Where(argument => argument != "--new").ToArray() is not [var name, .. var others])
{
    Console.Error.WriteLine("Say who you are, and whom to connect to: dotnet run -- NAME [--new] [ADDRESS]");
    return 1;
}

if (!isNew && !File.Exists(Invitation))
{
    Console.Error.WriteLine($"To join a list, copy {Invitation} from its owner. To create a list, add --new.");
    return 1;
}

await using var store = await ShoppingStore.OpenAsync(o => Connect(o)
    .UseSqlite($"data/{name}.db")                                    // keeps the log in a file
    .UseEd25519($"data/{name}.key")                                  // signs what you write
    .UseInvitation(Invitation, create: isNew));                      // names the owner, who may compact and erase

Console.WriteLine("Write \"milk\" to add milk, \"+milk\" for one more, \"-milk\" when it is bought, and nothing to leave.");
Console.WriteLine("The owner can write \"!\" to erase the bought items from the logs of all peers.");
using var subscription = store.Subscribe(Show);                      // after each change, here or elsewhere
Show(store.State);
while (Console.ReadLine() is { Length: > 0 } line)
{
    if (line == "!") await EraseAsync();
    else if (line[0] == '-') await store.DispatchAsync(new ItemBought(line[1..].Trim()));
    else if (line[0] == '+') await store.DispatchAsync(new ItemIncreased(line[1..].Trim()));
    else if (await store.TryDispatchAsync(new ItemAdded(line.Trim())) is { } refusal) Console.WriteLine(refusal);
}

return 0;

StoreOptions Connect(StoreOptions options) => others switch
{
    [] => options.UseTcp(listen: "127.0.0.1:7400"),
    [var address, ..] when address.StartsWith("nats://", StringComparison.Ordinal) => options.UseNats(address, archive: new()),
    [var address, ..] => options.UseTcp(dial: [address]),
};

// A snapshot of the present state replaces all updates. Each peer deletes them when it gets the snapshot.
async Task EraseAsync()
{
    try
    {
        await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero });
        Console.WriteLine("Erased.");
    }
    catch (CutRefusedException refused)
    {
        Console.Error.WriteLine(refused.Message);
    }
}

static void Show(ShoppingList list)
{
    var items = list.Items.Select(item => $"{item.Key} ({item.Value})");
    Console.WriteLine($"Purchases: {list.Purchases.Value}. To buy: {string.Join(", ", items)}");
}
