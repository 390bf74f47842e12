using NATS.Client.Core;
using ReleaseProgram;
using Scuttlegen.Nats;
using static Scuttlegen.Tool.Tests.Workplace;

namespace Scuttlegen.Tool.Tests;

/// <summary>Pastes the printed permissions into the configuration of a real server.</summary>
public sealed class PermissionsTests : IDisposable
{
    private readonly Workplace _place = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _place.Dispose();

    [Theory]
    [InlineData("scuttlegen")]
    [InlineData("scuttlegen", "--archive")]
    [InlineData("scuttlegen", "--inbox", "_INBOX.ada")]
    [InlineData("team-a.stock", "--domain", "hub")]
    public async Task The_server_refuses_nothing_that_peers_and_the_tool_need(string prefix, params string[] archive)
    {
        string[] room = ["--store", "shared notebook", "--room", "a", "--genesis", Identities.Genesis.ToString(), "--nats-prefix", prefix];

        // Only a leaf node checks the subjects of a domain. The hub itself translates them first.
        var (jetStream, uplink) = ("jetstream { store_dir: '.', domain: hub }\n", $"127.0.0.1:{Ports.Reserve()}");
        await using var hub = archive is ["--domain", _]
            ? await NatsServer.StartAsync($"{jetStream}leafnodes {{ listen: '{uplink}' }}")
            : null;
        var role = hub is null ? jetStream : $"leafnodes {{ remotes: [{{ url: 'nats://{uplink}' }}] }}\n";
        await using var nats = await NatsServer.StartAsync(role + Sites.Users(
            ("site1", await PrintAsync([.. room, .. archive, "--key", _place.CopyOfRelease("author.key")])),
            ("site2", await PrintAsync([.. room, .. archive, "--peer-id", Identities.KeyOf(2).Peer.ToString()])),
            ("tool", await PrintAsync([.. room, "--tool"]))));
        await using var writer = await OpenAsync(1);
        if (hub is not null) await writer.Sync.WhenFirstSyncedAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        await writer.DispatchAsync(new ReleaseProgram.Noted("a"), Cancel);
        await writer.FlushAsync(Cancel);
        await writer.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
        await writer.DispatchAsync(new ReleaseProgram.Noted("b"), Cancel);
        await writer.FlushAsync(Cancel);
        var text = writer.State.Text;
        if (archive.Length > 0) await writer.DisposeAsync();
        await using var reader = await OpenAsync(2);
        await Eventually.Holds(() => reader.State.Text == text);
        Assert.Single(await LinesOfAsync(["log", "show", reader.At(nats.As("tool")), .. room]));
        Assert.DoesNotMatch("Violation", await File.ReadAllTextAsync(Path.Combine(nats.Folder, "server.log"), Cancel));

        // A peer may not listen to the frames for others.
        Assert.Matches("permissions --tool", await ErrorOfAsync(ExitCode.Failure, ["peers", nats.As("site1"), .. room]));

        ValueTask<SharedNotebookStore> OpenAsync(int site) => SharedNotebookStore.OpenAsync(
            o => Log.Quick(o with { Room = "a", Genesis = Identities.Genesis }).UseEd25519(Identities.KeyOf(site))
                .UseNats(nats.As($"site{site}"), Configure),
            Cancel);

        NatsTransportOptions Configure(NatsTransportOptions options) => options with
        {
            SubjectPrefix = prefix,
            Archive = archive is [] ? null : new() { Domain = archive is ["--domain", var domain] ? domain : null },
            ConfigureClient = client => archive is ["--inbox", var inbox] ? client with { InboxPrefix = inbox } : client,
        };
    }

    [Fact]
    public async Task A_bridge_may_reply_and_publish_changes()
    {
        await using var nats = await NatsServer.StartAsync(
            Sites.Users(("client", ""), ("bridge", await PrintAsync(_place.CopyOfRelease("signed.sqlite"), "--bridge", "stock"))));
        await using var bridge = new NatsConnection(new NatsOpts { Url = nats.As("bridge") });
        await using var client = new NatsConnection(new NatsOpts { Url = nats.As("client") });
        foreach (var (pattern, subject) in new[] { ("stock.get.>", "stock.get.a"), ("stock.do.>", "stock.do.a"), ("$SRV.*", "$SRV.PING") })
        {
            await using var requests = await bridge.SubscribeCoreAsync<string>(pattern, "q", cancellationToken: Cancel);
            await bridge.PingAsync(Cancel);
            var reply = client.RequestAsync<string, string>(subject, "?", cancellationToken: Cancel).AsTask();
            await (await NextAsync(requests)).ReplyAsync("done", cancellationToken: Cancel);
            Assert.Equal("done", (await reply).Data);
        }

        await using var changes = await client.SubscribeCoreAsync<string>("stock.>", cancellationToken: Cancel);
        await client.PingAsync(Cancel);
        await bridge.PublishAsync("stock.do.a", "refused", cancellationToken: Cancel);
        await bridge.PublishAsync("stock.changed.a", "allowed", cancellationToken: Cancel);
        Assert.Equal("allowed", (await NextAsync(changes)).Data);

        static Task<NatsMsg<string>> NextAsync(INatsSub<string> subscription) =>
            subscription.Msgs.ReadAsync(Cancel).AsTask().WaitAsync(Eventually.Patience, Cancel);
    }

    [Fact]
    public async Task A_log_names_its_store_and_peer() => Assert.Equal(
        await PrintAsync("--store", "board", "--key", _place.CopyOfRelease("author.key")),
        await PrintAsync(_place.CopyOfRelease("signed.sqlite")));

    [Theory]
    [InlineData("Name one user")]
    [InlineData("64 hexadecimal", "--peer-id", "79b5")]
    [InlineData("wildcards", "--bridge", "stock.>")]
    [InlineData("Domain", "--domain", "a.b")]
    [InlineData("--tool takes no", "--tool", "--archive")]
    [InlineData("either a log", "board.db")]
    public async Task Wrong_options_are_refused(string expected, params string[] options) =>
        Assert.Matches(expected, await ErrorOfAsync(ExitCode.Usage, ["permissions", "--store", "board", .. options]));

    private static async Task<string> PrintAsync(params string[] options) =>
        string.Join('\n', await LinesOfAsync(["permissions", .. options]));
}
