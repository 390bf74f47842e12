using Board;
using Board.Terminal;
using Scuttlegen;
using Scuttlegen.Sync;

// dotnet run --project samples/Board/Board.Terminal -- [address of the server] [name] [folder]
var server = new Uri(args.ElementAtOrDefault(0) ?? "http://localhost:5200");
var name = args.ElementAtOrDefault(1) ?? Environment.UserName;
var folder = Directory.CreateDirectory(args.ElementAtOrDefault(2)
    ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData), "scuttlegen-board")).FullName;

using var http = new HttpClient();
Genesis invitation;
try
{
    invitation = Genesis.Parse(await http.GetStringAsync(new Uri(server, "invitation")));
}
catch (HttpRequestException)
{
    Console.Error.WriteLine($"No board answers at {server} Start it first: dotnet run --project samples/Board/Board.Server");
    return 1;
}

await using var store = await BoardStore.OpenAsync(o => o
    .UseEd25519(Path.Combine(folder, "board.key"))
    .UseSqlite(Path.Combine(folder, $"{invitation.Owner}.db"))
    .UseWebSocket(new Uri(server, "gossip").AbsoluteUri) with { Genesis = invitation });
if (store.State.NameOf(store.Source.Peer) != name && store.TryDispatch(new Introduced(name)) is { } refusal)
    Console.WriteLine($"Your name is not on the board. {refusal}");
using var presence = store.Join(new Whereabouts());

// Numbers in commands are those that were printed last.
var shown = store.State;
using var changes = store.Subscribe(state => Console.WriteLine(Printer.Print(shown = state)));
Console.WriteLine(Commands.Help);
while (Console.ReadLine() is { } line && line != "quit") Console.WriteLine(Commands.Obey(store, shown, line));
return 0;
