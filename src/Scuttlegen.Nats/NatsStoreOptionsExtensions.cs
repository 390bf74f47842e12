using System.Runtime.CompilerServices;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Nats;
using Scuttlegen.Nats.Bridge;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>Configures <see cref="StoreOptions"/> to gossip over NATS.</summary>
public static class NatsStoreOptionsExtensions
{
    /// <summary>
    /// Exchanges updates with other peers over a NATS server, with a connection of the store's own. The server need not be running: the
    /// store opens at once, and connects in the background.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="url">The servers, as <see cref="NatsTransportOptions.Url"/>.</param>
    /// <param name="configure">Changes further options. Default <see langword="null"/>: none.</param>
    /// <exception cref="ArgumentException">
    /// An option is invalid; <see cref="ArgumentException.ParamName"/> and the message name it.
    /// </exception>
#pragma warning disable RS0027 // No call fits both overloads with an URL: the archive is not optional, and null means this one.
    public static StoreOptions UseNats(
        this StoreOptions options, string url = "nats://127.0.0.1:4222", Func<NatsTransportOptions, NatsTransportOptions>? configure = null)
#pragma warning restore RS0027
        => UseOwnConnection(options, new NatsTransportOptions { Url = url }, configure, isArchiveBlank: false);

    /// <summary>
    /// Exchanges updates with other peers over NATS, with the settings of a configuration. The address is <c>ConnectionStrings:nats</c>, as
    /// Aspire provides it, or else <c>Nats:Url</c>. The section <c>Nats</c> may also have <c>SubjectPrefix</c>, <c>Authentication</c>,
    /// <c>Tls</c> and <c>Archive</c>, named as in <see cref="NatsTransportOptions"/>. The archive is off if <c>Nats:Archive</c> is missing
    /// or <c>false</c>.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="configuration">The application's configuration, not its section <c>Nats</c>. It is read once.</param>
    /// <param name="configure">Changes the options that were read. Default <see langword="null"/>: none.</param>
    /// <exception cref="ArgumentException">The address is missing, or a setting is unknown or invalid; the message names it.</exception>
    public static StoreOptions UseNatsFrom(
        this StoreOptions options, IConfiguration configuration, Func<NatsTransportOptions, NatsTransportOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        var settings = new NatsConfiguration(configuration);
        return UseOwnConnection(options, settings.Read(), configure, settings.IsArchiveBlank);
    }

    /// <summary>
    /// Exchanges updates with other peers over a NATS server, and keeps them there in JetStream. So a peer also gets what it missed while no
    /// other peer is awake.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="url">The servers, as <see cref="NatsTransportOptions.Url"/>.</param>
    /// <param name="archive">
    /// How the server keeps the updates. To set further options, use <see cref="NatsTransportOptions.Archive"/> instead.
    /// </param>
    /// <exception cref="ArgumentException">
    /// An option is invalid; <see cref="ArgumentException.ParamName"/> and the message name it.
    /// </exception>
    [OverloadResolutionPriority(-1)] // UseNats(url, null) compiled before there were archives.
    public static StoreOptions UseNats(this StoreOptions options, string url, NatsArchiveOptions archive)
    {
        ArgumentNullException.ThrowIfNull(archive);
        return options.UseNats(url, nats => nats with { Archive = archive });
    }

    /// <summary>
    /// Exchanges updates with other peers over a NATS connection that several stores may share. The caller disposes it after the stores.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="shared">The connection.</param>
    public static StoreOptions UseNats(this StoreOptions options, NatsTransport shared) => options.UseTransport(shared);

    /// <summary>
    /// Lets programs that are not peers read parts of the state and dispatch chosen actions, as JSON over the store's NATS connection.
    /// Commands are written in this peer's name, so guard the bridge's subjects with NATS permissions.
    /// </summary>
    /// <param name="options">The store's options. The store also needs <c>UseNats</c>.</param>
    /// <param name="bridge">The values and commands.</param>
    /// <exception cref="ArgumentException">An option is invalid, or the store has a bridge already.</exception>
    public static StoreOptions UseNatsBridge<TState>(this StoreOptions options, NatsBridgeOptions<TState> bridge)
    {
        ArgumentNullException.ThrowIfNull(bridge);
        bridge.Validate();
        return BridgedStore<TState>.Attach(options, bridge.DuplicateWindow, store => new NatsBridge<TState>(bridge, store));
    }

    private static StoreOptions UseOwnConnection(
        StoreOptions options, NatsTransportOptions nats, Func<NatsTransportOptions, NatsTransportOptions>? configure, bool isArchiveBlank)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (configure is not null)
        {
            nats = configure(nats) ?? throw new ArgumentException(
                "configure takes a function that returns options; it returned null.", nameof(configure));
        }

        // Checked here, where the mistake is, and not when the store opens.
        _ = nats.ToClientOptions();
        return options.UseTransport(store =>
        {
            var log = ChooseLog(nats.LoggerFactory, store.LoggerFactory);
            if (isArchiveBlank && nats.Archive is not null) log.CreateLogger<NatsTransport>().ArchiveSettingIsBlank();
            var isShared = log == store.LoggerFactory;
            return new NatsTransport(nats with { LoggerFactory = log }) { ServesOneStore = true, SharesLogWithStore = isShared };
        });

        static ILoggerFactory ChooseLog(ILoggerFactory ofTransport, ILoggerFactory ofStore)
        {
            var unset = new StoreOptions().LoggerFactory;
            var followsStore = ofTransport == unset || ofTransport == NullLoggerFactory.Instance;
            return followsStore && ofStore != unset ? ofStore : ofTransport;
        }
    }
}
