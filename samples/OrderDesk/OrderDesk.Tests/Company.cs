using System.Collections.Immutable;
using System.Security.Claims;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace OrderDesk.Tests;

/// <summary>The real server with the demo data, in memory. Each test has its own.</summary>
internal sealed class Company : IAsyncDisposable
{
    /// <summary>Two customers of the rep "north". Each has one open order.</summary>
    public const string Boatyard = "c101", Joinery = "c102";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-orderdesk-");
    private readonly List<IAsyncDisposable> _devices = [];
    private Factory? _server;

    public static CancellationToken Soon => new CancellationTokenSource(Eventually.Patience).Token;

    public int Products { get; set; } = 40;

    public string? Postgres { get; set; }

    public RunningClock Clock { get; } = new();

    public string Folder => _folder.FullName;

    public WebApplicationFactory<Office> Server => _server ??= new Factory(this);

    public HttpClient Api => field ??= Connect("manager").Http;

    /// <summary>The office has 500 of these in stock.</summary>
    public static OrderPlaced Bolts(int quantity, decimal price = 4.90m) => new(Guid.NewGuid(), [new(10_001, quantity, price)]);

    public static Task<UnappliedCause?> DecideAsync(CustomerStore store, IGossipAction action) =>
        store.Sync.WhenConfirmedAsync(store.Dispatch([action]), Soon);

    /// <summary>Opens a customer, and waits for the first run of its mirrors.</summary>
    public static async Task<CustomerStore> OpenAsync(TestDevice<CustomerStore> device, string customer = Boatyard)
    {
        var store = await device.OpenAsync(customer, Soon);
        await Eventually.Holds(() => store.State is { Details.IsEmpty: false, Orders.IsEmpty: false });
        return store;
    }

    public static async Task ShowsAsync(Desk desk, Func<ImmutableSortedDictionary<string, Overview>, bool> condition)
    {
        await desk.Customers.FollowListedAsync(Soon);
        await desk.Overviews.WatchAsync().FirstAsync(condition, Soon);
    }

    /// <summary>Searches the databases in a folder, also while they are open.</summary>
    public static bool Holds(string folder, string text) => Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
        .Where(file => Path.GetExtension(file) is ".db" or ".db-wal")
        .Any(file =>
        {
            try
            {
                using var bytes = new StreamReader(File.Open(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
                return bytes.ReadToEnd().Contains(text, StringComparison.Ordinal);
            }
            catch (FileNotFoundException)
            {
                // The database has closed meanwhile.
                return Holds(folder, text);
            }
        });

    public TestDevice<CustomerStore> Connect(string user)
    {
        Server.StartServer();
        var device = new TestDevice<CustomerStore>(
            request => Server.Server.CreateHandler(request), "/rooms", CustomerStore.OpenAsync, user, new Claim(ClaimTypes.Role, user));
        _devices.Add(device);
        return device;
    }

    public async Task SendAsync(HttpMethod method, string path)
    {
        using var request = new HttpRequestMessage(method, $"/api/{path}");
        (await Api.SendAsync(request, Soon)).EnsureSuccessStatusCode().Dispose();
    }

    public async Task<T> QueryAsync<T>(Func<Office, Task<T>> query)
    {
        await using var scope = Server.Services.CreateAsyncScope();
        return await query(scope.ServiceProvider.GetRequiredService<Office>());
    }

    /// <summary>Starts the server again some days later, with all rooms closed. Devices must be offline meanwhile.</summary>
    public async Task RestartAsync(int days)
    {
        await StopAsync();
        Clock.DaysAhead += days;
        Server.StartServer();
    }

    /// <summary>Stops the server. The next use of <see cref="Server"/> creates one with the same data.</summary>
    public async Task StopAsync()
    {
        await Server.DisposeAsync();
        _server = null;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var device in _devices) await device.DisposeAsync();
        if (_server is not null) await _server.DisposeAsync();

        // Entity Framework keeps the office's file open.
        using var office = new SqliteConnection($"Data Source={Folder}/office.db");
        SqliteConnection.ClearPool(office);
        _folder.Delete(recursive: true);
    }

    private sealed class Factory(Company company) : WebApplicationFactory<Office>
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            if (company.Postgres is not null) builder.UseSetting("postgres", company.Postgres);
            builder.UseSetting("folder", company.Folder).UseSetting("products", $"{company.Products}");
            builder.ConfigureLogging(logging => logging
                .SetMinimumLevel(LogLevel.Warning).AddFilter("Microsoft.AspNetCore.DataProtection", LogLevel.Error));

            // Midnight must not change prices during a test.
            builder.ConfigureServices(services => services.AddSingleton<TimeProvider>(company.Clock)
                .Remove(services.Single(service => service.ImplementationType == typeof(NightJob))));
        }
    }
}
