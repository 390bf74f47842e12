using System.Runtime.CompilerServices;
using Scuttlegen.Ed25519;
using Scuttlegen.Sqlite;
using Scuttlegen.Streams;
using Scuttlegen.Tool.Peers;

namespace Scuttlegen.Tool.Logs;

/// <summary>Gets the updates that a running peer holds or receives after its log was copied.</summary>
internal static class PeerFollower
{
    /// <summary>Runs until it is cancelled. If the connection is lost, dials the peer again and again.</summary>
    /// <param name="terminal">Gets a note if a peer on NATS stops answering.</param>
    /// <param name="settings">The store and the peer.</param>
    /// <param name="keys">The keys of the room.</param>
    /// <param name="copy">The copy of its log.</param>
    /// <param name="added">Gets each new update.</param>
    /// <param name="end">Ends the call when it completes, with its exception if it has one.</param>
    /// <param name="cancellationToken">Ends the call, without an exception.</param>
    public static async Task FollowAsync(
        Terminal terminal, LogSettings settings, RoomKeys keys, LogReader copy, Action<LoggedUpdate> added, Task end,
        CancellationToken cancellationToken)
    {
        using var key = Ed25519Key.Create();
        var connection = (await settings.FindPeerAsync(cancellationToken).ConfigureAwait(false)).Connect();
        await using var _ = connection.ConfigureAwait(false);
        var nats = connection as NatsPeerConnection;
        var keeper = await StoreKeeper.OpenAsync(settings.RequireStore(), Configure, cancellationToken).ConfigureAwait(false);
        await using (keeper.ConfigureAwait(false))
        {
            var stopped = end.WaitAsync(cancellationToken);
            await (nats?.WatchAsync(terminal.WriteNote, stopped) ?? stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (end.IsCompleted) await end.ConfigureAwait(false);
        }

        StoreOptions Configure(StoreOptions options)
        {
            options = keys.Configure(settings.Configure(options)) with
            {
                StorageFactory = _ => new FollowedStorage(key.Peer, copy, keys.CreateEncryption(copy.Store), added),
            };
            options = nats?.Configure(options) ?? options.UseTcp(
                dial: [settings.Peer!],
                configure: static tcp => tcp with { Dialled = new StreamConnectionOptions { Direction = StreamDirection.TakeOnly } });
            return settings.Unsigned ? options.AllowUnsigned() : options.UseEd25519(key);
        }
    }

    /// <summary>Begins with the copy, stores nothing, and tells of each new update.</summary>
    private sealed class FollowedStorage(PeerId peer, LogReader copy, RoomEncryption encryption, Action<LoggedUpdate> added)
        : IFeedStorage
    {
        public ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default) =>
            ValueTask.FromResult(Source.NewIncarnation(peer));

        public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => ValueTask.FromResult(0);

        public ValueTask EndReplayAsync(CancellationToken cancellationToken = default) => ValueTask.CompletedTask;

        public async IAsyncEnumerable<StoredBatch> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
        {
            await Task.CompletedTask.ConfigureAwait(false);
            foreach (var batch in copy.ReadBatches())
            {
                cancellationToken.ThrowIfCancellationRequested();
                yield return batch;
            }
        }

        public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) =>
            ValueTask.FromResult<IReadOnlyList<StoredProof>>(copy.ReadProofs());

        public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default) =>
            ValueTask.CompletedTask;

        public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
        {
            var updates = batches.SelectMany(batch => LoggedUpdate.ReadAll(batch, encryption));
            foreach (var update in updates.OrderBy(static update => update.Stamp)) added(update);
            return ValueTask.CompletedTask;
        }

        public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) => ValueTask.FromResult(copy.ReadCut());

        public ValueTask WriteCutAsync(
            StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default) =>
            ValueTask.CompletedTask;

        public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default) => new(result: null);

        public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default) => new([]);

        public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default) =>
            ValueTask.CompletedTask;

        public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default) => ValueTask.CompletedTask;

        public ValueTask DeleteAsync(CancellationToken cancellationToken = default) => ValueTask.CompletedTask;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
