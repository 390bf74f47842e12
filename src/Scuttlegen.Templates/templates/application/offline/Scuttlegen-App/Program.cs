using System.Security.Claims;
using Microsoft.AspNetCore.DataProtection;
using Scuttlegen;
using Scuttlegen.Rooms;
using Shopping;

var builder = WebApplication.CreateBuilder(args);
var data = Directory.CreateDirectory(builder.Configuration["data"] ?? "data");
builder.Services.AddDevelopmentSignIn();
builder.Services.AddDataProtection().PersistKeysToFileSystem(data.CreateSubdirectory("cookie-keys"))
    .SetApplicationName("Shopping");                                 // or cookies would depend on the app's folder
builder.Services.AddSingleton<Mailer>();
builder.Services.AddRooms<ShoppingStore, ShoppingList>(ShoppingStore.OpenAsync, o => o.UseEd25519($"{data.FullName}/server.key"))
    .UseSqliteFolder($"{data.FullName}/lists")
    .Configure(o => o with { Checkpoints = true })                   // devices start from a recent snapshot

    // Here everybody who is signed in may write in every room. Return null to keep a user out.
    .Authorize((user, room, services) => Task.FromResult<RoomAccess?>(new(AccessRole.Writer, user.Identity?.Name ?? "")))

    // An effect runs for each accepted action. After a crash it may run again, with the same key.
    .OnConfirmed<ItemBought>("bought-mail", bought =>
        bought.Services.GetRequiredService<Mailer>().SendAsync($"Somebody has bought {bought.Action.Name}.", bought.Key));
builder.Services.AddHealthChecks().AddRoomsCheck<ShoppingList>();

var app = builder.Build();
app.MapDevelopmentSignIn();
app.MapGet("/sign-in", (HttpRequest request) => Results.Challenge(new() { IsPersistent = true, RedirectUri = $"{request.PathBase}/" }));
app.MapPost("/sign-out", (ClaimsPrincipal user) => user.Identity?.IsAuthenticated == true ? Results.SignOut() : Results.Ok());
app.MapGet("/me", (ClaimsPrincipal user) => user.FindFirstValue(ClaimTypes.NameIdentifier) ?? "");
app.MapRooms<ShoppingList>("/lists");                                // only for users who are signed in
app.MapHealthChecks("/health");
app.MapStaticAssets();                                               // the browser app
app.MapFallbackToFile("/", "index.html");

await app.Services.GetRequiredService<RoomHost<ShoppingList>>().CreateAsync("home");
await app.RunAsync();
