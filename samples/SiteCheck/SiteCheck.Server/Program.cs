using Microsoft.EntityFrameworkCore;
using Scuttlegen;
using Scuttlegen.AspNetCore;
using Scuttlegen.Rooms;
using SiteCheck;
using SiteCheck.Server;

var builder = WebApplication.CreateBuilder(args);
var folder = Directory.CreateDirectory(builder.Configuration["folder"] ?? "data").FullName;
builder.Services.AddDemoSignIn(folder);
builder.Services.AddDbContext<Office>(o => o.UseSqlite($"Data Source={folder}/office.db"));
builder.Services.AddRooms<SiteStore, Site>(SiteStore.OpenAsync, o => o.UseEd25519($"{folder}/server.key"))
    .UseSqliteFolder($"{folder}/sites")
    .UseAttachmentFolder($"{folder}/photos")
    .Configure(o => o with { Checkpoints = true, KeepHistory = TimeSpan.FromDays(90) })
    .Authorize((user, site, _) => Task.FromResult(user.AccessTo(site)))
    .ListRooms(async (user, services) => await services.GetRequiredService<Office>().SitesOf(user).ToListAsync())
    .OnConfirmed<FindingAssigned>("assignment-mail", Effects.MailAsync)
    .OnConfirmed<InspectionClosed>("report-number", Effects.NumberAsync)
    .Project((Office office) => office.Sites, (room, _) => [new SiteRow(room)])
    .ProjectRows((Office office) => office.Findings, site => site.Findings, FindingRow.Of);
builder.Services.AddHealthChecks().AddRoomsCheck<Site>();

var app = builder.Build();
app.MapStaticAssets();
app.MapFallbackToFile("/", "index.html");
app.MapDemoSignIn();
app.MapRooms<Site>("/sites").RequireAuthorization();
app.MapOffice();
app.MapHealthChecks("/health");
app.MapInspector();

await using (var scope = app.Services.CreateAsyncScope())
    await scope.ServiceProvider.GetRequiredService<Office>().Database.EnsureCreatedAsync();
await app.StartAsync();
foreach (var site in new[] { "harbour", "mill" }) await app.Services.GetRequiredService<RoomHost<Site>>().CreateAsync(site);
await app.WaitForShutdownAsync();
