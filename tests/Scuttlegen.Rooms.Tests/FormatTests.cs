using System.Security.Cryptography;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

/// <summary>Bytes that later versions must keep. The expected values follow from <c>docs/protocol/rooms.md</c>.</summary>
public sealed class FormatTests
{
    [Fact]
    public void The_id_of_a_person_is_the_hash_of_issuer_and_user()
    {
        byte[] hashed = [0x83, 0x73, .. "scuttlegen person 1"u8, 0x67, .. "company"u8, 0x63, .. "ann"u8];
        Assert.Equal(new PeerId(SHA256.HashData(hashed)), SignedInUser.PersonOf(User("ann")));
    }

    [Fact]
    public void A_device_signs_the_challenge_and_the_host() =>
        Assert.Equal([0x83, 0x73, .. "scuttlegen device 1"u8, 0x42, 7, 8, 0x61, .. "h"u8], RoomMessage.ToSign([7, 8], "h"));

    [Fact]
    public void A_message_has_a_type_a_room_and_content()
    {
        var (type, room, content) = RoomMessage.TryRead([0x83, 8, 0x64, .. "mill"u8, 0x41, 9])!.Value;
        Assert.Equal((RoomMessageType.Version, "mill", 9), (type, room, Assert.Single(content.ToArray())));
    }

    [Fact]
    public void A_damaged_message_is_refused_or_names_a_safe_room()
    {
        var (random, read) = (new Random(1), 0);
        for (var round = 0; round < 20_000; round++)
        {
            byte[] bytes = [0x83, 3, 0x64, .. "mill"u8, 0x41, 9];
            bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
            if (RoomMessage.TryRead(bytes.AsSpan(0, bytes.Length - random.Next(2))) is not { } message) continue;
            Assert.Matches("^[a-z0-9_-]*$", message.Room);
            read++;
        }

        Assert.InRange(read, 1, 19_999);
    }

    [Fact]
    public async Task The_key_of_an_effect_is_the_hash_of_the_update()
    {
        var called = new TaskCompletionSource<string>();
        await using var company = new Company();
        company.Configure = (rooms, _) => rooms.OnConfirmed<Found>("mail", found => Task.FromResult(called.TrySetResult(found.Key)));
        await company.StartAsync("mill");
        await company.Host.DispatchAsync("mill", new Found("rust"), Soon);
        var (key, store) = (await called.Task.WaitAsync(Soon), company.Host.Rooms.List()[0].Store);
        var (id, source, log) = (new byte[StoreId.Size], new byte[Source.Size], company.PathOf("mill"));
        store.StoreId.CopyTo(id);
        store.Source.CopyTo(source);
        await company.StopAsync();

        // The second batch is the confirmation. It names the chain hash after the first one.
        await using var storage = new Sqlite.SqliteFeedStorage(log);
        await storage.OpenAsync(store.StoreId, Soon);
        var batch = BitConverter.GetBytes((await storage.ReadAsync(Soon).ToListAsync(Soon))[1].ChainBefore).Reverse();
        byte[] hashed = [0x87, 0x73, .. "scuttlegen effect 1"u8, .. Bytes(id), 0x64, .. "mail"u8, .. Bytes(source), 0x48, .. batch, 1, 0];
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(hashed), 0, 16), key);

        static byte[] Bytes(byte[] value) =>
            value.Length < 24 ? [(byte)(0x40 + value.Length), .. value] : [0x58, (byte)value.Length, .. value];
    }
}
