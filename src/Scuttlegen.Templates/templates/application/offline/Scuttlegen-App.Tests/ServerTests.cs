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

/// <summary>Runs the real server in memory, with devices that are signed in.</summary>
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
        await using var annsPhone = new TestDevice<ShoppingStore>(server.Server.CreateHandler, "/lists", ShoppingStore.OpenAsync, "Ann");
        await using var bobsPhone = new TestDevice<ShoppingStore>(server.Server.CreateHandler, "/lists", ShoppingStore.OpenAsync, "Bob");
        var ann = await annsPhone.OpenAsync("home", cancel);
        var bob = await bobsPhone.OpenAsync("home", cancel);

        Assert.Null(await DecideAsync(ann, new ItemAdded("milk")));
        await bob.Sync.WhenUpToDateAsync(cancel);
        Assert.Equal("Ann", bob.State.Items["milk"].Person);

        annsPhone.IsOnline = false;
        var late = DecideAsync(ann, new ItemBought("milk"));
        Assert.Null(await DecideAsync(bob, new ItemBought("milk")));
        annsPhone.IsOnline = true;
        Assert.Equal("ShoppingRules.IsOnList", (await late)?.DecidedBy);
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
