using System.Text;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using NATS.Client.Core;
using Scuttlegen.Tests;

namespace Scuttlegen.Nats.Tests;

/// <summary>Stores whose NATS settings come from the application's configuration.</summary>
public sealed class ConfigurationTests
{
    // Tests with this address only read options, and open no store.
    private const string Url = "Nats:Url=nats://unused.invalid";

    // The ways to write Nats:Archive. Those that begin with -- or NATS__ are arguments or environment variables, the others are JSON.
    private static readonly (string Text, Says Says)[] ArchiveSettings =
    [
        ("false", Says.Off), ("\"false\"", Says.Off), ("--Nats:Archive=False", Says.Off), ("NATS__ARCHIVE=FALSE ", Says.Off),
        ("true", Says.On), ("\"True\"", Says.On), ("--nats:archive=true", Says.On), ("NATS__ARCHIVE=true", Says.On),
        ("null", Says.Empty), ("{}", Says.Empty), ("\"\"", Says.Empty), ("--Nats:Archive=", Says.Empty), ("NATS__ARCHIVE= ", Says.Empty),
        ("{ \"Domain\": \"hub\" }", Says.Domain), ("--Nats:Archive:Domain=hub", Says.Domain), ("NATS__ARCHIVE__DOMAIN=hub", Says.Domain),
    ];

    private enum Says { Off, On, Empty, Domain }

    [Theory]
    [InlineData("enigma")]
    [InlineData("p@ss:w/rd, 100%41+#?")]
    public async Task A_connection_string_signs_in_with_its_user_and_password(string password)
    {
        await using var server = await NatsServer.StartAsync($$"""authorization { user: nats, password: "{{password}}" }""");
        await ConvergeAsync($"ConnectionStrings:nats=nats://nats:{Uri.EscapeDataString(password)}@127.0.0.1:{server.Port}");
    }

    [Fact]
    public async Task A_credentials_file_signs_in()
    {
        var (issuer, seed) = (new JwtIssuer("ours"), Seeds.Named('U', "ada"));
        await using var server = await NatsServer.StartAsync(issuer.ServerConfiguration);
        var file = Path.Combine(server.Folder, "ada.creds");
        await File.WriteAllTextAsync(file, JwtIssuer.Creds(issuer.User(seed), seed), TestContext.Current.CancellationToken);
        await ConvergeAsync($"Nats:Url={server.Url}", $"Nats:Authentication:CredsFile={file}");
    }

    [Fact]
    public async Task An_NKey_signs_in_over_mutual_tls()
    {
        using var authority = new CertificateAuthority("ours");
        await using var server = NatsServer.Reserve($$"""
            tls { cert_file: "server-cert.pem", key_file: "server-key.pem", ca_file: "ca.pem", verify: true }
            authorization { users: [ { nkey: "{{KeyPairTests.PublicKey}}" } ] }
            """);
        authority.Issue(server.Folder, "server");
        var (certificate, key) = authority.Issue(server.Folder, "peer");
        var trusted = authority.WriteTo(server.Folder);
        await server.ComeUpAsync();
        await ConvergeAsync(
            $"Nats:Url={server.Url}",
            $"Nats:Authentication:Seed={KeyPairTests.Seed}",
            $"Nats:Tls:CaFile={trusted}",
            $"Nats:Tls:CertFile={certificate}",
            $"Nats:Tls:KeyFile={key}");
    }

    [Fact]
    public void The_connection_string_takes_precedence() =>
        Assert.Equal("nats://aspire.invalid", Read(Url, "ConnectionStrings:nats=nats://aspire.invalid").Url);

    [Fact]
    public void Empty_settings_keep_the_defaults() => Assert.Equal(
        new NatsTransportOptions { Url = "nats://unused.invalid" },
        Read(Url, "ConnectionStrings:nats=", "Nats:Tls:CaFile=", "Nats:SubjectPrefix=", "Nats:Authentication="));

    [Fact]
    public void An_empty_section_enables_the_archive() => Assert.Equal(new NatsArchiveOptions(), Read(Url, "Nats:Archive=").Archive);

    [Fact]
    public async Task The_last_provider_switches_the_archive_and_false_wins_over_its_settings()
    {
        foreach (var layers in ArchiveSettings.SelectMany(_ => ArchiveSettings, static (first, second) => new[] { first, second }))
        {
            var builder = new ConfigurationBuilder().AddCommandLine([Url]);
            foreach (var layer in layers) AddArchiveSetting(builder, layer.Text);
            var says = Array.ConvertAll(layers, static layer => layer.Says);
            var last = says.LastOrDefault(static each => each != Says.Domain, Says.On);
            var archive = last == Says.Off ? null : new NatsArchiveOptions { Domain = says.Contains(Says.Domain) ? "hub" : null };

            using var log = new LogRecorder();
            NatsTransportOptions? read = null;
            var options = new StoreOptions { LoggerFactory = log }.UseNatsFrom(builder.Build(), nats => read = nats);
            await using var transport = options.TransportFactory!(options);
            var logged = log.Count(LogLevel.Information, "set Nats:Archive to false");
            var name = $"{layers[0].Text}, then {layers[1].Text}";
            Assert.Equal((name, archive, last == Says.Empty ? 1 : 0), (name, read!.Archive, logged));
        }
    }

    [Fact]
    public void A_blank_connection_string_counts_as_none() =>
        Assert.Equal("nats://unused.invalid", Read(Url, "ConnectionStrings:nats= ").Url);

    [Theory]
    [InlineData("Nats:Url")]
    [InlineData("ConnectionStrings:nats")]
    public async Task Peers_meet_at_addresses_with_spaces_around_them(string key)
    {
        await using var server = await NatsServer.StartAsync();
        await ConvergeAsync($"{key}= {server.Url} , {server.Url}\n");
    }

    [Fact]
    public void Names_are_read_in_upper_and_lower_case()
    {
        var read = Read(
            Url,
            "NATS:SUBJECTPREFIX=team",
            "nats:authentication:nkeyfile=ada.nk",
            "nats:authentication:username=ada",
            "nats:authentication:password=enigma",
            "nats:authentication:token=pass");
        Assert.Equal("team", read.SubjectPrefix);
        Assert.Equal(new NatsAuthOpts { NKeyFile = "ada.nk", Username = "ada", Password = "enigma", Token = "pass" }, read.Authentication);
    }

    [Fact]
    public void Each_option_of_the_archive_is_a_setting()
    {
        var archive = new NatsArchiveOptions
        {
            Domain = "hub",
            Replicas = 3,
            Capacity = 5_000_000_000,
            KeepsHistory = true,
            FastCompaction = true,
            Timeout = TimeSpan.FromSeconds(9),
        };
        var settings = typeof(NatsArchiveOptions).GetProperties()
            .Select(option => $"NATS:ARCHIVE:{option.Name}={option.GetValue(archive)}");
        Assert.Equal(archive, Read([Url, .. settings]).Archive);
    }

    [Theory]
    [InlineData("Nats:Uri=secret", "Nats:Uri is not a setting")]
    [InlineData("Nats:Authentication:Pasword=secret", "Nats:Authentication:Pasword is not a setting")]
    [InlineData("Nats:Archiv:Domain=secret", "Nats:Archiv:Domain is not a setting")]
    [InlineData("Nats:Archiv=", "Nats:Archiv is not a setting")]
    [InlineData("Nats:Tls=true", "Nats:Tls is not a setting")]
    [InlineData("Nats:Archive=secret", "Nats:Archive takes true or false")]
    [InlineData("Nats:Archive=0", "Nats:Archive takes true or false")]
    [InlineData("Nats:Archive:Replicas=secret", "Nats:Archive:Replicas takes a whole number")]
    [InlineData("Nats:Archive:Replicas=9", "Replicas takes a number from 1 to 5")]
    [InlineData("Nats:Url=", "Set ConnectionStrings:nats or Nats:Url")]
    public void A_wrong_setting_is_named(string setting, string expected)
    {
        var message = Assert.Throws<ArgumentException>(() => Read(Url, setting)).Message;
        Assert.Contains(expected, message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", message, StringComparison.Ordinal);
    }

    private static void AddArchiveSetting(IConfigurationBuilder builder, string text)
    {
        if (text.StartsWith("--", StringComparison.Ordinal)) builder.AddCommandLine([text]);
        else if (text.Split('=') is [var name, var value]) AddVariable(builder, name, value);
        else builder.AddJsonStream(new MemoryStream(Encoding.UTF8.GetBytes($$"""{ "Nats": { "Archive": {{text}} } }""")));
    }

    // The prefix keeps the variable from other tests.
    private static void AddVariable(IConfigurationBuilder builder, string name, string value)
    {
        var prefix = $"TEST{Guid.NewGuid():N}_";
        Environment.SetEnvironmentVariable(prefix + name, value);
        builder.AddEnvironmentVariables(prefix);
    }

    private static IConfigurationRoot Configuration(string[] settings) => new ConfigurationBuilder().AddCommandLine(settings).Build();

    private static NatsTransportOptions Read(params string[] settings)
    {
        NatsTransportOptions? read = null;
        _ = new StoreOptions().UseNatsFrom(Configuration(settings), nats => read = nats);
        return read!;
    }

    private static async Task ConvergeAsync(params string[] settings)
    {
        await using var a = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseNatsFrom(Configuration(settings)));
        await using var b = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseNatsFrom(Configuration(settings)));
        await Ledgers.ConvergeAsync(a, b);
    }
}
