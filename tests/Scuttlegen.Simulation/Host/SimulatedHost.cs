using System.Collections.Immutable;
using System.Security.Claims;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Scuttlegen.Rooms;

namespace Scuttlegen.Simulation.Host;

/// <summary>One run of the production host, of either build, without ASP.NET Core in front of it.</summary>
internal abstract class SimulatedHost(SimulatedProcess process)
{
    public const string Name = "shop.example";

    public const int MaxStateBytes = 10_000, MaxUnsentBytes = 20_000, BytesPerSecond = 4000;

    public static readonly TimeSpan StuckAfter = TimeSpan.FromSeconds(30);

    public SimulatedProcess Process => process;

    public TimeSpan StartedAt { get; } = process.World.Now;

    /// <summary>The names of its effects.</summary>
    public abstract IEnumerable<string> Effects { get; }

    public static Task<SimulatedHost> StartAsync(World world, HostDisk disk, BackOffice office, bool isOld, bool hasCheckpoints)
    {
        var process = new SimulatedProcess(world, HostDisk.Owner);
        var services = new ServiceCollection().AddSingleton<TimeProvider>(process).AddSingleton<ILoggerFactory>(process);
        if (isOld)
        {
            return RunAsync(services.AddRooms<OldShopStore, OldShop>(OldShopStore.OpenAsync, process.Configure)
                .OnConfirmed<Noted>(BackOffice.Bill, call =>
                    office.HandleAsync(BackOffice.Bill, call, call.Action.Order, call.StateAfterAction.Orders, process))
                .AddProjection("orders", room => office.Project(room, static (OldShop shop) => shop.Orders, process)));
        }

        var rooms = services.AddRooms<ShopStore, Shop>(ShopStore.OpenAsync, process.Configure);
        if (office.LosesPhotos)
            rooms.UseAttachments(new SimulatedValues()).Configure(static o => o with { MaxFileWait = LostPhoto.MaxWait });
        foreach (var effect in (string[])[BackOffice.Bill, BackOffice.Mail])
        {
            rooms.OnConfirmed<Ordered>(effect, call =>
                office.HandleAsync(effect, call, call.Action.Order, call.StateAfterAction.Orders, process));
        }

        return RunAsync(rooms.AddProjection("orders", room => office.Project(room, static (Shop shop) => shop.Orders, process)));

        async Task<SimulatedHost> RunAsync<TState>(RoomsBuilder<TState> builder)
        {
            builder.Settings.OpenDatabase = _ => Task.FromResult(disk.OpenIn(process));
            builder.Configure(static o => o with { StuckAfter = StuckAfter, IdleTimeout = TimeSpan.FromSeconds(5) });
            builder.Configure(static o =>
                o with { MaxStateBytes = MaxStateBytes, MaxUnsentBytes = MaxUnsentBytes, BytesPerSecondPerPerson = BytesPerSecond });
            if (hasCheckpoints)
                builder.Configure(static o => o with { Checkpoints = true }).Settings.CheckpointBytes = world.Random.Next(500, 5000);
            if (world.Chance(0.7)) builder.Settings.MaxLoadedBytes = world.Random.Next(1, 3000);
            builder.Authorize(async (_, _, _) =>
            {
                await office.CallAsync(BackOffice.SignIn, process);
                return new RoomAccess(AccessRole.Writer, "A customer");
            });
            return await StartAsync<TState>(process, services.BuildServiceProvider());
        }
    }

    public static async Task<SimulatedHost> StartAsync<TState>(SimulatedProcess process, IServiceProvider provider)
    {
        provider.GetRequiredService<RoomSettings<TState>>().Watchdog = process;
        var service = provider.GetRequiredService<IHostedService>();
        await service.StartAsync(CancellationToken.None);
        return new Of<TState>(process, provider.GetRequiredService<RoomHost<TState>>(), service);
    }

    public abstract Task ServeAsync(string user, Stream connection);

    public abstract Task<HealthCheckResult> CheckHealthAsync();

    public abstract Task<ImmutableArray<StuckWork>> ListStuckAsync();

    public abstract Task RetryAsync(string room);

    public abstract Task<bool> SkipAsync(string room, string key);

    public abstract Task<LogCut?> CutAsync(string room, CutOptions options);

    public abstract Task<ImmutableArray<DeviceReturn>> ListReturnsAsync();

    public abstract long CountUnsentBytes();

    public abstract Task ResumeAsync();

    public abstract Task StopAsync();

    private sealed class Of<TState>(SimulatedProcess process, RoomHost<TState> host, IHostedService service) : SimulatedHost(process)
    {
        private readonly List<Session<TState>> _sessions = [];

        public override IEnumerable<string> Effects => host.Parts.Settings.Effects.Select(static effect => effect.Name);

        public override async Task ServeAsync(string user, Stream connection)
        {
            var claims = new ClaimsPrincipal(new ClaimsIdentity([new Claim("sub", user)], "simulation"));
            var person = SignedInUser.PersonOf(claims)!.Value;
            var session = new Session<TState>(host, new SignedInUser(person, claims), user);
            Assert.True(host.Sessions.TryAdd(person, session));
            _sessions.Add(session);
            await using (session) await session.RunAsync(connection, Name, CancellationToken.None);
            host.Sessions.Remove(person, session);
        }

        public override Task<HealthCheckResult> CheckHealthAsync() => new RoomsHealthCheck<TState>(host).CheckHealthAsync(new());

        public override Task<ImmutableArray<StuckWork>> ListStuckAsync() => host.ListStuckAsync();

        public override Task RetryAsync(string room) => host.RetryAsync(room);

        public override Task<bool> SkipAsync(string room, string key) => host.SkipAsync(room, key);

        public override Task<LogCut?> CutAsync(string room, CutOptions options) => host.CutAsync(room, options);

        public override Task<ImmutableArray<DeviceReturn>> ListReturnsAsync() => host.ListReturnsAsync();

        public override long CountUnsentBytes() => host.Parts.Sending.QueuedBytes;

        public override Task ResumeAsync() => host.ResumeAsync();

        public override async Task StopAsync()
        {
            await Task.WhenAll(_sessions.Select(static session => session.EndAsync()));
            await service.StopAsync(CancellationToken.None);
        }
    }
}
