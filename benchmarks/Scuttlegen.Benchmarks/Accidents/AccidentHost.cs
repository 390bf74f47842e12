using System.Security.Claims;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Rooms;

namespace Scuttlegen.Benchmarks.Accidents;

/// <summary>A host with the default limits, and the template's cap on the state. It prints its port, and its heap on request.</summary>
internal static class AccidentHost
{
    public static async Task RunAsync(string folder, bool hasCheckpoints)
    {
        DeskStore.IsHost = true;
        var builder = WebApplication.CreateSlimBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        builder.Logging.ClearProviders();
        builder.Services.AddRooms<DeskStore, Desk>(DeskStore.OpenAsync, o => o.UseEd25519(Path.Combine(folder, "host.key")))
            .UseSqliteFolder(Path.Combine(folder, "rooms"))
            .Configure(o => o with { MaxStateBytes = 16 << 20, Checkpoints = hasCheckpoints })
            .Authorize(static (_, _, _) => Task.FromResult<RoomAccess?>(new(AccessRole.Writer, "Somebody")));
        var app = builder.Build();

        // The token is the user's name.
        app.Use((context, next) =>
        {
            context.User = new(new ClaimsIdentity([new Claim("sub", context.Request.Headers.Authorization.ToString())], "Benchmark"));
            return next(context);
        });
        app.MapRooms<Desk>("/rooms");
        app.Urls.Add("http://127.0.0.1:0");
        await app.StartAsync();
        var host = app.Services.GetRequiredService<RoomHost<Desk>>();
        foreach (var room in (string[])["accident", "second"])
        {
            await host.CreateAsync(room);
            await host.ReadAsync(room);
        }

        Console.WriteLine(new Uri(app.Urls.Single()).Port);
        await Task.Factory.StartNew(Report, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        static void Report()
        {
            while (Console.ReadLine() is not null) Console.WriteLine(GC.GetTotalMemory(forceFullCollection: true) >> 20);
        }
    }
}
