using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Simulation.Host;

/// <summary>What a disk holds of one store. It is immutable, so a backup is a reference.</summary>
internal sealed record LogContent(Source Self)
{
    public ImmutableList<StoredBatch> Batches { get; init; } = [];

    public ImmutableSortedDictionary<Source, StoredProof> Proofs { get; init; } = ImmutableSortedDictionary<Source, StoredProof>.Empty;

    public ImmutableDictionary<string, byte[]> Values { get; init; } = [];

    public StoredCut? Cut { get; init; }

    public byte[] SavedState { get; init; } = [];

    /// <summary>How many batches the saved state contains, if that was noted.</summary>
    public long? SavedEnd { get; init; }

    public bool IsCopy { get; init; }
}

/// <summary>A process's access to a log. A write takes time before and after it is durable, and the process may die in both.</summary>
internal sealed class LogFile(StrongBox<LogContent> file, Func<Task> work)
    : IFeedStorage, ISavedStates, ICopyAware, IBatchLookup
{
    private LogContent Content => file.Value!;

    public static StrongBox<LogContent> Create(World world, string owner) =>
        new(new LogContent(new Source(SimulatedProcess.KeyOf(owner), (ulong)world.Random.NextInt64())));

    public ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken) => new(Content.Self);

    public ValueTask<string?> DetectCopyAsync(CancellationToken cancellationToken) => new(Content.IsCopy ? "it is a copy" : null);

    // No replay kills a simulated process.
    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken) => new(0);

    public ValueTask EndReplayAsync(CancellationToken cancellationToken) => default;

    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken) => Content.Batches.ToAsyncEnumerable();

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken) => new([.. Content.Proofs.Values]);

    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken) => new(Content.Cut);

    public IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken) => ReadAsync(cancellationToken)
        .Where(batch => !Content.Cut!.Covered.Any(part => part.Source == batch.Source && part.Covers(LastSequenceOf(batch))));

    public ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken) => new(Content.SavedState);

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken) => new(Content.Values.GetValueOrDefault(key));

    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken) =>
        new([.. Content.Values.Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal)]);

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken) =>
        WriteAsync(log => log with
        {
            Self = self,
            IsCopy = log.IsCopy && self == log.Self,
            Proofs = log.Proofs.SetItems(proofs.Select(static proof => KeyValuePair.Create(proof.Source, proof))),
        });

    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken) =>
        WriteAsync(log => log with { Batches = log.Batches.AddRange(batches) });

    public ValueTask WriteCutAsync(StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken) =>
        WriteAsync(log => log with
        {
            Cut = cut,
            SavedEnd = null,
            Batches = log.Batches.RemoveAll(batch => LastSequenceOf(batch) <= forgotten.GetValueOrDefault(batch.Source)),
        });

    public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken) =>
        WriteAsync(log => log with { SavedState = state.ToArray(), SavedEnd = null });

    // Places are used again after a cut, which also removes the note.
    public long End => Content.Batches.Count;

    public ValueTask NoteEndAsync(ReadOnlyMemory<byte> state, long end, CancellationToken cancellationToken) =>
        WriteAsync(log => log with { SavedEnd = end });

    public ValueTask<long?> FindEndAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken) => new(Content.SavedEnd);

    public IAsyncEnumerable<StoredBatch> ReadAfterAsync(long end, CancellationToken cancellationToken) =>
        ReadAsync(cancellationToken).Skip((int)end);

    public IReadOnlyList<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence) =>
    [
        .. from batch in Content.Batches
           let first = BatchHeader.ReadFirstSequence(batch.Header.Span)
           where batch.Source == source && first >= firstSequence && first <= lastSequence
           orderby first
           select batch,
    ];

    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken) =>
        WriteAsync(log => log with { Values = log.Values.SetItem(key, value.ToArray()) });

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken) =>
        WriteAsync(log => log with { Values = log.Values.Remove(key) });

    // The simulated hosts and devices delete their files themselves.
    public ValueTask DeleteAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

    public ValueTask DisposeAsync() => default;

    private static ulong LastSequenceOf(StoredBatch batch) => BatchHeader.Read(batch.Header.Span).LastSequence;

    private async ValueTask WriteAsync(Func<LogContent, LogContent> change)
    {
        await work();
        file.Value = change(Content);
        await work();
    }
}
