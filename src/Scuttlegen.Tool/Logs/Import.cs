using System.Collections.Immutable;
using Scuttlegen.Ed25519;
using Scuttlegen.Sqlite;
using Scuttlegen.Streams;

namespace Scuttlegen.Tool.Logs;

/// <summary>Writes checked actions as new updates: into a file, or through a running peer.</summary>
/// <param name="terminal">Shows the progress.</param>
/// <param name="settings">The store.</param>
/// <param name="keys">The keys of the room.</param>
/// <param name="key">Signs the updates; <see langword="null"/> if the store has no signatures.</param>
/// <param name="actions">The actions.</param>
internal sealed class Import(
    Terminal terminal, ImportCommand.Settings settings, RoomKeys keys, Ed25519Key? key, List<(string Kind, byte[] Payload)> actions)
{
    /// <summary>Whether the log or the peer may hold some of the actions.</summary>
    public bool HasWritten { get; private set; }

    /// <summary>Writes all actions or none.</summary>
    public async Task IntoFileAsync(string path, CancellationToken cancellationToken)
    {
        var transaction = new ImportTransaction(new SqliteFeedStorage(path), key is null ? null : new FileKeyStore(settings.Key!));
        var store = await OpenAsync(options => options with { StorageFactory = _ => transaction }, cancellationToken).ConfigureAwait(false);
        await using var _ = store.ConfigureAwait(false);
        await DispatchAllAsync(store, cancellationToken).ConfigureAwait(false);
        await store.FlushAsync(cancellationToken).ConfigureAwait(false);
        await transaction.CommitAsync(terminal.WriteNote).ConfigureAwait(false);
        HasWritten = true;
    }

    /// <summary>Ends when the peer has all actions.</summary>
    public async Task IntoPeerAsync(CancellationToken cancellationToken)
    {
        var peer = await settings.FindPeerAsync(cancellationToken).ConfigureAwait(false);
        var connection = peer.Connect();
        await using var _ = connection.ConfigureAwait(false);
        var store = await OpenAsync(connection.Configure, cancellationToken).ConfigureAwait(false);
        await using var __ = store.ConfigureAwait(false);

        // With the times of the peer's updates, the new ones get their places after them.
        await terminal
            .WithProgressAsync(
                "Fetching", report => connection.SynchroniseAsync(store, StreamDirection.TakeOnly, report, cancellationToken))
            .ConfigureAwait(false);
        if (actions.Count == 0) return;
        await DispatchAllAsync(store, cancellationToken).ConfigureAwait(false);
        HasWritten = true;
        await new PeerDelivery(terminal, peer, settings, keys, store).RunAsync(connection, (ulong)actions.Count, cancellationToken)
            .ConfigureAwait(false);
    }

    private Task<ImportedStore> OpenAsync(Func<StoreOptions, StoreOptions> connect, CancellationToken cancellationToken)
    {
        ImmutableArray<string> kinds = [.. actions.Select(static action => action.Kind).Distinct().Order(StringComparer.Ordinal)];
        return ImportedStore.OpenAsync(settings.RequireStore(), kinds, Configure, cancellationToken);

        StoreOptions Configure(StoreOptions options)
        {
            // An import into a peer succeeds only when that peer has all updates, so it needs no storage of its own.
            options = connect(keys.Configure(settings.Configure(options.UseMemory())));
            return key is null ? options.AllowUnsigned() : options.UseEd25519(key);
        }
    }

    private Task DispatchAllAsync(ImportedStore store, CancellationToken cancellationToken) =>
        terminal.WithProgressAsync("Importing", async report =>
        {
            foreach (var (index, (kind, payload)) in actions.Index())
            {
                cancellationToken.ThrowIfCancellationRequested();
                await store.DispatchAsync(kind, payload, cancellationToken).ConfigureAwait(false);
                if (index % 1024 == 0) report((double)index / actions.Count);
            }
        });
}
