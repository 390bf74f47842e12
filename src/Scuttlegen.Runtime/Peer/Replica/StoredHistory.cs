using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Replays a stored log for a test. It needs no signing key, takes no turn, and ignores the saved state.</summary>
internal static class StoredHistory
{
    /// <exception cref="InvalidDataException">An update or the snapshot cannot be read.</exception>
    public static async Task<History<TState>> ReadAsync<TState>(
        ReplayTable<TState> table, StoreOptions options, IFeedStorage storage, Predicate<string> mayBeUnknown)
    {
        var store = options.Genesis is { } genesis
            ? StoreId.Create(table.StoreName, options.Room, genesis)
            : StoreId.Create(table.StoreName, options.Room);
        await storage.OpenAsync(store).ConfigureAwait(false);
        var cut = await storage.ReadCutAsync().ConfigureAwait(false);
        var proofs = await storage.ReadProofsAsync().ConfigureAwait(false);
        List<StoredBatch> batches = [];
        var stored = cut is null ? storage.ReadAsync() : storage.ReadAfterCutAsync();
        await foreach (var batch in stored.ConfigureAwait(false)) batches.Add(batch);

        var self = Source.NewIncarnation(PeerId.NewRandom());
        var signatureSize = batches.Select(static batch => batch.Signature.Length).Append(SignatureSizeOf(cut)).Max();
        using var signer = signatureSize == 0 ? null : new TrustingSigner(self.Peer, signatureSize);
        using var cipher = options.RoomCipherFactory?.Invoke(options);
        options = options with { IsAuthority = false };
        var replica = new Replica<TState>(table, store, self, options, new Random(0), signer: signer, cipher: cipher)
        {
            HasNoTransport = true,
        };
        if (cut is not null) replica.LoadCut(cut);
        foreach (var proof in proofs) replica.LoadProof(proof);
        foreach (var batch in batches) replica.Load(batch);
        replica.Loaded();

        if (replica.Completeness.Describe() is { } gap) throw new InvalidDataException($"The state is incomplete: {gap}");
        var history = replica.GetHistory();
        RequireReadable(history, replica, mayBeUnknown);
        return history;
    }

    private static int SignatureSizeOf(StoredCut? cut)
    {
        if (cut is not { IsLost: false }) return 0;
        var reader = new CborReader(cut.Record.Span);
        return CutChain.Read(ref reader).Cut.Signature.Length;
    }

    private static void RequireReadable<TState>(History<TState> history, Replica<TState> replica, Predicate<string> mayBeUnknown)
    {
        for (var index = 0; index < history.Count; index++)
        {
            if (history.EntryAt(index).Cause is not { IsUnreadable: true } cause) continue;

            // With an authority, the confirmed state ends before an unknown kind. Other stores go on after it.
            if (replica.Order is null && cause is { Reason: UnappliedReason.UnknownKind, Kind: { } kind } && mayBeUnknown(kind)) continue;

            // No build applies an update that the authority has rejected.
            UnappliedCause? rejection = null;
            replica.Order?.TryGetVerdict(history[index].Stamp, out rejection);
            if (rejection is null) throw new InvalidDataException($"Update {index + 1} cannot be read. {cause.Message}");
        }
    }

    /// <summary>Accepts the stored signatures, which were checked when they arrived. Its replica never stores or sends anything.</summary>
    private sealed class TrustingSigner(PeerId peer, int signatureSize) : ISigner
    {
        public int SignatureSize => signatureSize;

        public PeerId Peer => peer;

        public void Sign(ReadOnlySpan<byte> message, Span<byte> signature) => signature.Clear();

        public bool Verify(PeerId author, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature) => true;

        public void Dispose()
        {
        }
    }
}
