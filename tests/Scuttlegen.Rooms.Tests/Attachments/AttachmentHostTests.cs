using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Attachments;
using static Scuttlegen.Attachments.AttachmentUnavailableReason;
using static Scuttlegen.Rooms.Tests.Attachments.Files;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Attachments;

/// <summary>Stores that find their host with <c>UseAttachmentHost</c>, in a room without access control.</summary>
public sealed class AttachmentHostTests : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scuttlegen-rooms-").FullName;
    private readonly ConcurrentQueue<string> _tokens = [];
    private WebApplication _application = null!;
    private volatile bool _isBehindPortal;

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(static kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        builder.Services.AddRoutingCore().AddRooms<WallStore, Wall>(WallStore.OpenAsync, o => o.UseEd25519($"{_folder}/server.key"))
            .UseSqliteFolder(_folder)
            .UseAttachmentFolder($"{_folder}/files")
            .Authorize(static (_, _, _) => Task.FromResult<RoomAccess?>(new(AccessRole.Writer, "Anybody")));
        _application = builder.Build();
        _application.Use((HttpContext context, RequestDelegate next) =>
        {
            _tokens.Enqueue(context.Request.Headers.Authorization.ToString());
            return _isBehindPortal ? Results.Text("<h1>Welcome to the hotel</h1>", "text/html").ExecuteAsync(context) : next(context);
        });
        _application.MapRooms<Wall>("/walls/{room}");
        await _application.StartAsync();
        await _application.Services.GetRequiredService<RoomHost<Wall>>().CreateAsync("hall");
    }

    public async ValueTask DisposeAsync()
    {
        await _application.StopAsync();
        await _application.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_file_travels_with_the_token_and_a_captive_portal_counts_as_offline()
    {
        await using var ann = await OpenAsync("ann");
        await using var bob = await OpenAsync("bob");
        var file = await ann.AddAsync(Draw(Piece + 1));
        await ann.Attachments.WhenUploadedAsync(file, cancellationToken: Soon);

        _isBehindPortal = true;
        Assert.Equal(Offline, await bob.TryReadAsync(file));
        _isBehindPortal = false;
        Assert.Equal(Draw(Piece + 1), await bob.ReadAsync(file));
        Assert.Equal(["Bearer ann", "Bearer bob"], _tokens.Distinct());
    }

    private ValueTask<WallStore> OpenAsync(string user) => WallStore.OpenAsync(
        o => o.UseAttachmentHost($"{_application.Urls.Single()}/walls/hall", _ => Task.FromResult<string?>(user)), Soon);
}
