using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using Microsoft.Playwright;

namespace Scuttlegen.Browser.Tests;

/// <summary>Pages that are connected with one another. The server only lets them find one another.</summary>
public sealed class WebRtcTests(Chromium chromium) : IDisposable
{
    // Browsers offer the addresses of this machine's network. Here they reach one another over the loopback interface alone.
    private const string LoopbackOnly = """
        const isIPv6 = line => /^(a=)?candidate.*:.*:/.test(line);
        const toLoopback = line => line.replace(/ \d+\.\d+\.\d+\.\d+ /, ' 127.0.0.1 ');
        const { setRemoteDescription, addIceCandidate } = RTCPeerConnection.prototype;
        RTCPeerConnection.prototype.setRemoteDescription = function ({ type, sdp }) {
          const lines = sdp.split('\r\n').filter(line => !isIPv6(line))
            .map(line => line.startsWith('a=candidate') ? toLoopback(line) : line);
          return setRemoteDescription.call(this, { type, sdp: lines.join('\r\n') });
        };
        RTCPeerConnection.prototype.addIceCandidate = async function (found) {
          if (!isIPv6(found.candidate)) await addIceCandidate.call(this, { ...found, candidate: toLoopback(found.candidate) });
        };
        window.peers = [];
        window.RTCPeerConnection = class extends RTCPeerConnection {
          constructor(configuration) { super(configuration); peers.push(this); }
        };
        """;

    // As if all candidates were found after the description is sent.
    private const string LateCandidates = """
        const send = WebSocket.prototype.send;
        WebSocket.prototype.send = function (text) {
          send.call(this, text.replace(/a=candidate.*?\\\\r\\\\n/g, ''));
          described();
        };
        Object.defineProperty(RTCPeerConnection.prototype, 'onicecandidate', {
          set(handler) {
            const sent = new Promise(resolve => window.described = resolve);
            this.addEventListener('icecandidate', event => sent.then(() => handler(event)));
          },
        });
        """;

    // A STUN or TURN server that never answers.
    private readonly UdpClient _silent = new(new IPEndPoint(IPAddress.Loopback, 0));

    private string Silent => _silent.Client.LocalEndPoint!.ToString()!;

    public void Dispose() => _silent.Dispose();

    /// <summary>Opens a page without .NET. It imports the script as <c>rtc</c>, and keeps the result of joining as <c>room</c>.</summary>
    private static async Task<IPage> JoinAsync(IBrowserContext user, PageServer server)
    {
        const string Script = "src/Scuttlegen.Browser/wwwroot/webRtc.js";
        const string Join = "rtc.join(url, 30000, () => rtc.giveIceServers(room, []), () => {})";
        var page = await user.NewPageAsync();
        await page.RouteAsync("**/script.js", route => route.FulfillAsync(new() { Path = Chromium.InRepository(Script) }));
        await page.GotoAsync(server.PlainFile.ToString());
        await page.EvaluateAsync(
            $"async url => {{ window.rtc = await import('/script.js'); window.room = await {Join}; }}", $"{server.Signalling}");
        return page;
    }

    private static Task<T> EvaluateAsync<T>(IPage page, string function) =>
        page.EvaluateAsync<T>(function).WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);

    /// <summary>A socket answers pings only while it is read, and the server hangs up if it gets no answers.</summary>
    private static async Task ListenAsync(WebSocket socket)
    {
        while (socket.CloseStatus is null) await socket.ReceiveAsync(new byte[1024], TestContext.Current.CancellationToken);
    }

    private async Task<IBrowserContext> NewUserAsync()
    {
        var user = await chromium.NewUserAsync();
        await user.AddInitScriptAsync(LoopbackOnly);
        return user;
    }

    [Fact]
    public async Task Pages_converge_over_data_channels_despite_a_silent_stun_server_and_need_signalling_only_to_meet()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var ann = await NewUserAsync();
        await using var bob = await NewUserAsync();
        var settings = $"?web-rtc={server.Signalling}&stun=stun:{Silent}";
        var first = await BoardTab.OpenAsync(ann, server, settings);
        var second = await BoardTab.OpenAsync(bob, server, settings);
        await first.AddAsync("milk");
        await second.AddAsync("bread");
        await first.ShowsAsync("milk", "bread");
        await second.ShowsAsync("milk", "bread");
        Assert.Contains(Silent, await EvaluateAsync<string>(second.Page, "() => JSON.stringify(peers[0].getConfiguration().iceServers)"));

        // A page that is loaded again is another page for the others. It calls them.
        await second.ReloadAsync();
        await first.AddAsync("eggs");
        await second.ShowsAsync("milk", "bread", "eggs");
        Assert.Empty(server.Store.State.Cards);

        await server.DisposeAsync();
        await second.AddAsync("salt");
        await first.ShowsAsync("milk", "bread", "eggs", "salt");
    }

    [Fact]
    public async Task Late_candidates_follow_the_description()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        await user.AddInitScriptAsync(LoopbackOnly + LateCandidates);
        var (ann, bob) = (await JoinAsync(user, server), await JoinAsync(user, server));
        await EvaluateAsync<object>(ann, "async () => rtc.send(await rtc.next(room), new Uint8Array([7]))");
        Assert.Equal(7, await EvaluateAsync<int>(bob, "async () => (await rtc.receive(await rtc.next(room))).data[0]"));
    }

    [Fact]
    public async Task Failures_are_reported_and_each_attempt_renews_passwords_and_an_expiring_certificate()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        using var mute = new ClientWebSocket();
        await mute.ConnectAsync(server.Signalling, TestContext.Current.CancellationToken);
        var listening = ListenAsync(mute);
        await using var user = await chromium.NewUserAsync();
        await user.AddInitScriptAsync(LoopbackOnly + """
            const generate = RTCPeerConnection.generateCertificate.bind(RTCPeerConnection);
            window.certificates = 0;
            RTCPeerConnection.generateCertificate = key => generate(certificates++ ? key : { ...key, expires: 3600000 });
            """);
        var tab = await BoardTab.OpenAsync(user, server, $"?log&impatient&web-rtc={server.Signalling}&turn=turn:{Silent}");
        await tab.LogsAsync("FetchIceServers failed, so this attempt uses only IceServers: No password today.");
        await tab.LogsAsync("A page was not connected: Connecting with another page failed: it took more than 1 s.");
        await tab.Page.WaitForFunctionAsync(
            "() => new Set(peers.map(peer => peer.getConfiguration().iceServers[0]?.credential)).size >= 3");
        Assert.Equal(2, await tab.Page.EvaluateAsync<int>("() => certificates"));
        Assert.StartsWith("Connecting with another page failed", await tab.DisconnectionAsync(), StringComparison.Ordinal);
        Assert.False(listening.IsCompleted);

        var room = server.Signalling;
        await server.DisposeAsync();
        await tab.LogsAsync($"The signalling server {room} cannot be reached");
    }

    [Fact]
    public async Task An_ice_server_is_refused_if_the_browser_would_refuse_it()
    {
        string[] servers =
        [
            "stun:localhost||", "stuns:127.0.0.1:5349||", "stun:[::1]||", "stun:[::1]:3478||", "turn:localhost?transport=tcp|ann|secret",
            "turns:localhost:443|ann|secret", "||", "localhost:3478||", "http://localhost||", "stun:||", "stun://localhost||",
            "stun:localhost:||", "stun:localhost:0||", "stun:localhost:65536||", "stun:ann@localhost||", "turn:localhost||",
            "turn:localhost|ann|", "turn:localhost?transport=sctp|ann|secret",
        ];
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        await user.RouteAsync("**/ice-servers", route => route.FulfillAsync(new() { Body = string.Join('\n', servers) }));
        var verdicts = (await BoardTab.CheckAsync(user, server, "ice-servers")).Split('\n');

        // A connection without a description contacts no server.
        var isAccepted = await user.Pages[0].EvaluateAsync<bool[]>(
            """
            servers => servers.map(line => line.split('|')).map(([urls, username, credential]) => {
              try { new RTCPeerConnection({ iceServers: [{ urls, username, credential }] }).close(); return true; } catch { return false; }
            })
            """,
            servers);
        Assert.Equal(servers.Zip(isAccepted), servers.Zip(verdicts.Select(static verdict => verdict == "accepted")));
        Assert.StartsWith(
            "The server 'turn:localhost' of IceServers cannot be used: a TURN server needs a user name and a password.",
            verdicts[^2],
            StringComparison.Ordinal);
    }
}
