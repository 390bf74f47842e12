namespace Scuttlegen.Rooms;

/// <content>
/// Keeps the summary in the room's record. Opening drops it or, among tabs, marks the room. Closing writes it after the log is durable. So
/// after a crash it is computed again.
/// </content>
internal sealed partial class DeviceRoom<TStore>
{
    // The stored summary as of this tab's last opening or write.
    private StoredSummary? _seen;

    public Summarizer? Summarizer { get; init; }

    /// <summary>Whether <see cref="ReadSummaryAsync"/> has to open the room.</summary>
    public bool MustOpenForSummary => _store is null && _record is { CopyVersion: null } record && !HasSummary(record);

    /// <summary>Opens the room only if its stored summary cannot be trusted.</summary>
    /// <returns><see langword="null"/> if the device does not hold the room, or has only its copy.</returns>
    public async ValueTask<StoredSummary?> ReadSummaryAsync(CancellationToken cancellationToken)
    {
        if (_store is { } store) return Summarizer!.Compute(name, store);
        if (_record is not { CopyVersion: null } record) return null;
        if (HasSummary(record)) return record.Summary;
        if (await TryLeaseHeldAsync(cancellationToken).ConfigureAwait(false) is not { } lease) return null;
        await using (lease.ConfigureAwait(false)) return Summarizer!.Compute(name, lease.Store);
    }

    private bool HasSummary(RoomRecord record) => !IsUncounted && record.Summary?.Version == Summarizer!.Version;

    private void FollowSummary(TStore store)
    {
        using var clean = CleanContext.ForNewWork();
        _ = Summarizer?.FollowAsync(name, store, _ended.Task, index.IsShared ? () => InTurnAsync(ShareAsync) : null);

        // Only the mark tells others of a crash, after which the log may differ from this summary.
        Task ShareAsync() => _store == store && _hasOwnMark ? UpdateRecordAsync(store, static record => record) : Task.CompletedTask;
    }

    /// <summary>Changes the record, and gives it the summary of a store.</summary>
    private async Task UpdateRecordAsync(TStore store, Func<RoomRecord, RoomRecord> change)
    {
        var tabs = Summarizer is null ? null : index.Shared;
        var held = tabs is null ? null : await tabs.LockAsync($"summary/{name}").ConfigureAwait(false);
        try
        {
            // Another tab may have forgotten the room while this one was frozen.
            await LoadAsync().ConfigureAwait(false);
            if (_record is not { } record) return;

            // If another tab has written a different summary, only the log says which one is right.
            var summary = Summarizer?.TryCompute(name, store);
            _seen = record.Summary == _seen || record.Summary == summary ? summary : null;
            var changed = change(record) with { Summary = _seen };
            if (changed != record) await WriteAsync(changed).ConfigureAwait(false);
            if (tabs is not null && summary != record.Summary) Summarizer!.Announce(tabs);
        }
        finally
        {
            if (held is not null) await held.DisposeAsync().ConfigureAwait(false);
        }
    }
}
