namespace Scuttlegen.Rooms;

/// <content>Keeps a copy of the host's log in the index, until the first opening moves it to the room's storage.</content>
internal sealed partial class DeviceRoom<TStore>
{
    /// <summary>Whether the room was never open on this device.</summary>
    public bool TakesCopy => _record is null or { CopyVersion: not null } && _store is null && !MayHaveUnsentWork;

    /// <summary>Concurrent calls share their writes, if the storage joins those.</summary>
    /// <returns>Whether the room has taken the copy.</returns>
    public async Task<bool> TryStoreCopyAsync(RoomCopy copy)
    {
        // An opening may wait for the host for long, and gets the same updates.
        if (!await _turn.WaitAsync(0).ConfigureAwait(false)) return false;
        try
        {
            await LoadAsync().ConfigureAwait(false);
            var genesis = Genesis.FromBytes(copy.Genesis);
            if (_isDisposed || !TakesCopy || connection.Watched.VersionOf(name) is null) return false;

            // If the host has less than the last copy, that may be the only one.
            if (_record?.Genesis.Equals(genesis) == false || copy.Decided < _record?.Decided) return false;

            // The record goes last, so it never claims a copy that a crash has lost. The next start deletes copies without records.
            await index.WriteCopyAsync(name, copy.Log).ConfigureAwait(false);
            var record = new RoomRecord(genesis, Version: [], Pending: 0, Rejected: 0);
            await WriteAsync(record with { CopyVersion = copy.Version, Decided = copy.Decided }).ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }

        Closed?.Invoke();
        return true;
    }

    /// <summary>Opens a copy offline, and stores its summary.</summary>
    public async Task SummarizeCopyAsync(CancellationToken cancellationToken)
    {
        await InTurnAsync(async () =>
        {
            await LoadAsync().ConfigureAwait(false);
            if (_isDisposed || _store is not null || _record is not { CopyVersion: not null } record) return;
            var store = await OpenStoreAsync(record.Genesis, seat: null, cancellationToken).ConfigureAwait(false);
            await store.DisposeAsync().ConfigureAwait(false);
            _seen = null;
            await UpdateRecordAsync(store, static same => same).ConfigureAwait(false);
        }).ConfigureAwait(false);
        Closed?.Invoke();
    }

    private async Task<TStore> OpenStoreAsync(Genesis genesis, HostConnection.Seat? seat, CancellationToken cancellationToken)
    {
        if (_record?.CopyVersion is null) return await open(genesis, seat, [], cancellationToken).ConfigureAwait(false);
        var store = await open(genesis, seat, await index.ReadCopyAsync(name).ConfigureAwait(false), cancellationToken)
            .ConfigureAwait(false);
        try
        {
            // After a crash, the storage may have begun with an earlier copy.
            var isWhole = _record.Decided > 0 && store.Sync.DecidedCount >= _record.Decided;
            await WriteAsync(_record with { Version = isWhole ? _record.CopyVersion : [], CopyVersion = null }).ConfigureAwait(false);
            await index.DeleteCopyAsync(name).ConfigureAwait(false);
            return store;
        }
        catch
        {
            await store.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }
}
