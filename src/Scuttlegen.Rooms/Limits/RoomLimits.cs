using System.Collections.Concurrent;
using Scuttlegen.Hosting;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>Applies the host's limits to one open room.</summary>
internal sealed class RoomLimits<TState>(HostParts<TState> host) : IRoomLimits
{
    // Judging a small update costs more than its bytes.
    private const int BytesPerUpdate = 64;

    private readonly ConcurrentDictionary<PeerId, PeerId> _persons = [];

    /// <summary>The room's store, once it is open.</summary>
    public Store<TState>? Store { get; set; }

    public long MaxLoadedBytes => host.Settings.MaxLoadedBytes;

    public long? MaxStateBytes => host.Settings.CanBoundState ? host.Options.MaxStateBytes : null;

    public bool IsFull { get; set; }

    public Exception? MeasuringFailure { get; set; }

    public string? Problem => MeasuringFailure is { } failure ? $"Its size cannot be measured, so it has no limit: {failure.Message}"
        : IsFull ? $"It is full: its state has more than {MaxStateBytes} bytes ({nameof(RoomHostOptions.MaxStateBytes)})."
        : null;

    public SyncCause FindCause() => IsFull ? SyncCause.RoomFull : SyncCause.None;

    public TimeSpan FindWait(PeerId author) => host.Restores.AwaitsDevices ? TimeSpan.Zero : host.Rates.FindWait(PersonOf(author));

    public void NoteWritten(PeerId author, int updates, int bytes)
    {
        if (!host.Restores.AwaitsDevices) host.Rates.Take(PersonOf(author), bytes + ((long)BytesPerUpdate * updates));
    }

    /// <summary>A key that is nobody's device counts as a person of its own.</summary>
    private PeerId PersonOf(PeerId key)
    {
        if (_persons.TryGetValue(key, out var person)) return person;
        return host.Settings.HasOwner && Store is not null && host.Settings.AccessIn(Store.State) is var access && access.IsDevice(key)
            ? _persons[key] = access.PersonOf(key).Id
            : key;
    }
}
