using System.CommandLine;
using System.Net.Http.Json;
using System.Text.Json;
using Scuttlegen;
using Scuttlegen.Rooms;
using SiteCheck;
using SiteCheck.Terminal;

var user = new Option<string>("--user") { DefaultValueFactory = _ => "inspector" };
var site = new Option<string>("--site") { DefaultValueFactory = _ => "harbour" };
var server = new Option<string>("--server") { DefaultValueFactory = _ => "http://localhost:5400" };
var folder = new Option<string>("--folder") { DefaultValueFactory = _ => "data", Description = "Where to keep the key and the sites" };
user.AcceptOnlyFromAmong("inspector", "subcontractor", "manager");
var command = new RootCommand("One site of SiteCheck, as lines of text.") { user, site, server, folder };
command.SetAction(async line =>
{
    var (name, address) = (line.GetRequiredValue(user), line.GetRequiredValue(server).TrimEnd('/'));
    var home = Directory.CreateDirectory(Path.Combine(line.GetRequiredValue(folder), name)).FullName;
    await using var sites = new RoomSet<SiteStore>(
        SiteStore.OpenAsync, $"{address}/sites",
        (room, o) => o.UseEd25519($"{home}/device.key").UseSqlite($"{home}/sites.sqlite", room, movedFrom: $"{home}/{room}.db"),
        accessToken: cancellation => SignInAsync(new Uri($"{address}/demo/token/{name}"), cancellation));
    try
    {
        Console.WriteLine("Opening the site. The first time, that needs the server.");
        await using var lease = await sites.OpenAsync(line.GetRequiredValue(site));
        await Screen.RunAsync(lease.Store);
        return 0;
    }
    catch (Exception refusal) when (refusal is UnauthorizedAccessException or ArgumentException or IOException)
    {
        await Console.Error.WriteLineAsync(refusal.Message);
        return 1;
    }
});
return await command.Parse(args).InvokeAsync();

// A DEMO: the server gives a token to anybody who asks.
static async Task<string?> SignInAsync(Uri address, CancellationToken cancellation)
{
    using var http = new HttpClient();
    using var answer = await http.PostAsync(address, null, cancellation);
    var token = await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(cancellation);
    return token.GetProperty("accessToken").GetString();
}
