using Scuttlegen;
using Shopping;

// All meet at a NATS server:           dotnet run -- alice nats://127.0.0.1:4222
// Or the first one waits for others:   dotnet run -- alice
// and the others connect to it:        dotnet run -- bob 127.0.0.1:7400
if (args is not [var name, .. var others])
{
    Console.Error.WriteLine("Say who you are, and whom to connect to: dotnet run -- NAME [ADDRESS]");
    return 1;
}

Directory.CreateDirectory("data");
await using var store = await ShoppingStore.OpenAsync(o => Connect(o)
    .UseSqlite($"data/{name}.db")                                    // keeps the log in a file
    .UseEd25519($"data/{name}.key"));                                // signs what you write

Console.WriteLine("Write \"milk\" to add milk, \"+milk\" for one more, \"-milk\" when it is bought, and nothing to leave.");
using var subscription = store.Subscribe(Show);                      // after each change, here or elsewhere
Show(store.State);
while (Console.ReadLine() is { Length: > 0 } line)
{
    if (line[0] == '-') await store.DispatchAsync(new ItemBought(line[1..].Trim()));
    else if (line[0] == '+') await store.DispatchAsync(new ItemIncreased(line[1..].Trim()));
    else await store.DispatchAsync(new ItemAdded(line.Trim()));
}

return 0;

StoreOptions Connect(StoreOptions options) => others switch
{
    [] => options.UseTcp(listen: "127.0.0.1:7400"),
    [var address, ..] when address.StartsWith("nats://", StringComparison.Ordinal) => options.UseNats(address),
    [var address, ..] => options.UseTcp(dial: [address]),
};

static void Show(ShoppingList list) =>
    Console.WriteLine($"To buy: {string.Join(", ", list.Items.Select(item => $"{item.Key} ({item.Value})"))}");
