using System.Diagnostics;
using Microsoft.Extensions.Logging;
using Scuttlegen.Nats.Bridge;

namespace Scuttlegen.Nats.Tests.Bridge;

public sealed class BridgeSetupTests : BridgeTest
{
    [Fact]
    public async Task Wrong_options_are_refused_before_the_store_is_open()
    {
        await RefusesAsync("UseNats", static o => o.UseNatsBridge(Offer));
        await RefusesAsync("one bridge", o => Connect(o).UseNatsBridge(Offer).UseNatsBridge(Offer));
        await RefusesAsync("after UseTransports", o => o.UseTransports(inner => Connect(inner).UseNatsBridge(Offer)));
        await RefusesAsync("overlap", o => Connect(o).UseNatsBridge(Offer with { InboxPrefixes = ["scuttlegen.x"] }));
        await RefusesAsync("overlap", o => Connect(o).UseNatsBridge(Offer with { InboxPrefixes = ["ledger"] }));
        await RefusesAsync("not valid", o => Connect(o).UseNatsBridge(Offer with { InboxPrefixes = ["$JS"] }));
        await RefusesAsync("used twice", o => Connect(o).UseNatsBridge(Offer.WithCommand<Added>("add")));
        await RefusesAsync("JsonSerializable", o => Connect(o).UseNatsBridge(Offer.WithCommand<Multiplied>("multiply")));
        var ofText = new NatsBridgeOptions<string>("text", LedgerJson.Default);
        await RefusesAsync("offers nothing", o => Connect(o).UseNatsBridge(ofText));
        await RefusesAsync("another state", o => Connect(o).UseNatsBridge(ofText.WithCommand<Added>("add")));
    }

    [Fact]
    public async Task An_encrypted_room_must_allow_plain_text()
    {
        await RefusesAsync("AllowsPlainText", o => Encrypt(o).UseNatsBridge(Offer));
        await using var store = await LedgerStore.OpenAsync(o => Encrypt(o).UseNatsBridge(Offer with { AllowsPlainText = true }));
        await ListensAsync();
        Assert.Equal("new", await SendAsync("id"));

        StoreOptions Encrypt(StoreOptions options) =>
            options.AllowUnsigned().UseTransports(Connect) with { RoomCipherFactory = static _ => new TestCipher(seed: 1, 1) };
    }

    [Fact]
    [Slow]
    public async Task The_official_JavaScript_client_discovers_reads_and_writes()
    {
        await RunAsync(OperatingSystem.IsWindows() ? "npm.cmd" : "npm", "ci", "--no-audit", "--no-fund");
        await using (var store = await OpenAsync())
        {
            await RunAsync("node", "client.mjs", Server.Url);
            Assert.Equal(11, store.State.Value);
        }

        await using var strict = await OpenAsync(offer: RequestJson.Echo<Shape>());
        await RunAsync("node", "requests.mjs", Server.Url);
        Assert.Equal(3, strict.History.Count);
    }

    [Fact]
    public async Task Members_that_JSON_cannot_set_are_refused()
    {
        const string members = "cannot set Basket.Count, Basket.Items, Basket.Tags, Basket.Weight. ";
        var offer = RequestJson.Echo<Basket[]>();
        var refused = await Assert.ThrowsAsync<ArgumentException>(() => OpenAsync(offer: offer));
        Assert.Contains(members, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_account_is_served_once_the_logged_prefix_is_added()
    {
        await Server.StopAsync();
        await Server.ComeUpAsync("""
            accounts {
              SITE { users: [ { user: peer, password: test } ], exports: [ { service: "ledger.north.do.*" } ] }
              SHOP { users: [ { user: till, password: test } ], imports: [ { service: { account: SITE, subject: "ledger.north.do.*" } } ] }
            }
            """);
        await using (await OpenAsync())
        {
            await Client.PublishAsync("ledger.north.do.add", Five, replyTo: "_INBOX.till", cancellationToken: Stop);
            await Log.UntilAsync(LogLevel.Warning, "add \"_R_\" to the InboxPrefixes", 1);
        }

        await using var store = await OpenAsync(offer: Offer with { InboxPrefixes = ["_INBOX", "_R_"] });
        Assert.Equal("new", await SendAsync("id"));
    }

    private static async Task RefusesAsync(string message, Func<StoreOptions, StoreOptions> configure)
    {
        var refused = await Assert.ThrowsAsync<ArgumentException>(async () => await LedgerStore.OpenAsync(configure));
        Assert.Contains(message, refused.Message, StringComparison.Ordinal);
    }

    private static async Task RunAsync(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = Path.Combine(AppContext.BaseDirectory, "Bridge", "javascript"),
            RedirectStandardError = true,
        })!;
        var errors = await process.StandardError.ReadToEndAsync(Stop);
        await process.WaitForExitAsync(Stop);
        Assert.True(process.ExitCode == 0, errors);
    }
}
