using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Scuttlegen.Bridging;

namespace Scuttlegen.Runtime;

/// <summary>A store, as seen by a package that offers it to programs that are not peers. Any thread may call its members.</summary>
/// <typeparam name="TState">The store's state.</typeparam>
internal sealed class BridgedStore<TState>
{
    private readonly StoreDriver<TState> _driver;
    private readonly BridgeModule _module;
    private readonly ActionKinds<TState> _kinds;
    private readonly CarefulLogger _logger;
    private readonly ConcurrentDictionary<string, bool> _staleKinds = [];

    // The commands whose updates are not durable yet. The store's lock guards it.
    private readonly Dictionary<UInt128, Task> _running = [];

    internal BridgedStore(StoreDriver<TState> driver, ITransport? transport, BridgeModule module)
    {
        (_driver, _module, _kinds) = (driver, module, new ActionKinds<TState>(driver.Table));
        _logger = new CarefulLogger(driver.Options.LoggerFactory.CreateLogger($"Scuttlegen.{driver.Table.StoreName}"));
        Transports = [.. Flatten(transport)];
        Peer = driver.Self.Peer;

        static IEnumerable<ITransport> Flatten(ITransport? one) =>
            one is JoinedTransport joined ? joined.Transports.SelectMany(Flatten) : one is null ? [] : [one];
    }

    /// <summary>The store's options.</summary>
    public StoreOptions Options => _driver.Options;

    /// <summary>The store's transports.</summary>
    public IReadOnlyList<ITransport> Transports { get; }

    /// <summary>The peer in whose name commands are written.</summary>
    public PeerId Peer { get; }

    /// <summary>A number that is higher at each opening of the storage.</summary>
    public long Run => _module.Run;

    /// <summary>Whether the storage outlasts the process.</summary>
    public bool IsDurable => _module.IsDurable;

    /// <inheritdoc cref="Store{TState}.State"/>
    public TState State => _driver.State;

    /// <inheritdoc cref="Store{TState}.Health"/>
    public StoreHealth Health => _driver.GetHealth();

    /// <summary>Returns options whose store starts a bridge when it opens, and disposes it after its last update is stored.</summary>
    /// <param name="options">The store's options.</param>
    /// <param name="duplicateWindow">The least time for which the id of a command is kept.</param>
    /// <param name="start">Starts the bridge. If it throws, the opening fails.</param>
    /// <exception cref="ArgumentException">The options have a bridge already.</exception>
    public static StoreOptions Attach(StoreOptions options, TimeSpan duplicateWindow, Func<BridgedStore<TState>, IAsyncDisposable> start)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(start);
        return options.Bridge is null
            ? options with { Bridge = new BridgeOpening<TState>(duplicateWindow, start) }
            : throw new ArgumentException("A store has one bridge. Add all values and commands to that one.", nameof(options));
    }

    /// <summary>Calls a function after each change of the state, on the thread that made the change.</summary>
    public IDisposable Subscribe(Action<TState> subscriber) => _driver.Notifier.Subscribe(subscriber, Delivery.Immediate);

    /// <summary>Shows a problem of the bridge in the store's health. Pass <see langword="null"/> when it has ended.</summary>
    public void Report(string? problem) => _driver.Access.Announce(() => _module.Problem = problem);

    /// <summary>Dispatches a command, unless its id is known, and completes when its update is durable.</summary>
    /// <param name="id">The id that the sender has chosen.</param>
    /// <param name="request">The bytes of the request. Only a checksum is kept.</param>
    /// <param name="prepare">Makes the action from the current state. It runs under the store's lock.</param>
    /// <returns>
    /// Whether the id was known, and whether it belongs to another request. With a refusal, neither an update nor the id was stored.
    /// </returns>
    /// <exception cref="StoreBusyException">The store is unhealthy, keeps too many ids, or has lost some.</exception>
    /// <exception cref="StoreFaultedException">The store stopped. The update may be stored nevertheless.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed. The update may be stored nevertheless.</exception>
    public async Task<(bool IsRepeated, bool IsConflict, UnappliedCause? Refusal)> DispatchOnceAsync(
        string id, ReadOnlyMemory<byte> request, Func<TState, IGossipAction> prepare)
    {
        ArgumentNullException.ThrowIfNull(prepare);
        var result = await ParseAndDispatchOnceAsync(id, request, () => prepare, readsState: true).ConfigureAwait(false);
        return (result.IsRepeated, result.IsConflict, result.Refusal);
    }

    /// <summary>Does the same as <see cref="DispatchOnceAsync"/>, but first parses a new command outside the store's lock.</summary>
    /// <param name="id">The id that the sender has chosen.</param>
    /// <param name="request">The bytes of the request. Only a checksum is kept.</param>
    /// <param name="parse">Returns the function that makes the action.</param>
    /// <param name="readsState">Whether that function may depend on the state.</param>
    /// <returns>The same, and whether a refused action is too large for an update.</returns>
    /// <inheritdoc cref="DispatchOnceAsync" path="/exception"/>
    public async Task<(bool IsRepeated, bool IsConflict, bool IsTooLarge, UnappliedCause? Refusal)> ParseAndDispatchOnceAsync(
        string id, ReadOnlyMemory<byte> request, Func<Func<TState, IGossipAction>> parse, bool readsState)
    {
        ArgumentNullException.ThrowIfNull(parse);
        var key = Encoding.UTF8.GetBytes(id);
        var receipt = new CommandReceipt(
            BinaryPrimitives.ReadUInt128BigEndian(SHA256.HashData(key)),
            BinaryPrimitives.ReadUInt32BigEndian(HMACSHA256.HashData(key, request.Span)));
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        while (_driver.Access.Read(_ => _running.TryAdd(receipt.Id, ended.Task) ? null : _running[receipt.Id]) is { } earlier)
            await earlier.ConfigureAwait(false);
        var command = new CommandDispatch<TState>(_driver, _kinds, _module.Receipts, receipt);
        try
        {
            if (_driver.Access.Read(_ => FindContent(receipt.Id)) is { } content) return (true, content != receipt.Content, false, null);
            command.ThrowIfUnhealthy();
            if (await command.RunAsync(parse(), preparesUnderLock: readsState).ConfigureAwait(false) is { Refusal: { } refusal })
                return (false, false, refusal.Details.Invalid == InvalidValue.LargeAction, refusal);
            if (readsState && command.StaleKind is { } kind && _staleKinds.TryAdd(kind, true)) _logger.PreparedFromOutdatedState(kind);
            return default;
        }
        catch (ActionRefusedException ofAnotherStore)
        {
            return (false, false, false, ofAnotherStore.Cause);
        }
        finally
        {
            using (_driver.Access.Gate.Enter()) _running.Remove(receipt.Id);
            ended.SetResult();
        }
    }

    private uint? FindContent(UInt128 id)
    {
        // A store that has stopped may hold receipts of updates that it could not store.
        _driver.ThrowIfUnusable();
        var content = _module.Receipts.Find(id);
        return content is null && _module.Receipts.Problem is { } problem ? throw new StoreBusyException(problem) : content;
    }
}
