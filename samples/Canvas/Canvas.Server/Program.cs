using Canvas;
using Scuttlegen;
using Scuttlegen.AspNetCore;
using Scuttlegen.Streams;

var builder = WebApplication.CreateBuilder(args);
builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
var folder = Directory.CreateDirectory(builder.Configuration["data"] ?? "data").FullName;
builder.Services.AddGossip();
builder.Services.AddCanvasStore((services, o) => o
    .UseEd25519(Path.Combine(folder, "canvas.key"))
    .WithoutOwner()
    .UseSqlite(Path.Combine(folder, "canvas.db"))
    .UseTcp(services.GetRequiredService<StreamTransport>()));

var app = builder.Build();
app.MapStaticAssets();
app.MapFallbackToFile("index.html");
app.MapGossip("/gossip").AllowAnonymous();
await app.RunAsync();
