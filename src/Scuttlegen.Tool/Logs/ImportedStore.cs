using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Logs;

/// <summary>A store that writes encoded actions, without the code of the store.</summary>
internal sealed class ImportedStore : Store<KeeperTable.NoState>
{
    private readonly Dictionary<string, int> _kinds;

    private ImportedStore(OpenStore<KeeperTable.NoState> open, ImmutableArray<string> kinds)
        : base(open) => _kinds = kinds.Index().ToDictionary(static kind => kind.Item, static kind => kind.Index, StringComparer.Ordinal);

    /// <param name="name">The name of the store.</param>
    /// <param name="kinds">The kinds of the actions to write.</param>
    /// <param name="configure">Sets the options.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public static async Task<ImportedStore> OpenAsync(
        string name, ImmutableArray<string> kinds, Func<StoreOptions, StoreOptions> configure, CancellationToken cancellationToken)
    {
        var table = new Table(name, kinds);
        return new(await OpenStore<KeeperTable.NoState>.OpenAsync(table, configure, cancellationToken).ConfigureAwait(false), kinds);
    }

    /// <summary>Writes an action. Waits while too many are not stored yet.</summary>
    /// <param name="kind">One of the kinds.</param>
    /// <param name="payload">The canonical bytes of the action.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public async ValueTask DispatchAsync(string kind, byte[] payload, CancellationToken cancellationToken)
    {
        try
        {
            DispatchCore(_kinds[kind], payload);
        }
        catch (StoreBusyException)
        {
            await DispatchCoreAsync(_kinds[kind], payload, cancellationToken).ConfigureAwait(false);
        }
    }

    private sealed class Table(string name, ImmutableArray<string> kinds) : KeeperTable(name)
    {
        public override ImmutableArray<string> Kinds => kinds;

        public override ImmutableArray<KindFacts> Facts { get; } = [.. kinds.Select(static _ => new KindFacts(0, 0))];

        public override bool RoundTripsExactly(int kind) => true;

        public override int GetMaxSize(int kind, object action) => ((byte[])action).Length;

        public override void Write(int kind, object action, ref CborWriter writer) => writer.WriteRaw((byte[])action);
    }
}
