using Scuttlegen.Rooms.Tests.Attachments;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Storage;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Deleting;

public sealed class ErasureTests(PostgreSqlServer server) : DeletionRig
{
    /// <summary>Takes the steps of <c>docs/how-to/delete-data.md</c>. The user's id, name, text and photo all begin with SECRET.</summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task After_the_steps_of_the_guide_no_byte_of_host_or_devices_has_the_person(bool hasCheckpoints, bool inPostgres)
    {
        // PostgreSQL's own files are not searched.
        if (inPostgres) Company.Database = await server.CreateDatabaseAsync();
        await StartAsync(rooms => rooms.Configure(o => o with { Checkpoints = hasCheckpoints }).Settings.CheckpointBytes = 1);
        await using var own = Phone("SECRET");
        own.ForgetsLostRooms = true;
        await using var open = Company.Device("open-laptop");
        await using var following = Phone("following");
        await using var closed = Company.Device("closed-laptop");
        await VisitAsync(own, "mill", "SECRET text");
        await VisitAsync(own, "harbour");
        await VisitAsync(open, "mill", "rust");
        await open.OpenAsync("mill", Soon);
        await following.FollowAsync(["mill", "harbour"], Soon);
        await VisitAsync(following, "mill");
        await VisitAsync(closed, "mill");
        await VisitAsync(closed, "harbour");
        await using (var away = Phone("away")) await VisitAsync(away, "mill");
        var photo = (await Host.ReadAsync("mill", Soon)).Photos[0];
        string[] places = ["files", "open-laptop", "following-phone", "closed-laptop", "away-phone"];
        Assert.All(places, place => Assert.NotEmpty(FilesWith("SECRET text photo", place)));

        foreach (var room in (await Host.DeleteUserAsync("SECRET", Soon)).SelectMany(static user => user.Rooms))
        {
            await Host.DispatchAsync(room, new Dropped("SECRET text"), Soon);
            await Host.DispatchAsync(room, new Detached(photo), Soon);
            await Host.CutAsync(room, new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon);
            if (room == "mill") await Waiting.UntilAsync(() => Host.EraseAsync(room, photo, Soon));
        }

        await using var back = Phone("away");
        await back.ListAsync(Soon);
        await IsGoneAsync("SECRET");
        foreach (var device in new[] { own, open, following, closed, back }) await device.DisposeAsync();
        await Company.StopAsync();
        Assert.Empty(FilesWith("SECRET"));
        Assert.All(places, place => Assert.NotEmpty(FilesWith("rust photo", place)));
    }

    [Fact]
    public async Task An_undeletable_object_holds_up_neither_other_files_nor_the_name()
    {
        var bucket = new Bucket();
        await StartAsync(rooms => rooms.UseAttachments(bucket));
        await using var ann = Phone("ann");
        await VisitAsync(ann, "harbour", "one");
        await VisitAsync(ann, "harbour", "two");
        await VisitAsync(ann, "mill", "three");
        foreach (var room in (string[])["harbour", "mill"]) await Assert.ThrowsAsync<IOException>(() => Host.DeleteAsync(room, Soon));
        var collector = new FileCollector<Site>(Host, Host.Parts.Files!);

        bucket.Refused = bucket.Values.Keys.Min(StringComparer.Ordinal)!;
        await collector.CollectAsync(Soon);

        Assert.Equal([bucket.Refused], bucket.Values.Keys);
        Assert.True(await Host.CreateAsync("harbour", Soon));
        bucket.Refused = "nothing";
        await collector.CollectAsync(Soon);
        Assert.Empty(bucket.Values);
    }

    private sealed class Bucket : CrashingValues, IKeyValueStorage
    {
        public string Refused { get; set; } = "";

        ValueTask IKeyValueStorage.DeleteValueAsync(string key, CancellationToken cancellationToken) =>
            key.StartsWith(Refused, StringComparison.Ordinal) ? throw new IOException("Denied") : DeleteValueAsync(key, cancellationToken);
    }
}
