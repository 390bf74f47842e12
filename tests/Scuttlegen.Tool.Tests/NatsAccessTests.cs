using Scuttlegen.Nats.Tests;
using static Scuttlegen.Tool.Tests.Workplace;

namespace Scuttlegen.Tool.Tests;

/// <summary>How commands sign in to NATS.</summary>
public sealed class NatsAccessTests : IDisposable
{
    private static readonly string Seed = Seeds.Named('U', "operator");

    private readonly Workplace _place = new();

    public void Dispose() => _place.Dispose();

    [Theory]
    [InlineData("nkey", false)]
    [InlineData("nkey", true)]
    [InlineData("credentials", false)]
    public async Task Commands_sign_in_with_certificates(string kind, bool usesConfiguration)
    {
        using var authority = new CertificateAuthority("ours");
        var (ca, (cert, key), issuer) = (authority.WriteTo(_place[""]), authority.Issue(_place[""], "box"), new JwtIssuer("ours"));
        await using var nats = await NatsServer.StartAsync(
            $"tls {{ cert_file: '{cert}', key_file: '{key}', ca_file: '{ca}', verify: true, timeout: 30 }}\n"
            + (kind == "nkey" ? $"authorization {{ users: [{{ nkey: {JwtIssuer.PublicKey(Seed)} }}] }}" : issuer.ServerConfiguration));
        string[] tls = ["--nats-ca", ca, "--nats-cert", cert, "--nats-key", key, "--nats-prefix", "a.b"];
        string[] all = [.. tls, $"--nats-{kind}", _place.Write("user", kind == "nkey" ? Seed : JwtIssuer.Creds(issuer.User(Seed), Seed))];
        var file = _place.Write(
            "serve.json",
            """{ "natsNKey": "user", "natsCa": "ca.pem", "natsCert": "box-cert.pem", "natsKey": "box-key.pem", "natsPrefix": "a.b" }""");
        var url = $"tls://127.0.0.1:{nats.Port}";
        await using var serve = new RunningCommand(
            ["serve", "board", "--listen", "none", "--data", _place["data"], "--nats", url, .. usesConfiguration ? ["-c", file] : all]);
        await NatsServer.UntilAsync(async () => await nats.CountSubscriptionsAsync("a.b.") == 2);
        Assert.Matches("scuttlegen serve", (await LinesOfAsync(["peers", url, "--store", "board", .. all]))[1]);
        Assert.Matches("refuses", await ErrorOfAsync(ExitCode.Failure, ["log", "tail", url, "--store", "board", .. tls]));
    }

    [Theory]
    [InlineData(3, "refuses the user bob", "peers nats://bob:s3cret@SERVER")]
    [InlineData(3, "No peer", "peers nats://ada:s3cret@SERVER --nats-wait 1")]
    [InlineData(3, "NATS at", "peers nats://SERVER --nats-credentials FILE --nats-timeout 1")]
    [InlineData(3, "Error", "log show nat://ada:s3cret@SERVER")]
    [InlineData(2, "Error", "log show one.db nats://ada:s3cret@SERVER")]
    [InlineData(2, "Percent-encode", "peers nats://ada:s3cret,x@SERVER")]
    [InlineData(2, "%23", "peers nats://ada:s3cret#x@SERVER")]
    [InlineData(2, "begins with nats", "peers ws://SERVER")]
    [InlineData(2, "need an address", "log show --peer wss://SERVER --nats-ca FILE")]
    [InlineData(2, "no effect", "peers nats+wss://SERVER --nats-ca FILE")]
    [InlineData(2, "no effect", "peers \tnats://SERVER,\tnats+wss://SERVER --nats-ca FILE")]
    [InlineData(2, "does not exist", "peers nats://SERVER --nats-nkey SUs3cret")]
    [InlineData(2, "58 letters", "peers nats://SERVER --nats-nkey FILE")]
    [InlineData(2, "cannot be used", "peers nats://SERVER --nats-ca FILE")]
    [InlineData(2, "together", "peers nats://SERVER --nats-cert FILE")]
    [InlineData(2, "from 1 on", "peers nats://SERVER --nats-wait 0")]
    public async Task An_error_says_what_is_wrong_and_has_no_secret(int code, string expected, string command)
    {
        await using var nats = await NatsServer.StartAsync(Sites.Users(("ada", "")));
        var words = command.Replace("SERVER", $"127.0.0.1:{nats.Port}", StringComparison.Ordinal).Split(' ')
            .Select(word => word == "FILE" ? _place.Write("file", $"SU{Sites.Password}") : word);
        var error = await ErrorOfAsync(code, [.. words, "--store", "board"]);
        Assert.Matches(expected, error);
        Assert.DoesNotMatch($"{Sites.Password}|tried again", error);
    }

    [Fact]
    public async Task A_failed_attempt_to_connect_is_repeated()
    {
        await using var nats = NatsServer.Reserve();
        using var starting = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, nats.Port);
        starting.Start();
        var error = ErrorOfAsync(ExitCode.Failure, "peers", nats.Url, "--store", "board", "--nats-timeout", "60", "--nats-wait", "1");
        (await starting.AcceptSocketAsync(TestContext.Current.CancellationToken)).Dispose();
        starting.Stop();
        await nats.ComeUpAsync();
        Assert.Matches("No peer of store", await error);
    }

    [Fact]
    public async Task A_server_that_hangs_is_a_failure()
    {
        await using var nats = await NatsServer.StartAsync();
        await nats.FreezeAsync();
        Assert.Matches("NATS at", await ErrorOfAsync(ExitCode.Failure, "peers", nats.Url, "--store", "board", "--nats-timeout", "1"));
    }
}
