using Chat;
using Scuttlegen;
using Scuttlegen.Rooms;

var builder = WebApplication.CreateBuilder(args);
var folder = Directory.CreateDirectory(builder.Configuration["Folder"] ?? "rooms").FullName;

// The host keeps updates and pictures for people who are offline. It has no room keys, so it holds only ciphertext.
builder.Services.AddRooms<ChatStore, Room>(ChatStore.OpenAsync, o => o.UseEd25519(Path.Combine(folder, "server.key")))
    .UseSqliteFolder(folder)
    .UseAttachmentFolder(Path.Combine(folder, "pictures"))
    .LimitAttachments(maxFileBytes: RoomRules.MaxPictureBytes, maxRoomBytes: 10 * RoomRules.MaxPictureBytes)
    .Authorize((_, room, services) => AdmitAsync(room, services.GetRequiredService<RoomHost<Room>>()));

// A store warns of updates that it cannot read. Here that is the point.
builder.Logging.AddFilter("Scuttlegen.chat", LogLevel.Error).AddFilter("Microsoft.AspNetCore", LogLevel.Warning);

var app = builder.Build();
var rooms = app.Services.GetRequiredService<RoomHost<Room>>();

// Earlier versions kept each room in a file ID.db.
foreach (var log in Directory.GetFiles(folder, "*.db"))
{
    if (Path.GetFileNameWithoutExtension(log) is var room && IsId(room)) await rooms.ImportAsync(room, log);
}

app.MapStaticAssets();
app.MapRooms<Room>("/gossip/{room}");

// Pages and terminals of earlier versions ask here who is there.
app.MapGet("/rooms/{room}/people", (string room) => string.Join('\n', rooms.PeersIn(room).Select(peer => peer.Source.Peer).Distinct()));
app.MapFallbackToFile("index.html");
await app.RunAsync();

// A room begins when its first member connects. Anybody can do that, so there must be a limit.
static async Task<RoomAccess?> AdmitAsync(string room, RoomHost<Room> rooms)
{
    if (!IsId(room)) return null;
    if (!await rooms.ExistsAsync(room) && await rooms.ListAsync().CountAsync() < 1000) await rooms.CreateAsync(room);
    return new RoomAccess(AccessRole.Writer, "Anybody");
}

static bool IsId(string room) => room.Length == 2 * RoomKeyId.Size && room.All(char.IsAsciiHexDigitLower);
