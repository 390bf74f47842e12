using System.Collections.Concurrent;
using System.Text.Json;
using Scuttlegen;
using Scuttlegen.Encryption;
using Scuttlegen.Nats;

namespace ReleaseProgram;

/// <summary>
/// A peer of the workshop or the chores, in the older or the newer version of the application. Tests of later releases run it beside their
/// own peers, so its members have only types of the base library. Set the properties, and then call <see cref="OpenAsync"/>.
/// </summary>
public sealed class ApplicationPeer
{
    private readonly ConcurrentQueue<StoreEvent> _events = [];
    private readonly Port _port = new();
    private IOpenStore? _open;

    private interface IOpenStore : IAsyncDisposable
    {
        IGossipStore Store { get; }

        object State { get; }

        string? StateHash { get; }

        Task DispatchAsync(IEnumerable<IGossipAction> actions);

        ValueTask<LogCut?> CutAsync(CutOptions options);

        ValueTask<StateSnapshot> ExportStateAsync();
    }

    /// <summary>One of <c>workshop</c>, <c>older workshop</c>, <c>chores</c> and <c>older chores</c>.</summary>
    public string Application { get; set; } = "workshop";

    /// <summary>The number of the peer's key. The first one is the owner, and all may write.</summary>
    public int Number { get; set; } = 1;

    /// <summary>The log in SQLite; <see langword="null"/> for none.</summary>
    public string? Path { get; set; }

    /// <summary>Whether the peer signs nothing, in a store without an owner.</summary>
    public bool IsUnsigned { get; set; }

    /// <summary>Whether the room has a key.</summary>
    public bool IsEncrypted { get; set; }

    public bool KeepsHistory { get; set; }

    /// <summary>The text of another genesis than the usual one.</summary>
    public string? Invitation { get; set; }

    /// <summary>An exported state with which the store begins. It needs an <see cref="Invitation"/>.</summary>
    public byte[]? Beginning { get; set; }

    /// <summary>Gets each frame that the peer sends: the addressee, or <see langword="null"/> for everybody, and the frame.</summary>
    public Action<byte[]?, byte[]>? Send { get; set; }

    /// <summary>A NATS server with JetStream, which the peer uses with an archive, in place of <see cref="Send"/>.</summary>
    public string? Nats { get; set; }

    /// <summary>The address of a peer to dial, in place of <see cref="Send"/>.</summary>
    public string? Dial { get; set; }

    /// <summary>The store, for reflection.</summary>
    public object Store => Open.Store;

    /// <summary>The source under which the peer writes.</summary>
    public byte[] Self => ToBytes(Open.Store.Source);

    /// <summary>The titles of the jobs or chores, in the order of the state.</summary>
    public IReadOnlyList<string> Titles => Open.State switch
    {
        Workshop workshop => [.. workshop.Jobs.Select(static job => job.Title)],
        Chores chores => [.. chores.Items.Select(static chore => chore.Title)],
        OlderApplication.Workshop workshop => [.. workshop.Titles.Values],
        var chores => [.. ((OlderApplication.Chores)chores).Items.Select(static chore => chore.Title)],
    };

    /// <summary>The state as JSON, without its roles.</summary>
    public string State => JsonSerializer.Serialize(Open.State switch
    {
        Workshop workshop => new { workshop.Jobs, workshop.Wins, Notes = workshop.Notes.ToString(), workshop.Catalogue },
        OlderApplication.Workshop workshop => new { workshop.Titles },
        var chores => chores,
    });

    public string? StateHash => Open.StateHash;

    public long Updates => Open.Store.Statistics.Updates;

    public long UpdatesCut => Open.Store.Statistics.UpdatesCut;

    /// <summary>The names of the properties of the store's health that tell of a problem.</summary>
    public IReadOnlyList<string> Problems =>
    [
        .. from property in typeof(StoreHealth).GetProperties()
           where property.GetValue(Open.Store.Health) is StoreEvent or Exception
           select property.Name,
    ];

    /// <summary>What the store has reported: the type of each event, and for refused frames the reason.</summary>
    public IReadOnlyList<string> Events =>
    [
        .. _events.Select(static happened =>
            happened is FrameRefused refused ? $"{nameof(FrameRefused)} {refused.Refusal}" : happened.GetType().Name),
    ];

    /// <summary>The messages of <see cref="Events"/>.</summary>
    public IReadOnlyList<string> Messages => [.. _events.Select(static happened => happened.Message)];

    private IOpenStore Open => _open ?? throw new InvalidOperationException("The peer is not open.");

    public async Task OpenAsync() => _open = Application switch
    {
        "workshop" => Watch(await WorkshopStore.OpenAsync(Configure)),
        "chores" => Watch(await ChoreStore.OpenAsync(Configure)),
        "older workshop" => Watch(await OlderApplication.WorkshopStore.OpenAsync(Configure)),
        "older chores" => Watch(await OlderApplication.ChoreStore.OpenAsync(Configure)),
        _ => throw new InvalidOperationException($"There is no application '{Application}'."),
    };

    /// <summary>Takes a frame that another peer sent.</summary>
    public void Receive(byte[] frame) => _port.Receiver?.OnFrame(frame);

    /// <summary>Dispatches an action, or several as a group.</summary>
    /// <param name="actions">Each has the name of its type, a space and JSON, such as <c>ChoreAdded {"Title":"Sweep"}</c>.</param>
    public Task DispatchAsync(params string[] actions) => Open.DispatchAsync([.. actions.Select(Parse)]);

    /// <summary>Replaces a part of the workshop's notes, by a short edit.</summary>
    public Task TypeAsync(int start, int count, string text) =>
        Open.DispatchAsync([new Typed(((Workshop)Open.State).Notes.PrepareReplace(start, count, text).ShortFor(Open.Store.Source))]);

    /// <summary>Cuts all updates.</summary>
    /// <returns>The number of the cut, or 0 if there was nothing to cut.</returns>
    public async Task<long> CutAsync(bool forgets, bool givesUpUnreadable)
    {
        var options = new CutOptions { OlderThan = TimeSpan.Zero, GiveUpUnreadable = givesUpUnreadable };
        return (await Open.CutAsync(forgets ? options with { Remember = TimeSpan.Zero } : options))?.Number ?? 0;
    }

    public async Task<byte[]> ExportStateAsync() => (await Open.ExportStateAsync()).Bytes.ToArray();

    public async Task FlushAsync() => await Open.Store.FlushAsync();

    public async Task CloseAsync() => await Open.DisposeAsync();

    private static byte[] ToBytes(Source source)
    {
        var bytes = new byte[Source.Size];
        source.CopyTo(bytes);
        return bytes;
    }

    private StoreOptions Configure(StoreOptions options)
    {
        options = Log.Quick(options) with { KeepsHistory = KeepsHistory };
        var genesis = Invitation is null ? WorkshopRoom.CommonGenesis : Genesis.Parse(Invitation);
        options = IsUnsigned ? options.AllowUnsigned() : (options with { Genesis = genesis }).UseEd25519(Identities.KeyOf(Number));
        if (Beginning is not null) options = options with { Beginning = new StateSnapshot(Beginning) };
        if (IsEncrypted) options = options.UseRoomKey(Identities.RoomKey());
        if (Path is not null) options = options.UseSqlite(Path);
        if (Nats is not null) return options.UseNats(Nats, new NatsArchiveOptions { Timeout = TimeSpan.FromMinutes(1) });
        if (Dial is not null) return options.UseTcp(dial: [Dial]);
        _port.Send = Send;
        return Send is null ? options : options.UseTransport(_port);
    }

    private IGossipAction Parse(string action)
    {
        var parts = action.Split(' ', 2);
        var state = Open.State.GetType();
        var type = state.Assembly.GetType($"{state.Namespace}.{parts[0]}")
            ?? typeof(Genesis).Assembly.GetType($"Scuttlegen.{parts[0]}", throwOnError: true)!;
        return (IGossipAction)JsonSerializer.Deserialize(parts[1], type)!;
    }

    private IOpenStore Watch<TState>(Store<TState> store) => new OpenStore<TState>(store, store.SubscribeToEvents(_events.Enqueue));

    private sealed class OpenStore<TState>(Store<TState> store, IDisposable subscription) : IOpenStore
    {
        public IGossipStore Store => store;

        public object State => store.State!;

        public string? StateHash => store.ComputeStateHash();

        public async Task DispatchAsync(IEnumerable<IGossipAction> actions) => await store.DispatchAsync(actions);

        public ValueTask<LogCut?> CutAsync(CutOptions options) => store.CutAsync(options);

        public ValueTask<StateSnapshot> ExportStateAsync() => store.ExportStateAsync();

        public async ValueTask DisposeAsync()
        {
            await store.DisposeAsync();
            subscription.Dispose();
        }
    }

    private sealed class Port : ITransport, ITransportLink
    {
        public Action<byte[]?, byte[]>? Send { get; set; }

        public ITransportReceiver? Receiver { get; private set; }

        public int MaxFrameBytes => 1024 * 1024;

        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
        {
            Receiver = receiver;
            receiver.OnConnected();
            return ValueTask.FromResult<ITransportLink>(this);
        }

        public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
        {
            Send!(null, frame.ToArray());
            return ValueTask.CompletedTask;
        }

        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
        {
            Send!(ToBytes(peer), frame.ToArray());
            return ValueTask.CompletedTask;
        }

        public ValueTask FlushAsync(CancellationToken cancellationToken = default) => ValueTask.CompletedTask;

        public ValueTask DisposeAsync()
        {
            Receiver = null;
            return ValueTask.CompletedTask;
        }
    }
}
