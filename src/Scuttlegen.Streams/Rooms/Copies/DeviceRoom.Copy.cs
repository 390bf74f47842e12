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
            if (_record?.Genesis.Equals(genesis) == false) return false;

            // The record goes last, so it never claims a copy that a crash has lost. A sign-out deletes copies without records.
            await index.WriteCopyAsync(name, copy.Log).ConfigureAwait(false);
            await WriteAsync(new RoomRecord(genesis, Version: [], Pending: 0, Rejected: 0) { CopyVersion = copy.Version })
                .ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }

        Closed?.Invoke();
        return true;
    }

    private async Task<TStore> OpenStoreAsync(Genesis genesis, HostConnection.Seat? seat, CancellationToken cancellationToken)
    {
        if (_record?.CopyVersion is null) return await open(genesis, seat, [], cancellationToken).ConfigureAwait(false);
        var store = await open(genesis, seat, await index.ReadCopyAsync(name).ConfigureAwait(false), cancellationToken)
            .ConfigureAwait(false);
        try
        {
            await index.DeleteCopyAsync(name).ConfigureAwait(false);
            await WriteAsync(_record with { CopyVersion = null }).ConfigureAwait(false);
            return store;
        }
        catch
        {
            await store.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }
}
