using Scuttlegen.Tests;

namespace Scuttlegen.Cuts.Tests;

/// <summary>A storage that calls a function before it writes a cut.</summary>
internal class CutDisk(PeerId? peer = null) : ForwardingStorage(new InMemoryFeedStorage(peer ?? PeerId.NewRandom()))
{
    public Func<Task>? WritingCut { get; set; }

    public override async ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default)
    {
        if (WritingCut is { } writing) await writing();
        await Inner.WriteCutAsync(cut, forgotten, cancellationToken);
    }
}

/// <summary>A storage that keeps a saved state.</summary>
internal sealed class SavingDisk(PeerId peer) : CutDisk(peer), ISavedStates
{
    /// <summary>With this many new updates, a store saves its state when it is closed.</summary>
    public const int UpdatesToSave = 1000;

    private byte[] _state = [];

    public bool HasState => _state.Length > 0;

    public ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) => new(_state);

    public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default)
    {
        _state = state.ToArray();
        return ValueTask.CompletedTask;
    }
}
