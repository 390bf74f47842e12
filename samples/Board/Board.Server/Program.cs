using Board;
using Board.Client;
using Board.Server;
using Scuttlegen;
using Scuttlegen.AspNetCore;
using Scuttlegen.Ed25519;
using Scuttlegen.Rooms;

var builder = WebApplication.CreateBuilder(args);
builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);

// The key of the server makes this board what it is: another key is another board.
var folder = Directory.CreateDirectory(Path.Combine(builder.Environment.ContentRootPath, builder.Configuration["Data"] ?? "data")).FullName;
var key = new FileKeyStore(Path.Combine(folder, "board.key")).LoadOrCreate();
var invitation = Genesis.Create(key.Peer, "Summer fair", nonce: new byte[Genesis.NonceSize]);
var board = new BoardRoom(invitation);

builder.Services.AddGossip();
builder.Services.AddRooms<BoardStore, BoardState>(board.OpenAsync, o => o.UseEd25519(key))
    .UseSqliteFolder(Path.Combine(folder, "rooms"))
    .UseAttachmentFolder(Path.Combine(folder, "pictures"))
    .LimitAttachments(maxFileBytes: CardPicture.MaxBytes, maxRoomBytes: 1L << 30)
    .Limit(idleTimeout: TimeSpan.MaxValue)
    .Authorize((_, _, _) => Task.FromResult<RoomAccess?>(new(AccessRole.Writer, "Anybody")));
builder.Services.AddRazorComponents().AddInteractiveWebAssemblyComponents();

var app = builder.Build();
await board.StartAsync(app, earlierLog: Path.Combine(folder, "board.db"));
app.UseAntiforgery();
app.MapStaticAssets();
app.MapInspector();    // only in the environment Development
app.MapGet("/invitation", () => invitation.ToString());
app.MapRazorComponents<App>().AddInteractiveWebAssemblyRenderMode().AddAdditionalAssemblies(typeof(BoardPage).Assembly);
await app.RunAsync();
