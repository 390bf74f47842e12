using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Hosting;
using Scuttlegen.Rooms.Tests.Instances;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tests.Shared;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Services;

public sealed class OwnSiloTests(PostgreSqlServer server)
{
    [Fact]
    public async Task Hosts_join_the_cluster_of_the_application_beside_a_silo_without_rooms()
    {
        var primary = new IPEndPoint(IPAddress.Loopback, Ports.Reserve());
        using var worker = new HostBuilder().ConfigureServices(services => AddSilo(services, primary.Port)).Build();
        await worker.StartAsync(Soon);
        await using (var first = new Company { Database = await server.CreateDatabaseAsync() })
        {
            await using var second = new Company(first.Folder) { Database = first.Database };
            Action<RoomsBuilder<Site>, IServiceCollection> own = (_, services) => AddSilo(services, Ports.Reserve());
            Action<RoomsBuilder<Site>, IServiceCollection> ours = static (rooms, _) => rooms.UseOrleans();
            first.Configure = own + ours;
            second.Configure = ours + own;
            await first.StartAsync("harbour");
            await second.StartAsync();
            foreach (var each in new[] { first, second })
            {
                await Waiting.UntilAsync(async () => await each.Host.Router.FindOtherInstancesAsync(Soon) is [_]);
                Assert.NotEqual(0, each.Services.GetRequiredService<IOptions<EndpointOptions>>().Value.GatewayPort);
                var membership = each.Services.GetRequiredService<IOptions<ClusterMembershipOptions>>().Value;
                Assert.Equal(new ClusterMembershipOptions().MaxProbeTimeout, membership.MaxProbeTimeout);
                Assert.Null(await each.Host.DispatchAsync("harbour", new Found("rust"), Soon));
                await each.Host.RecheckRoomAsync("harbour", Soon);
            }

            Assert.Equal(2, (await second.Host.ReadAsync("harbour", Soon)).Findings.Count);
            Assert.Empty(await OwnServer.RunSqlAsync(first.Database, "SELECT address FROM scuttlegen.silo"));
        }

        await worker.StopAsync(Soon);

        void AddSilo(IServiceCollection services, int port) => services.AddOrleans(silo => silo
            .UseLocalhostClustering(port, Ports.Reserve(), primary, clusterId: "shop")
            .Configure<ClusterMembershipOptions>(static membership => membership.NumMissedProbesLimit = 1000));
    }

    [Fact]
    public async Task Another_cluster_is_refused_until_the_first_one_has_ended()
    {
        await using var blue = new Company { Database = await server.CreateDatabaseAsync(), Configure = Join("blue one") };
        await blue.StartAsync("harbour");
        var early = new Company(blue.Folder) { Database = blue.Database, Configure = Join("green") };
        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => early.StartAsync());
        Assert.Contains("ClusterId 'blue one'", refusal.Message, StringComparison.Ordinal);

        // A silo that has not started cannot be stopped. If it is disposed, its grain directory spins until the process ends.
        early.Host.Parts.Dispose();

        await blue.StopAsync();
        blue.Configure = Join("green");
        await blue.StartAsync();
        Assert.Null(await blue.Host.DispatchAsync("harbour", new Found("rust"), Soon));
        Assert.Single((await blue.Services.GetRequiredService<Orleans.IMembershipTable>().ReadAllAsync(Soon)).Members);

        static Action<RoomsBuilder<Site>, IServiceCollection> Join(string cluster) => (rooms, services) =>
        {
            services.Configure<ClusterOptions>(options => options.ClusterId = cluster);
            rooms.JoinCluster(Ports.Reserve());
        };
    }
}
