using System.Buffers.Binary;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>Keeps the patch to a host's last cut, because most devices ask for it only after the room was closed.</summary>
internal sealed class PatchSaver<TState>(ModuleContext context, CutChoice<TState> cuts, SnapshotTransfer snapshots) : Module
{
    // It begins with the key of the confirmed state, so a cut that prunes deletes it.
    private const string Key = "order/state-patch";

    /// <summary>Offers the stored patch if it belongs to the loaded cut.</summary>
    public async ValueTask OpenAsync(IKeyValueStorage storage, CancellationToken cancellationToken)
    {
        if (cuts.Current?.Chain is not { } cut) return;

        var stored = await storage.ReadValueAsync(Key, cancellationToken).ConfigureAwait(false);
        if (stored?.Length > sizeof(ulong) && BinaryPrimitives.ReadUInt64BigEndian(stored) == cut.Hash.Prefix)
            snapshots.OfferPatch(stored.AsMemory(sizeof(ulong)));
    }

    public override void CutBegun()
    {
        if (cuts.Current is not { Patch: { } patch } cut) return;

        var value = new byte[sizeof(ulong) + patch.Length];
        BinaryPrimitives.WriteUInt64BigEndian(value, cut.Chain.Hash.Prefix);
        patch.CopyTo(value, sizeof(ulong));
        context.Output.Values = [.. context.Output.Values, (Key, value)];
    }
}
