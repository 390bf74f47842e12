using System.Net;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.Mvc.Testing.Handlers;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen;
using Scuttlegen.Rooms;

namespace Shopping.Tests;

/// <summary>Runs the real server on a free port of this machine, with devices that sign in.</summary>
public sealed class ServerTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("shopping-");
    private readonly Outbox _outbox = new();

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact(Timeout = 120_000)]
    public async Task The_first_purchase_sends_a_mail_and_the_second_is_rejected()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var server = new Server(_folder.FullName, _outbox);
        server.UseKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        server.StartServer();
        await using var annsLists = await SignInAsync(server, "Ann");
        await using var bobsLists = await SignInAsync(server, "Bob");
        await using var ann = await annsLists.OpenAsync("home", cancel);
        await using var bob = await bobsLists.OpenAsync("home", cancel);

        Assert.Null(await DecideAsync(ann.Store, new ItemAdded("milk")));
        await bob.Store.Sync.WhenUpToDateAsync(cancel);
        Assert.Equal("Ann", bob.Store.State.Items["milk"].Person);

        Assert.Null(await DecideAsync(bob.Store, new ItemBought("milk")));
        Assert.Equal("ShoppingRules.IsOnList", (await DecideAsync(ann.Store, new ItemBought("milk")))?.DecidedBy);
        Assert.Equal("Somebody has bought milk.", await _outbox.Mails.Reader.ReadAsync(cancel));

        Task<UnappliedCause?> DecideAsync(ShoppingStore store, IGossipAction action) =>
            store.Sync.WhenConfirmedAsync(store.Dispatch([action]), cancel);
    }

    [Fact]
    public async Task The_development_sign_in_does_not_run_in_production()
    {
        await using var app = WebApplication.CreateBuilder(new WebApplicationOptions { EnvironmentName = "Production" }).Build();
        Assert.Contains("only in Development", Assert.Throws<InvalidOperationException>(app.MapDevelopmentSignIn).Message);
    }

    [Fact]
    public async Task A_deployment_into_another_folder_signs_nobody_out()
    {
        var cancel = TestContext.Current.CancellationToken;
        var cookies = new CookieContainer();
        foreach (var release in new[] { "first", "second" })
        {
            await using var server = new Server(_folder.FullName, _outbox);
            using var http = server.WithWebHostBuilder(host => host.UseContentRoot(_folder.CreateSubdirectory(release).FullName))
                .CreateDefaultClient(new CookieContainerHandler(cookies));
            if (release == "first") await http.PostAsync("development-sign-in?name=Ann", null, cancel);
            Assert.Equal("Ann", await http.GetStringAsync("me", cancel));
        }
    }

    private async Task<RoomSet<ShoppingStore>> SignInAsync(Server server, string name)
    {
        var (address, cookies) = (server.ClientOptions.BaseAddress, new CookieContainer());
        using var http = new HttpClient(new SocketsHttpHandler { CookieContainer = cookies });
        (await http.PostAsync($"{address}development-sign-in?name={name}", null)).EnsureSuccessStatusCode();
        return new RoomSet<ShoppingStore>(
            ShoppingStore.OpenAsync,
            $"{address}lists",
            (room, o) => o.UseEd25519($"{_folder.FullName}/{name}.key").UseSqlite($"{_folder.FullName}/{name}.db", room),
            configureConnection: o => o with { ConfigureWebSocket = socket => socket.Cookies = cookies });
    }

    private sealed class Server(string data, Mailer mailer) : WebApplicationFactory<Program>
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder) => builder
            .UseSetting("data", data)
            .ConfigureLogging(logging => logging.ClearProviders())
            .ConfigureServices(services => services.AddSingleton(mailer));
    }

    private sealed class Outbox() : Mailer(NullLogger<Mailer>.Instance)
    {
        public Channel<string> Mails { get; } = Channel.CreateUnbounded<string>();

        public override Task SendAsync(string text, string idempotencyKey) => Mails.Writer.WriteAsync(text).AsTask();
    }
}
