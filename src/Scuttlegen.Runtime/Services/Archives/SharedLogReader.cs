using Scuttlegen.Gossip;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Passes the batches that other tabs have stored to the inbox, as if a peer had sent them.</summary>
internal sealed class SharedLogReader<TState> : IStoreService
{
    private readonly StoreDriver<TState> _driver;
    private readonly ISharedStorage _storage;
    private readonly Action _ownArrived;
    private readonly Wakeup _wakeup = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;

    /// <param name="driver">The store.</param>
    /// <param name="storage">Its storage.</param>
    /// <param name="ownArrived">Called after the store has received updates of its own key.</param>
    public SharedLogReader(StoreDriver<TState> driver, ISharedStorage storage, Action ownArrived)
    {
        (_driver, _storage, _ownArrived) = (driver, storage, ownArrived);
        storage.Appended += Wake;
        _running = Task.Run(RunAsync);
    }

    public async ValueTask DisposeAsync()
    {
        _storage.Appended -= Wake;
        await _stop.CancelAsync().ConfigureAwait(false);
        _wakeup.Set();
        await _running.ConfigureAwait(false);
    }

    private void Wake(object? sender, EventArgs arguments) => _wakeup.Set();

    private async Task RunAsync()
    {
        try
        {
            for (; !_stop.IsCancellationRequested; await _wakeup.WaitAsync().ConfigureAwait(false))
            {
                List<StoredBatch> batches = [];
                await foreach (var batch in _storage.ReadNewAsync().ConfigureAwait(false)) batches.Add(batch);
                if (batches.Count == 0) continue;
                var self = _driver.Access.Read(static replica => replica.Self);
                await _driver.ReceiveAsync([.. ToFrames(batches, self)], _stop.Token).ConfigureAwait(false);
                if (batches.Exists(batch => batch.Source.Peer == self.Peer)) _ownArrived();
            }
        }
        catch (Exception failure)
        {
            // A store that went on would call itself up to date, without the work of other tabs.
            using var held = _driver.Access.Gate.Enter();
            if (_driver.IsUsable) _driver.Fault(failure);
        }
    }

    /// <summary>Makes a frame of each run, because a store takes batches only with the signature that covers them.</summary>
    private IEnumerable<ReadOnlyMemory<byte>> ToFrames(List<StoredBatch> batches, Source self)
    {
        var runs = new Dictionary<Source, (ulong ChainBefore, List<Batch> Batches)>();
        foreach (var stored in batches)
        {
            var batch = Batch.ReadStored(stored.Header.Span, stored.Body.Span, stored.Signature.Span);
            if (!runs.Remove(stored.Source, out var run) || run.Batches[^1].Header.LastSequence + 1 != batch.Header.FirstSequence)
                run = (stored.ChainBefore, []);
            run.Batches.Add(batch);
            if (stored.Signature.IsEmpty && _driver.Options.SignerFactory is not null)
                runs[stored.Source] = run;
            else
                yield return LiveMessage.ToFrame(_driver.StoreId, self, new BatchSection(stored.Source, run.ChainBefore, [.. run.Batches]));
        }
    }
}
