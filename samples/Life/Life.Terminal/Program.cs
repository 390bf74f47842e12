using Life;
using Life.Terminal;
using Scuttlegen;
using Scuttlegen.Ed25519;
using Spectre.Console;

if (Console.IsInputRedirected || Console.IsOutputRedirected)
{
    Console.Error.WriteLine("Life is played with the keyboard: start it in a terminal.");
    return 1;
}

// The server of the page knows where all players meet.
using var server = new HttpClient { BaseAddress = new Uri(args is [var page] ? page : "http://localhost:5210") };
string nats;
try
{
    nats = await server.GetStringAsync(new Uri("nats", UriKind.Relative));
}
catch (HttpRequestException)
{
    Console.Error.WriteLine($"No game answers at {server.BaseAddress} Start it first: dotnet run --project samples/Life/Life.Server");
    return 1;
}

// What it writes is not kept, so neither is the key: each run is another player.
using var key = Ed25519Key.Create();
await using var store = await LifeStore.OpenAsync(o => o.UseEd25519(key).WithoutOwner().UseMemory().UseNats(nats));
AnsiConsole.AlternateScreen(() => new Game(store).Play());
await store.FlushAsync();
return 0;
