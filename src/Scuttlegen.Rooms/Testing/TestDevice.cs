using System.Security.Claims;
using Microsoft.AspNetCore.Http;

namespace Scuttlegen.Rooms;

/// <summary>
/// A user's device in an integration test: a real <see cref="RoomSet{TStore}"/> with a key and a SQLite file. It reaches the
/// <c>TestServer</c> of a <c>WebApplicationFactory</c> in memory, and can go offline.
/// </summary>
/// <typeparam name="TStore">The store of a room.</typeparam>
public sealed class TestDevice<TStore> : IAsyncDisposable
    where TStore : class, IGossipStore
{
    private readonly Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> _open;
    private readonly TestServerHandler _handler;
    private readonly string _path;
    private DirectoryInfo? _temporary;
    private RoomSet<TStore>? _rooms;

    /// <summary>Creates a device that is online.</summary>
    /// <param name="server">Pass <c>factory.Server.CreateHandler</c>. It is called for each request.</param>
    /// <param name="path">Where the server has <c>MapRooms</c>, such as <c>/sites</c>.</param>
    /// <param name="open">The store's generated method <c>OpenAsync</c>.</param>
    /// <param name="userId">
    /// Each request has a user with this id and name, without a cookie or token. Policies that name a scheme ignore that user. For these,
    /// pass <see langword="null"/>, and sign in through <see cref="Http"/>.
    /// </param>
    /// <param name="claims">Further claims of that user.</param>
    public TestDevice(
        Func<Action<HttpContext>, HttpMessageHandler> server,
        string path,
        Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> open,
        string? userId,
        params IEnumerable<Claim> claims)
    {
        ArgumentNullException.ThrowIfNull(server);
        ArgumentNullException.ThrowIfNull(path);
        ArgumentNullException.ThrowIfNull(open);
        ArgumentNullException.ThrowIfNull(claims);
        _open = open;
        _path = path;
        _handler = new TestServerHandler(
            server, userId is null ? null : [.. claims, new(ClaimTypes.NameIdentifier, userId), new(ClaimTypes.Name, userId)]);
        Http = new HttpClient(_handler, disposeHandler: false) { BaseAddress = new Uri("https://localhost") };
    }

    /// <summary>The device's rooms. The set is created when this is first read, and again after <see cref="RestartAsync"/>.</summary>
    public RoomSet<TStore> Rooms => _rooms ??= new RoomSet<TStore>(
        _open,
        new Uri(Http.BaseAddress!, _path).AbsoluteUri,
        (room, options) => Configure(options.UseEd25519(Path.Combine(Folder, "key")).UseSqlite(Path.Combine(Folder, "rooms.db"), room)),
        configureConnection: options => options with { HttpClient = Http, ReconnectDelayMax = options.ReconnectDelayMin });

    /// <summary>Sends requests as this device. The rooms use its cookies and default headers too. It follows no redirects.</summary>
    public HttpClient Http { get; }

    /// <summary>Setting this to <see langword="false"/> cuts the connection, and lets all further requests fail.</summary>
    public bool IsOnline { get => _handler.IsOnline; set => _handler.IsOnline = value; }

    /// <summary>
    /// The folder with the key and the rooms. By default it is a temporary one, which is deleted with the device. To test an upgrade, give
    /// the folder of one device to another.
    /// </summary>
    public string Folder { get => field ??= (_temporary = Directory.CreateTempSubdirectory("scuttlegen-device-")).FullName; init; }

    /// <summary>Changes the options of each room, such as its clock.</summary>
    public Func<StoreOptions, StoreOptions> Configure { get; init; } = static options => options;

    /// <summary>Opens a room until the device restarts.</summary>
    /// <inheritdoc cref="RoomSet{TStore}.OpenAsync(string, CancellationToken)" path="/param|/exception"/>
    public async Task<TStore> OpenAsync(string room, CancellationToken cancellationToken = default) =>
        (await Rooms.OpenAsync(room, cancellationToken).ConfigureAwait(false)).Store;

    /// <summary>Closes <see cref="Rooms"/>, as the end of the application would. Key, logs and cookies stay.</summary>
    public async Task RestartAsync()
    {
        if (_rooms is not null) await _rooms.DisposeAsync().ConfigureAwait(false);
        _rooms = null;
    }

    /// <summary>Closes the rooms, and deletes the temporary folder.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_rooms is not null) await _rooms.DisposeAsync().ConfigureAwait(false);
        Http.Dispose();
        _handler.Dispose();
        Interlocked.Exchange(ref _temporary, null)?.Delete(recursive: true);
    }
}
