using System.Globalization;
using Microsoft.Extensions.Logging;
using NATS.Client.Core;

namespace Scuttlegen.Nats;

/// <summary>Says how a <see cref="NatsTransport"/> reaches its NATS servers. The defaults work with a server on this machine.</summary>
public sealed record NatsTransportOptions
{
    /// <summary>
    /// The addresses of one or more servers, separated by commas. The schemes are <c>nats</c>, <c>tls</c>, <c>ws</c> and <c>wss</c>. The
    /// transport tries them in random order, and also tries the other servers of their cluster. With <c>tls</c> and <c>wss</c>, connections
    /// are always encrypted. With <c>nats</c>, they are encrypted if the server offers it, but an attacker between peer and server can
    /// suppress the offer. If a server of the cluster gives its address as an IP address, its certificate must have the host name that is
    /// given here. An address may contain a user and password or a token, but <see cref="Authentication"/> is a better place for them.
    /// Default <c>nats://127.0.0.1:4222</c>.
    /// </summary>
    public string Url { get; init; } = "nats://127.0.0.1:4222";

    /// <summary>
    /// The beginning of all subjects: one or more tokens separated by dots, without wildcards, at most 128 characters. Only peers with the
    /// same prefix meet. Default <c>scuttlegen</c>.
    /// </summary>
    public string SubjectPrefix { get; init; } = "scuttlegen";

    /// <summary>
    /// How long to wait before the transport tries to connect again. The wait doubles with each attempt, up to
    /// <see cref="ReconnectDelayMax"/>. It starts over after a connection that lasted as long as that. The real wait is random, between
    /// half of this time and all of it, so that not all peers return at once when a server was restarted. Default 100 ms; more than 0.
    /// </summary>
    public TimeSpan ReconnectDelayMin { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The longest wait between two attempts to connect. The transport never gives up. Default 5 s; at least
    /// <see cref="ReconnectDelayMin"/>, at most 1 day.
    /// </summary>
    public TimeSpan ReconnectDelayMax { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How many bytes of received frames may wait for one store. Beyond that, frames are dropped, and the store asks other peers for the
    /// updates in them. A single frame is always accepted, whatever its size. Default 8 MiB; more than 0.
    /// </summary>
    public int ReceiveBufferBytes { get; init; } = 8 * 1024 * 1024;

    /// <summary>
    /// How the peer signs in. These are the options of the NATS client: <c>Username</c> and <c>Password</c>; <c>Token</c>; <c>Seed</c> of
    /// an NKey; <c>NKeyFile</c>, a file with a line for the seed and one for the public key; <c>Jwt</c> and <c>Seed</c>; <c>CredsFile</c>
    /// or <c>Creds</c>, as nsc writes them; or <c>AuthCredCallback</c>, a function that is called at each attempt. Files are also read at
    /// each attempt, so a new file is used from the next connection on. Seeds never leave the process. Passwords and tokens do, so use them
    /// only over TLS. Default: the peer does not sign in.
    /// </summary>
    public NatsAuthOpts Authentication { get; init; } = NatsAuthOpts.Default;

    /// <summary>
    /// How connections are encrypted. These are the options of the NATS client: <c>CaFile</c> has the authorities that the server's
    /// certificate must come from, in place of those that the system trusts; <c>CertFile</c> with <c>KeyFile</c>, or <c>CertBundleFile</c>,
    /// has the peer's own certificate, for servers that ask for one. If any certificate is set, connections are always encrypted. For
    /// WebSockets (<c>wss</c>), set <c>WebSocketOpts</c> in <see cref="ConfigureClient"/> instead. Default: the authorities that the system
    /// trusts, and no certificate of the peer's own.
    /// </summary>
    public NatsTlsOpts Tls { get; init; } = NatsTlsOpts.Default;

    /// <summary>
    /// Keeps the updates of the stores in JetStream. Default <see langword="null"/>: the server keeps nothing, and a peer that was away gets
    /// what it missed from other peers.
    /// </summary>
    public NatsArchiveOptions? Archive { get; init; }

    /// <summary>
    /// Changes options of the NATS client that have no option here, such as timeouts, buffers and WebSockets. The function gets the options
    /// that follow from the others here, with a ping every 20 seconds and without a subscription to an inbox. It is called when the options
    /// are checked, and again when a transport is created, so it should do nothing else. The transport sets some options itself, whatever
    /// the function returns: <c>Echo</c>, <c>RetryOnInitialConnect</c>, <c>ReconnectWaitMin</c>, <c>ReconnectWaitMax</c>,
    /// <c>ReconnectJitter</c> and <c>MaxReconnectRetry</c>. Default: changes nothing.
    /// </summary>
    public Func<NatsOpts, NatsOpts> ConfigureClient { get; init; } = static client => client;

    /// <summary>
    /// Where the transport and the NATS client log. Default: where the store logs; the standard error stream if it is shared.
    /// </summary>
    public ILoggerFactory LoggerFactory { get; init; } = new StoreOptions().LoggerFactory;

    /// <summary>The options as text for a log, without user, password and token.</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{NatsAddress.Describe(NatsAddress.Trim(Url ?? ""))}, prefix {SubjectPrefix}, "
            + $"reconnect after {ReconnectDelayMin:c} to {ReconnectDelayMax:c}, receive buffer {ReceiveBufferBytes} bytes");

    /// <summary>Checks every option and derives those of the client.</summary>
    /// <exception cref="ArgumentException">
    /// An option has an invalid value; <see cref="ArgumentException.ParamName"/> is its name.
    /// </exception>
    internal NatsOpts ToClientOptions()
    {
        var url = ReadUrl(Url);
        CheckSubjectPrefix(SubjectPrefix);
        Check(ReconnectDelayMin > TimeSpan.Zero, nameof(ReconnectDelayMin), "takes a time above zero", ReconnectDelayMin);
        Check(
            ReconnectDelayMax >= ReconnectDelayMin,
            nameof(ReconnectDelayMax),
            $"takes a time of at least {nameof(ReconnectDelayMin)} ({ReconnectDelayMin:c})",
            ReconnectDelayMax);
        Check(ReconnectDelayMax <= TimeSpan.FromDays(1), nameof(ReconnectDelayMax), "takes a time of at most one day", ReconnectDelayMax);
        Check(ReceiveBufferBytes > 0, nameof(ReceiveBufferBytes), "takes a number of bytes above zero", ReceiveBufferBytes);
        Check(Authentication is not null, nameof(Authentication), "takes the client's NatsAuthOpts", "null");
        Check(Tls is not null, nameof(Tls), "takes the client's NatsTlsOpts", "null");
        Archive?.Validate();
        Check(ConfigureClient is not null, nameof(ConfigureClient), "takes a function", "null");
        Check(LoggerFactory is not null, nameof(LoggerFactory), "takes a logger factory", "null");

        var client = ConfigureClient!(NatsOpts.Default with
        {
            Url = url,
            Name = "Scuttlegen",
            AuthOpts = Authentication!,
            TlsOpts = Tls!,
            LoggerFactory = LoggerFactory!,

            // Two unanswered pings end a connection: a dead link shows after a minute, not after the client's usual six.
            PingInterval = TimeSpan.FromSeconds(20),

            // The default mode subscribes to an inbox, which a peer with narrow permissions may not.
            RequestReplyMode = NatsRequestReplyMode.SharedInbox,
        });
        Check(client is not null, nameof(ConfigureClient), "takes a function that returns the client's options", "one that returned null");
        client = client! with { Url = ReadUrl(client.Url) };
        NatsCredentials.Check(client.TlsOpts, nameof(Tls));

        return client with
        {
            AuthOpts = NatsCredentials.Complete(client.AuthOpts, nameof(Authentication)),

            // Frames for other stores of this process go to them directly; what a connection sends need not come back on it.
            Echo = false,

            // Each connection is used once: NatsTransport itself makes the next one. See NatsSession.
            RetryOnInitialConnect = false,
            ReconnectWaitMin = TimeSpan.FromDays(1),
            ReconnectWaitMax = TimeSpan.FromDays(1),
            ReconnectJitter = TimeSpan.Zero,
            MaxReconnectRetry = -1,
        };
    }

    /// <summary>Checks a list of addresses, and returns it without the white space around them.</summary>
    private static string ReadUrl(string? given)
    {
        const string takes = "takes one or more addresses of NATS servers, separated by commas, such as nats://127.0.0.1:4222 "
            + "(schemes: nats, tls, ws, wss)";
        Check(!string.IsNullOrWhiteSpace(given), nameof(Url), takes, "empty");
        var url = NatsAddress.Trim(given!);
        if (NatsAddress.FindInvalid(url) is not { } invalid) return url;
        const string advice = "without its credentials. Percent-encode the user, password or token: a comma is %2C, / is %2F, "
            + "? is %3F, # is %23, @ is %40, and a space is %20";
        var shown = url.Contains('@', StringComparison.Ordinal) ? $"\"{NatsAddress.Redact(url)}\", {advice}" : $"\"{invalid}\"";
        throw Refuse(nameof(Url), takes, shown);
    }

    private static void CheckSubjectPrefix(string? prefix)
    {
        const string takes = "takes tokens separated by dots, such as scuttlegen or team.scuttlegen, without white space, * and >, "
            + "at most 128 characters, and not beginning with $";
        Check(!string.IsNullOrEmpty(prefix), nameof(SubjectPrefix), takes, "empty");
        var valid = prefix!.Length <= 128
            && prefix[0] != '$'
            && prefix.Split('.').All(static token => token.Length > 0)
            && !prefix.Any(static c => c is '*' or '>' || char.IsWhiteSpace(c) || char.IsControl(c) || char.IsSurrogate(c));
        Check(valid, nameof(SubjectPrefix), takes, $"\"{prefix}\"");
    }

    private static void Check<T>(bool valid, string option, string takes, T was)
    {
        if (!valid) throw Refuse(option, takes, was);
    }

    private static ArgumentException Refuse<T>(string option, string takes, T was) =>
        new(string.Create(CultureInfo.InvariantCulture, $"{option} {takes}; it was {was}."), option);
}
