using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The replay table of a <see cref="StoreKeeper"/>, a peer that only stores and relays updates. The table knows no action, and its state
/// never changes.
/// </summary>
/// <param name="name">The name of the store whose updates are kept.</param>
internal class KeeperTable(string name) : ReplayTable<KeeperTable.NoState>
{
    public override string StoreName => name;

    public override ImmutableArray<string> Kinds => [];

    public override ImmutableArray<KindFacts> Facts => [];

    // The contract is part of the fingerprint, and only peers with equal fingerprints compare states. Use a contract that no application
    // has, so that no application compares its state with a keeper's.
    public override string Contract => "scuttlegen keeper 1";

    public override string Rules => "none";

    public override ImmutableArray<Guid> CodeVersions => [];

    public override NoState InitialState => NoState.Instance;

    // Save states although they are empty, because a saved state also describes the feeds. With that description, a keeper opens without
    // reading all batches.
    public override bool CanSaveStates => true;

    internal override bool IsKeeper => true;

    public override void WriteState(NoState state, ref CborWriter writer) => writer.WriteNull();

    public override NoState ReadState(ref CborReader reader) =>
        reader.TryReadNull()
            ? NoState.Instance
            : throw new WireFormatException(WireFormatError.NotAllowed, reader.Position, "A keeper did not write the saved state");

    public override NoState ReadSnapshot(int version, ref CborReader reader)
    {
        reader.SkipRest();
        return NoState.Instance;
    }

    public override void Replay(ReadOnlySpan<LogEntry> entries, ref int position, ref NoState state, ReplayContext context) =>
        position = entries.Length;

    public override NoState Combine(NoState kept, NoState replayed, ulong slices) => replayed;

    public override bool AreIdentical(NoState x, NoState y, ulong slices) => true;

    public override bool RoundTripsExactly(int kind) => throw NoActions();

    public override int GetMaxSize(int kind, object action) => throw NoActions();

    public override void Write(int kind, object action, ref CborWriter writer) => throw NoActions();

    public override object Read(int kind, ref CborReader reader) => throw NoActions();

    private static NotSupportedException NoActions() => new("A keeper has no actions.");

    /// <summary>Takes the place of a state.</summary>
    internal sealed class NoState
    {
        public static NoState Instance { get; } = new();
    }
}
