using Scuttlegen.Rooms;
using Scuttlegen.Storage;
using Scuttlegen.Tests;

namespace Scuttlegen.Streams.Tests;

public sealed class RoomArrivalTests
{
    [Fact(Timeout = 60_000)]
    public async Task A_tab_that_waits_for_a_room_hears_when_another_tab_has_stored_it()
    {
        var storage = new TabValues();
        var index = new RoomIndex(storage, Source.NewIncarnation(PeerId.NewRandom()));
        var room = new DeviceRoom<LedgerStore>("mill", connection: null!, index, open: null!);
        var held = room.WhenHeldAsync(TestContext.Current.CancellationToken);
        Assert.False(held.IsCompleted);

        await index.WriteAsync("mill", new RoomRecord(Genesis.Create(PeerId.NewRandom()), Version: [], Pending: 0, Rejected: 0));
        storage.Broadcast("arrived/mill");
        await held;
        Assert.NotNull(room.Record);
    }

    /// <summary>Hears its own broadcasts, as if another tab had sent them.</summary>
    private sealed class TabValues : PlainStorage, ISharedStorage
    {
        public event EventHandler? Appended { add { } remove { } }

        public event EventHandler<string>? Heard;

        public void Broadcast(string message) => Heard?.Invoke(this, message);

        public ValueTask<IAsyncDisposable> LockAsync(string lockName, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public IAsyncEnumerable<StoredBatch> ReadNewAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

        public ValueTask<IReadOnlyDictionary<string, byte[]>> ReadValuesAsync(string prefix, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public ValueTask<IReadOnlyList<Source>> ListOpenSourcesAsync(CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }
}
