using Scuttlegen.Rooms;

namespace Scuttlegen.Streams.Tests;

/// <summary>A device may forget a room while its index is read.</summary>
public sealed class RoomIndexTests : IAsyncLifetime
{
    private readonly SideStorage _storage = new();
    private RoomIndex _index = null!;

    public async ValueTask InitializeAsync()
    {
        _index = await RoomIndex.OpenAsync(new StoreOptions { StorageFactory = _ => _storage });
        foreach (var room in new[] { "harbour", "mill" })
            await _index.WriteAsync(room, new RoomRecord(Genesis.Create(PeerId.NewRandom()), Version: [], Pending: 0, Rejected: 0));
    }

    public ValueTask DisposeAsync() => _index.DisposeAsync();

    [Fact]
    public async Task A_record_that_is_deleted_after_the_listing_is_left_out()
    {
        AfterListing(() => _index.DeleteAsync("harbour"));

        Assert.Equal("mill", Assert.Single(await _index.ReadAsync(static _ => true)).Room);
    }

    [Fact]
    public async Task A_nonce_that_is_deleted_after_the_listing_is_left_out()
    {
        AfterListing(() => _index.DeleteAsync("harbour"));

        Assert.Equal("mill", Assert.Single(await _index.ListNoncesAsync()).Room);
    }

    [Fact]
    public async Task A_deletion_notice_that_is_trimmed_after_the_listing_is_left_out()
    {
        foreach (var room in new[] { "harbour", "mill" })
            await _index.AddDeletionAsync(new RoomMessage(RoomMessageType.Deleted, room, new byte[1]), DateTimeOffset.UnixEpoch);
        AfterListing(() => _index.TrimDeletionsAsync(kept: 1));

        Assert.Equal("mill", Assert.Single(await _index.ListDeletionsAsync()).Room);
    }

    [Fact]
    public async Task An_empty_record_is_reported_as_damaged()
    {
        await _storage.WriteValueAsync("rooms/harbour", default, TestContext.Current.CancellationToken);

        var damaged = await Assert.ThrowsAsync<InvalidDataException>(() => _index.ReadAsync(static _ => true));
        Assert.Contains("'harbour'", damaged.Message, StringComparison.Ordinal);
    }

    private void AfterListing(Func<Task> change) => _storage.Listed = async () =>
    {
        _storage.Listed = null;
        await change();
    };
}
