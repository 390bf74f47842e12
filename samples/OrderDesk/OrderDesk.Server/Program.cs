using System.Text.Json.Serialization;
using Microsoft.EntityFrameworkCore;
using OrderDesk;
using OrderDesk.Server;
using Scuttlegen.Rooms;

var builder = WebApplication.CreateBuilder(args);
var folder = Directory.CreateDirectory(builder.Configuration["folder"] ?? "data").FullName;
var postgres = builder.Configuration["postgres"];
if (postgres is null) builder.Services.AddSqlite<Office>($"Data Source={folder}/office.db");
else builder.Services.AddNpgsql<Office>(postgres);
builder.Services.AddSingleton(TimeProvider.System).AddHostedService<NightJob>().AddDemoSignIn(folder);
builder.Services.ConfigureHttpJsonOptions(o => o.SerializerOptions.Converters.Add(new JsonStringEnumConverter()));
builder.Services.AddOfflineSales(folder, postgres);

var app = builder.Build();
await using (var scope = app.Services.CreateAsyncScope())
{
    var office = scope.ServiceProvider.GetRequiredService<Office>();
    await DemoData.FillAsync(office, app.Configuration.GetValue("products", 20_000));
    await app.Services.GetRequiredService<RoomHost<Catalogue>>().CreateAsync(Catalogue.Room);
    await foreach (var account in office.Accounts) await app.Services.GetRequiredService<RoomHost<Customer>>().CreateAsync(account.Id);
}

app.MapStaticAssets();
app.MapFallbackToFile("/", "index.html");
app.MapDemoSignIn();
app.MapOffice();
app.MapRooms<Customer>("/rooms").RequireAuthorization();
await app.RunAsync();
