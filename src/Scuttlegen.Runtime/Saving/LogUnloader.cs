using Scuttlegen.Gossip;
using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// Keeps the memory of a hosted room from growing with its log. Whenever enough batches are new, it leaves them to the storage, and takes
/// the state. Once the effects have passed that state, it is saved, and the confirmed order goes on from it as after an opening.
/// </summary>
internal sealed class LogUnloader<TState>(Replica<TState> replica, IBatchLookup lookup, long maxBytes) : Module
{
    private readonly StoredBatches _storage = new(lookup.Read) { MaxBytes = maxBytes };
    private ulong _checkedDigest;
    private bool _isStateDue;
    private (TakenState<TState> State, ConfirmationChain? Chain, ulong? Position)? _taken;

    public override void CutBegun() => _taken = null;

    public override void TurnStored(TimeSpan now)
    {
        // The results of jobs may have added batches since the turn.
        if (replica.Output.HasDataToStore || replica.HasUnprovableBatches) return;
        var order = replica.Order;
        _isStateDue |= TryUnloadBatches();
        if (_isStateDue && _taken is null && order is null or { IsShown: true } && TakenState<TState>.Of(replica, lookup) is { } state)
        {
            _taken = (state, order?.Chain, order?.Shown.End.Position);
            _isStateDue = false;
        }

        if (_taken is not var (taken, chain, position) || order?.KeepFrom < position || order is { IsShown: false }) return;
        _taken = null;
        _isStateDue |= order?.Chain != chain;
        if (order?.Chain == chain) GoOnFrom(taken);
    }

    private bool TryUnloadBatches()
    {
        var feeds = replica.Parts.Feeds;
        if (_checkedDigest == feeds.DigestHash) return false;
        _checkedDigest = feeds.DigestHash;
        var bytes = 0L;
        for (var i = 0; i < feeds.Count; i++) bytes += feeds[i].LoadedBytes;
        if (bytes < maxBytes) return false;
        for (var i = 0; i < feeds.Count; i++) feeds[i].Unload(_storage);
        return true;
    }

    private void GoOnFrom(TakenState<TState> taken)
    {
        replica.Context.Modules.OfType<StateSaver<TState>>().SingleOrDefault()?.Offer(taken);

        // A saved state cannot tell which updates a fork repeats. Local actions would be applied to it a second time.
        var timeline = replica.Parts.Timeline;
        if (replica.Order is not { } order || replica.Context.IsClosing) return;
        if (timeline.Reissues.Any || replica.Parts.Feeds.Proofs.All.Any() || timeline.GetHistory().FindLocalActions().Count > 0) return;
        order.Resume(taken.State);
        order.RebuildAfterSaved();
    }
}
