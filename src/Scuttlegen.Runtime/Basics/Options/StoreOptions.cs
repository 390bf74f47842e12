using System.ComponentModel;
using System.Collections.Immutable;
using System.Globalization;
using System.Text.Unicode;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The options of a store. They are immutable. Configure them with <c>o =&gt; o with { Room = "kitchen" }</c> or the <c>Use…</c> methods of
/// the packages.
/// </summary>
public sealed record StoreOptions
{
    /// <summary>
    /// The name of the room that this peer joins. Each room is an independent instance of the store, with updates of its own. Default: the
    /// empty name.
    /// </summary>
    public string Room { get; init; } = "";

    /// <summary>
    /// Names the owner of the store. All peers of a store use the same genesis. Peers with another genesis, or without one, never exchange
    /// updates with this peer, even if their <see cref="Room"/> is the same. A storage that was written with another genesis cannot be
    /// opened. Default <see langword="null"/>: the store has no owner. A state with an <see cref="AccessControl"/> needs a genesis. So
    /// does a signed store with a storage or a network, unless it calls <c>WithoutOwner</c>.
    /// </summary>
    public Genesis? Genesis { get; init; }

    /// <summary>
    /// Makes this store compact its log by itself, from time to time: a snapshot of the state then replaces the oldest updates on all
    /// peers. Set this option on one device of the store's owner. On a peer that may not compact, it only reports an overdue compaction.
    /// Default <see langword="null"/>: the log is compacted only when somebody calls <c>CutAsync</c>.
    /// </summary>
    public CutOptions? Cuts
    {
        get => AutomaticCuts?.Options;
        init => AutomaticCuts = value is null ? null : new AutomaticCuts(value);
    }

    internal AutomaticCuts? AutomaticCuts { get; private init; }

    /// <summary>
    /// Makes this store back up its log by itself, and delete old backups. The store needs a SQLite file of its own. Default
    /// <see langword="null"/>: no backups are made.
    /// </summary>
    public Backups.BackupOptions? Backups { get; init; }

    /// <summary>
    /// The state with which the store begins, if its <see cref="Genesis"/> was created with one. At least one peer must set this option
    /// when it opens the store for the first time. That peer sends the state to the others. But if the room is encrypted, no peer sends the
    /// state, because the state itself is not encrypted. Then every peer must set this option. Default <see langword="null"/>.
    /// </summary>
    public StateSnapshot? Beginning { get; init; }

    /// <summary>
    /// Whether this peer keeps the updates that others delete after a compaction of the log (<see cref="CutOptions.Remember"/>). To keep
    /// them, the peer needs a persistent storage, such as SQLite. <see cref="Store{TState}.ReadCoveredHistoryAsync"/> reads the updates.
    /// Default: <see langword="false"/>.
    /// </summary>
    public bool KeepsHistory { get; init; }

    /// <summary>
    /// Whether this peer confirms the updates of a store with <see cref="GossipStoreAttribute.HasAuthority"/>. Set it in one process only.
    /// That process needs the room key, if there is one, and the key that may compact the log: at first that of the owner in the
    /// <see cref="Genesis"/>. In a store without signatures, any peer can claim to be the authority. Default: <see langword="false"/>.
    /// </summary>
    public bool IsAuthority { get; init; }

    /// <summary>Set if a server opens the store as one of its rooms, or for its projections.</summary>
    internal Hosting.StoreHosting? Hosting { get; init; }

    /// <summary>Set by <see cref="StoreOptionsExtensions.WithoutOwner"/>.</summary>
    internal bool NeedsNoOwner { get; init; }

    /// <summary>Set by <see cref="StoreOptionsExtensions.UseMemory"/>.</summary>
    internal bool NeedsNoStorage { get; init; }

    /// <summary>Called when the storage has turned out to belong to the store with this genesis, and to this peer.</summary>
    internal Action<Genesis>? GenesisAccepted { get; init; }

    /// <summary>Opens the store's bridge, if it has one. Its type depends on that of the state.</summary>
    internal object? Bridge { get; init; }

    /// <summary>Set only by a simulation, so that pauses and new incarnations follow from its seed.</summary>
    internal Random? Random { get; init; }

    /// <summary>
    /// A display name, which other peers see. It proves nothing, because any peer can take any name. At most 64 characters; default
    /// <see langword="null"/>.
    /// </summary>
    public string? PeerName { get; init; }

    /// <summary>
    /// The build of the application, shown to other peers (<see cref="PeerInfo.Build"/>): <c>o with { Build = new("board", "2.3") }</c>.
    /// Default <see langword="null"/>: other peers are told nothing, not even the assembly's name.
    /// </summary>
    public ApplicationBuild? Build { get; init; }

    /// <summary>Creates the transport. Default <see langword="null"/>: the store works without other peers.</summary>
    public Func<StoreOptions, ITransport>? TransportFactory { get; init; }

    /// <summary>Whether disposing the store also disposes the transport. Default <see langword="true"/>.</summary>
    public bool OwnsTransport { get; init; } = true;

    /// <summary>
    /// Creates the storage. The store disposes it. Default: <see cref="InMemoryFeedStorage"/>, which keeps nothing after that. A
    /// store with a network must name its storage, which may be <c>UseMemory</c>.
    /// </summary>
    public Func<StoreOptions, IFeedStorage> StorageFactory { get; init; } = NewInMemoryStorage;

    /// <summary>
    /// Creates the signer, which signs this peer's updates and checks the signatures of others. The store disposes it. See
    /// <c>UseEd25519</c> in the package <c>Scuttlegen.Ed25519</c>. Default <see langword="null"/>: nothing is signed.
    /// </summary>
    public Func<StoreOptions, ISigner>? SignerFactory { get; init; }

    /// <summary>
    /// Whether the store signs no updates and accepts only unsigned ones: see <see cref="StoreOptionsExtensions.AllowUnsigned"/>. Default
    /// <see langword="false"/>. A store with a transport needs either this or a signer.
    /// </summary>
    public bool AllowsUnsigned { get; init; }

    /// <summary>
    /// Creates the cipher, which encrypts this peer's updates and decrypts those of others. The store disposes it. See <c>UseRoomKey</c> in
    /// the package <c>Scuttlegen.Encryption</c>. Default <see langword="null"/>: this peer encrypts nothing. It stores and relays encrypted
    /// updates of others, but they change nothing here.
    /// </summary>
    public Func<StoreOptions, IRoomCipher>? RoomCipherFactory { get; init; }

    /// <summary>Configures how the store exchanges updates with other peers.</summary>
    public GossipOptions Gossip { get; init; } = new();

    /// <summary>
    /// Limits how much the store accepts from one source and from one peer. Default: the limits of the protocol, and no limits per second.
    /// </summary>
    public Quotas Quotas { get; init; } = new();

    /// <summary>Authors that are blocked from the start: see <see cref="Store{TState}.Block(PeerId, string)"/>. Default: none.</summary>
    public ImmutableHashSet<PeerId> Blocked { get; init; } = [];

    /// <summary>
    /// How far the logical time of a batch (<see cref="Stamp.Time"/>) may be ahead of the highest logical time that this peer knows. A
    /// batch that is further ahead must wait until other updates have caught up. Otherwise one peer could exhaust the logical clocks of all
    /// peers. With <see cref="GossipStoreAttribute.OrdersByClock"/>, the lead counts from this peer's clock instead, and 100,000 are one
    /// second. Default 2³², which is then about 12 hours; at least 1.
    /// </summary>
    public ulong MaxClockLead { get; init; } = 1UL << 32;

    /// <summary>
    /// How fast the logical time grows with the clock. If a room writes more updates a second than this, its logical time gets ahead of the
    /// clock. Each update of a peer that receives nothing, such as a sensor, then causes a long replay. First set
    /// <see cref="MaxClockLead"/> on all peers to at least this value times 2³⁰. Then set this option on all of them. Default: 4 a second,
    /// but in an encrypted room the clock is not used. If you set this option there, anybody who sees a batch learns when it was written.
    /// A store with <see cref="GossipStoreAttribute.OrdersByClock"/> needs neither option, and ignores rates below 100,000.
    /// 4 to 1,000,000.
    /// </summary>
    public int? LogicalTimePerSecond { get; init; }

    /// <summary>The <see cref="MaxClockLead"/> with which the logical time can follow the clock until 2051.</summary>
    internal static ulong ClockLeadFor(int perSecond) => (ulong)perSecond << 30;

    /// <summary>
    /// How many bytes of updates may be dispatched but not yet durable. Beyond that, <c>Dispatch</c> throws
    /// <see cref="StoreBusyException"/> and <c>DispatchAsync</c> waits. Default 64 MiB; at least 64 KiB.
    /// </summary>
    public long MaxPendingBytes { get; init; } = 64L * 1024 * 1024;

    /// <summary>
    /// How many actions may be signed at a time by asynchronous <see cref="SignerAttribute"/> methods. Signed actions that wait for earlier
    /// ones count, too. Beyond that, <c>DispatchAsync</c> waits before it signs. Default 1,024; at least 1.
    /// </summary>
    public int MaxPendingSignings { get; init; } = 1024;

    /// <summary>
    /// How many bytes of received frames may wait to be processed. Beyond that, frames are dropped and counted, and the store asks other
    /// peers for the updates in them. Default 32 MiB; at least 1 MiB. It must be at least 64 KiB more than
    /// <see cref="GossipOptions.MaxReplyBytes"/>. The frame that fills the inbox is kept, whatever its size.
    /// </summary>
    public int MaxInboxBytes { get; init; } = 32 * 1024 * 1024;

    /// <summary>
    /// How many bytes of attachments this store keeps on the device. Beyond that, it evicts the files that were used longest ago, but none
    /// that is pinned, being read or not uploaded yet. Default 1 GiB; not negative.
    /// </summary>
    public long MaxAttachmentBytes { get; init; } = 1024 * 1024 * 1024;

    /// <summary>
    /// Where attachments are uploaded and fetched. A <c>RoomSet</c> sets it, and so does <c>UseAttachmentHost</c>. Default
    /// <see langword="null"/>: files stay on this device.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Attachments.IAttachmentServer? AttachmentServer { get; init; }

    /// <summary>A host's copy of the whole log, with which an empty storage begins. A <c>RoomSet</c> sets it. Default: none.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public ReadOnlyMemory<byte> FirstLog { get; init; }

    /// <summary>
    /// Whether a new storage leaves out the rejected updates that this key has made with an earlier one. A <c>RoomSet</c> sets it, because
    /// it forgets a room only after these were dismissed or discarded. Default <see langword="false"/>.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool DismissesEarlierRejections { get; init; }

    /// <summary>
    /// Whether the sync status counts only the transport's archive as the other side. Updates are then pending until the archive has them,
    /// and the store is offline while the archive does not answer, even if other peers do. That needs an archive, and a store without an
    /// authority. Default <see langword="null"/>: it is on in every such store.
    /// </summary>
    public bool? SyncRequiresArchive { get; init; }

    /// <summary>
    /// Whether peers with this peer's own key count for the sync status. Set it if several instances of a service have one key and a
    /// storage each. It is refused with a storage that tabs share. Default <see langword="false"/>: such a peer may be on this device.
    /// </summary>
    public bool SyncsWithSameKey { get; init; }

    /// <summary>
    /// Whether to check that reducers commute if they declare it (<see cref="ReducerAttribute.Commutes"/>). The store can apply late
    /// updates of such reducers to the newest state, without a replay of the updates that follow them. With this option it also replays,
    /// and raises <see cref="CommutationBroken"/> if the two states differ. This is slow, so use it for tests and debugging. Default
    /// <see langword="false"/>.
    /// </summary>
    public bool CheckCommuting { get; init; }

    /// <summary>
    /// How long disposing waits for the network. Storing the dispatched actions may take longer. Default 5 s; 0 to 1 h.
    /// </summary>
    public TimeSpan CloseTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Where the store logs. Default: the application's logger factory, if the store is registered for dependency injection. Otherwise
    /// each warning and error is printed once to the standard error stream. <c>NullLoggerFactory.Instance</c> turns that off.
    /// </summary>
    public ILoggerFactory LoggerFactory { get; init; } = LastResortLog.Instance;

    /// <summary>The clock and timers. Default <see cref="TimeProvider.System"/>.</summary>
    public TimeProvider TimeProvider { get; init; } = TimeProvider.System;

    /// <summary>
    /// Decides whether to replay the log when a store is opened. Only called if the process died during the last replay, for example
    /// because a reducer recursed without end. The argument says how many replays in a row have ended like this. If the function returns
    /// <see langword="false"/>, the store opens with its history halted (<see cref="HistoryHalted"/>): it stores and relays updates, and
    /// they can be read, but they do not change the state. Default: replays again. The crash is logged in either case.
    /// </summary>
    public Func<int, bool> ReplayAfterCrash { get; init; } = static _ => true;

    /// <summary>
    /// Receives the progress while the store opens and computes its state from the stored updates: from 0 to 1, at most a hundred times.
    /// Opening takes long only if the history is long and there is no saved state that the same code has computed. Default
    /// <see langword="null"/>: the progress is not reported.
    /// </summary>
    public IProgress<double>? OpeningProgress { get; init; }

    internal static readonly Func<StoreOptions, IFeedStorage> NewInMemoryStorage = static _ => new InMemoryFeedStorage();

    /// <summary>Whether the log ends with this store.</summary>
    internal bool HasNoStorage => StorageFactory == NewInMemoryStorage;

    /// <summary>
    /// Creates the storage. The default storage is told not to keep any batches, which saves memory: only this store uses it, so no later
    /// opening could read them.
    /// </summary>
    internal IFeedStorage CreateStorage() => HasNoStorage ? new InMemoryFeedStorage(isOpenedOnce: true) : StorageFactory(this);

    /// <summary>Whether the log is the place to report refused own updates. A host gives the verdict to its caller instead.</summary>
    internal bool LogsRefusals => Hosting is null && LoggerFactory is not NullLoggerFactory;

    /// <summary>Call this for a store that has a network.</summary>
    /// <exception cref="ArgumentException">The options name no storage.</exception>
    internal void RequireStorage()
    {
        if (!HasNoStorage || NeedsNoStorage) return;
        throw new ArgumentException(
            "The store has a network, but no storage, so updates that no other peer has yet would end with this program. "
            + "Add UseSqlite(path), or UseIndexedDb(name) in a browser. If that loss is fine, add UseMemory().",
            nameof(StorageFactory));
    }

    /// <summary>Checks every option.</summary>
    /// <exception cref="ArgumentException">
    /// The value of an option is not allowed, or two options contradict each other. The message names the options.
    /// </exception>
    internal void Validate()
    {
        NotNull(Room, nameof(Room));
        NotNull(StorageFactory, nameof(StorageFactory));
        NotNull(Gossip, nameof(Gossip));
        NotNull(LoggerFactory, nameof(LoggerFactory));
        NotNull(ReplayAfterCrash, nameof(ReplayAfterCrash));
        NotNull(TimeProvider, nameof(TimeProvider));
        Option.Require(Utf16.IsValid(Room), nameof(Room), "text without lone surrogates", "text with a lone surrogate");
        RequireName(PeerName, nameof(PeerName));
        RequireName(Build?.Name, $"{nameof(Build)}.{nameof(ApplicationBuild.Name)}");
        RequireName(Build?.Version, $"{nameof(Build)}.{nameof(ApplicationBuild.Version)}");
        Option.Require(MaxClockLead >= 1, nameof(MaxClockLead), "at least 1", MaxClockLead);
        if (LogicalTimePerSecond is { } rate)
        {
            Option.Require(rate is >= 4 and <= 1_000_000, nameof(LogicalTimePerSecond), "4 to 1,000,000", rate);
            Option.Require(
                MaxClockLead >= ClockLeadFor(rate),
                nameof(MaxClockLead),
                $"at least {ClockLeadFor(rate)} on every peer if {nameof(LogicalTimePerSecond)} is {rate}",
                MaxClockLead);
        }

        Option.Require(MaxPendingBytes >= 64 * 1024, nameof(MaxPendingBytes), "at least 65,536 bytes", MaxPendingBytes);
        Option.Require(MaxAttachmentBytes >= 0, nameof(MaxAttachmentBytes), "not negative", MaxAttachmentBytes);
        Option.Require(MaxPendingSignings >= 1, nameof(MaxPendingSignings), "at least 1", MaxPendingSignings);
        Option.Require(MaxInboxBytes >= 1024 * 1024, nameof(MaxInboxBytes), "at least 1,048,576 bytes", MaxInboxBytes);
        Option.Require(
            CloseTimeout >= TimeSpan.Zero && CloseTimeout <= TimeSpan.FromHours(1), nameof(CloseTimeout), "0 to 1 h", CloseTimeout);
        Gossip.Validate();
        Cuts?.Validate();
        Backups?.Validate();
        if (Beginning is { } beginning && Genesis?.Beginning?.Root != beginning.Root)
        {
            throw new ArgumentException(
                "The genesis was not created from this state. Use the genesis that Genesis.CreateFrom has returned for it.",
                nameof(Beginning));
        }

        NotNull(Quotas, nameof(Quotas));
        Quotas.Validate();
        NotNull(Blocked, nameof(Blocked));
        if (SignerFactory is not null && AllowsUnsigned)
        {
            throw new ArgumentException(
                "The options contain both a signer and AllowUnsigned. "
                + "A store accepts either signed updates or unsigned ones, never both. Remove one of the two options.",
                nameof(AllowsUnsigned));
        }

        if (TransportFactory is not null && SignerFactory is null && !AllowsUnsigned)
        {
            throw new ArgumentException(
                "The store has a transport, but neither a signer nor AllowUnsigned. "
                + "Sign updates with o.UseEd25519() (package Scuttlegen.Ed25519), so that no peer can write in the name of another. "
                + "If all peers trust one another, you can call o.AllowUnsigned() instead. "
                + "A log that already has unsigned updates needs that call. All peers of a store must choose the same.",
                nameof(SignerFactory));
        }

        Option.Require(
            MaxInboxBytes >= Gossip.MaxReplyBytes + (64 * 1024),
            nameof(MaxInboxBytes),
            $"at least 65,536 bytes more than {nameof(GossipOptions.MaxReplyBytes)} ({Gossip.MaxReplyBytes})",
            MaxInboxBytes);
    }

    private static void NotNull(object? value, string option) => Option.Require(value is not null, option, "set", "null");

    private static void RequireName(string? name, string option)
    {
        const int most = HeartbeatMessage.MaxNameLength;
        Option.Require(name is not { Length: > most }, option, $"at most {most} characters long", name);
        Option.Require(name is null || Utf16.IsValid(name), option, "text without lone surrogates", "text with a lone surrogate");
    }
}

/// <summary>Configures <see cref="StoreOptions"/>.</summary>
public static class StoreOptionsExtensions
{
    /// <summary>Signs this peer's updates, and accepts only updates that their authors have signed.</summary>
    /// <param name="options">The store's options.</param>
    /// <param name="create">Called when the store is opened. The store disposes the result.</param>
    public static StoreOptions UseSigner(this StoreOptions options, Func<StoreOptions, ISigner> create)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(create);
        return options with { SignerFactory = create };
    }

    /// <summary>
    /// Signs no updates, and accepts only unsigned ones. Anybody who reaches the transport can then write in any peer's name. With a forged
    /// proof that a peer's feed has forked, anybody can also cut off that peer's updates. Use this only in tests, or if all peers trust one
    /// another and the transport keeps others out. A peer that signs refuses the updates of peers that do not sign, and the other way
    /// round.
    /// </summary>
    /// <param name="options">The store's options.</param>
    public static StoreOptions AllowUnsigned(this StoreOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return options with { AllowsUnsigned = true };
    }

    /// <summary>
    /// Lets a signed store open without a genesis. Nobody can then compact its log or erase data. Any two such stores with the same name
    /// and room share their data when they meet. A log cannot get an owner later, so it needs this call at each opening.
    /// </summary>
    /// <param name="options">The store's options.</param>
    public static StoreOptions WithoutOwner(this StoreOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return options with { NeedsNoOwner = true };
    }

    /// <summary>
    /// Keeps the log only in memory, although the store has a network. An update that no other peer or archive has when the store closes
    /// is lost, even if <c>DispatchAsync</c> has completed.
    /// </summary>
    /// <param name="options">The store's options.</param>
    public static StoreOptions UseMemory(this StoreOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return options with { StorageFactory = StoreOptions.NewInMemoryStorage, NeedsNoStorage = true };
    }

    /// <summary>
    /// Encrypts this peer's updates, and decrypts those that others have encrypted. Unencrypted updates are accepted, too.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="create">Called when the store is opened. The store disposes the result.</param>
    public static StoreOptions UseRoomCipher(this StoreOptions options, Func<StoreOptions, IRoomCipher> create)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(create);
        return options with { RoomCipherFactory = create };
    }

    /// <summary>
    /// Exchanges updates with other peers over <paramref name="transport"/>. Several stores may share the transport. The caller disposes
    /// it.
    /// </summary>
    public static StoreOptions UseTransport(this StoreOptions options, ITransport transport)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(transport);
        return options with { TransportFactory = _ => transport, OwnsTransport = false };
    }

    /// <summary>
    /// Exchanges updates with other peers over a transport that is created when the store is opened, and disposed with the store.
    /// </summary>
    public static StoreOptions UseTransport(this StoreOptions options, Func<StoreOptions, ITransport> create)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(create);
        return options with { TransportFactory = create, OwnsTransport = true };
    }

    /// <summary>
    /// Exchanges updates with other peers over several media at once, for example over NATS with servers and over WebSockets with browsers:
    /// <c>o.UseTransports(o => o.UseNats(url), o => o.UseTcp(dial: addresses))</c>. The store relays the updates that arrive over one
    /// medium to the other media.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="media">Functions that each set one transport. The store ignores any other options that they set.</param>
    /// <exception cref="ArgumentException">There is no function, or one sets no transport.</exception>
    public static StoreOptions UseTransports(this StoreOptions options, params Func<StoreOptions, StoreOptions>[] media)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(media);
        if (media.Length == 0)
            throw new ArgumentException("UseTransports takes at least one function that sets a transport.", nameof(media));

        // Check the functions now. Otherwise a mistake would only show when the store is opened.
        if (media.Any(medium => Configure(options, medium).Bridge != options.Bridge))
            throw new ArgumentException("A function of UseTransports adds a bridge. Add it after UseTransports instead.", nameof(media));
        return options.UseTransport(o => Join([.. media.Select(medium => Configure(o, medium))]));

        static StoreOptions Configure(StoreOptions options, Func<StoreOptions, StoreOptions> medium) =>
            medium(options with { TransportFactory = null }) is { TransportFactory: not null } configured
                ? configured
                : throw new ArgumentException(
                    "Each function of UseTransports must set a transport, for example with UseNats.", nameof(media));

        static JoinedTransport Join(StoreOptions[] configured)
        {
            var created = new List<(ITransport, bool)>(configured.Length);
            try
            {
                foreach (var one in configured) created.Add((one.TransportFactory!(one), one.OwnsTransport));
                return new JoinedTransport([.. created]);
            }
            catch
            {
                // Dispose the transports that were created before the failure. This function is synchronous, so it does not wait for that.
                _ = new JoinedTransport([.. created]).DisposeAsync().AsTask();
                throw;
            }
        }
    }
}
