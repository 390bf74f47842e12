using ReleaseProgram;
using Scuttlegen.Wire;

namespace Scuttlegen.Releases.Tests;

/// <summary>Peers of a release beside peers of this version. The released peers run their own code.</summary>
public sealed class ReleasedPeerTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-peers-");

    public static TheoryData<string, string> Releases => Release.With([("peer", Path.Combine("peer", "ReleaseProgram.dll"))]);

    /// <summary>Releases that know neither cuts nor probes of states. <see cref="ReleasedCutTests"/> has the later ones.</summary>
    public static TheoryData<string> ReleasesWithoutCuts => [.. Release.Versions.Except(Release.Having(CutConversation.FileName))];

    public static TheoryData<string, string> Conversations => FrameTests.Conversations;

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(ReleasesWithoutCuts))]
    public async Task A_released_peer_says_that_the_log_was_cut_and_has_everything_after_its_upgrade(string version)
    {
        var (release, room) = (new Release(version), new VersionedPeer.Room());
        var (owner, other) = (await OpenAsync(1), await OpenAsync(2));
        var (old, older) = (await OpenAsync(3, release), await OpenAsync(4, release));
        VersionedPeer[] all = [owner, other, old, older];
        await owner.WriteAsync("a");
        await old.WriteAsync("b");
        await other.WriteAsync("c");
        await UntilAsync(() => all.All(static peer => Letters(peer) == "abc"), all);

        // The message 11 is reported, and the peer goes on.
        Assert.NotNull(await owner.Present.Store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }));
        await UntilAsync(() => old.Events.Contains("FrameRefused UnknownMessage") && other.Events.Contains(nameof(LogCut)), all);
        await older.WriteAsync("d");
        await UntilAsync(() => all.All(static peer => Letters(peer) == "abcd"), all);

        // It takes no more of authors that know of the cut, and what it writes counts for them.
        Assert.DoesNotContain("FrameRefused NotYet", old.Events);
        await owner.WriteAsync("e");
        await other.WriteAsync("f");
        await old.WriteAsync("g");
        await UntilAsync(() => Letters(owner) == "abcdefg" && Letters(other) == "abcdefg" && Letters(older) == "abcdg", all);
        await UntilAsync(() => old.Events.Contains("FrameRefused NotYet"), all);
        Assert.Equal("abcdg", Letters(old));
        Assert.Equal(owner.Text, other.Text);

        // Its log is whole. What it wrote alone is not lost either.
        room.Leave(old);
        await old.WriteAsync("h");
        var self = old.Self;
        await old.CloseAsync();
        var upgraded = await OpenAsync(3);
        Assert.Equal(self, upgraded.Self);
        VersionedPeer[] present = [owner, other, upgraded];
        await UntilAsync(() => present.All(peer => Letters(peer) == "abcdefgh" && peer.Text == owner.Text), present);
        await UntilAsync(() => Letters(older) == "abcdgh", all);
        foreach (var peer in new[] { owner, other, older, upgraded }) await peer.CloseAsync();

        Task<VersionedPeer> OpenAsync(int number, Release? of = null) =>
            VersionedPeer.OpenAsync(room, of, number, Path.Combine(_folder.FullName, $"{number}.sqlite"));
    }

    [Theory]
    [MemberData(nameof(ReleasesWithoutCuts))]
    public async Task A_released_peer_ignores_probes_of_states(string version)
    {
        var room = new VersionedPeer.Room();
        var owner = await VersionedPeer.OpenAsync(room, null, 1, Path.Combine(_folder.FullName, "1.sqlite"));
        var old = await VersionedPeer.OpenAsync(room, new Release(version), 2, Path.Combine(_folder.FullName, "2.sqlite"));
        var probe = new StateProbe(1, 1, [new StatePlace(0, 2), new StatePlace(1, 3)]).ToBytes();
        old.Receive(new StateProbeMessage(null, probe, 4).ToFrame(owner.Present.Store.StoreId, owner.Present.Store.Source));
        await owner.WriteAsync("a");
        await UntilAsync(() => Letters(old) == "a", [owner, old]);
        Assert.DoesNotContain(old.Events, static happened => happened.StartsWith("FrameRefused", StringComparison.Ordinal));
        await owner.CloseAsync();
        await old.CloseAsync();
    }

    /// <summary>A peer of this version reads only the new updates of its log at an opening. The release may have written them.</summary>
    [Theory]
    [MemberData(nameof(Releases))]
    public async Task A_release_can_write_to_the_log_between_two_openings(string version, string _)
    {
        const int written = 1200;
        var (release, path) = (new Release(version), Path.Combine(_folder.FullName, "log.sqlite"));
        var peer = await OpenAsync(null);
        for (var i = 0; i < written; i++) peer.Present.Store.Dispatch(new Noted("a"));
        await peer.CloseAsync();
        for (var round = 1; round <= 2; round++)
        {
            var old = await OpenAsync(release);
            Assert.Equal(new string('a', written) + new string('b', round - 1), old.Text);
            await old.WriteAsync("b");
            await old.CloseAsync();
            peer = await OpenAsync(null);
            Assert.Equal(new string('a', written) + new string('b', round), peer.Text);
            Assert.Equal(written + round, peer.Present.Store.History.Count);
            await peer.CloseAsync();
        }

        Task<VersionedPeer> OpenAsync(Release? of) => VersionedPeer.OpenAsync(new VersionedPeer.Room(), of, 1, path);
    }

    /// <summary>Where the log was not cut, pulls and headers have no byte more than those of the release.</summary>
    [Theory]
    [MemberData(nameof(Conversations))]
    public void Pulls_and_headers_are_written_as_that_release_wrote_them(string version, string name)
    {
        var conversation = ReleaseFiles.Conversations.Single(conversation => conversation.Name == name);
        var (pulls, headers) = (0, 0);
        foreach (var frame in Conversation.FramesOf(new Release(version).Read(conversation.FileName)))
        {
            var reader = new CborReader(frame);
            reader.ReadArrayHeader();
            reader.ReadUInt32();
            var (store, sender, type) = (reader.ReadStoreId(), reader.ReadSource(), reader.ReadUInt32());
            if (type == MessageType.Pull)
            {
                Assert.Equal(frame, PullMessage.Read(ref reader).ToFrame(store, sender));
                pulls++;
            }

            foreach (var batch in type == MessageType.Live ? LiveMessage.Read(ref reader).SelectMany(static section => section.Batches) : [])
            {
                var writer = new CborWriter(new byte[batch.HeaderBytes.Length + 16]);
                batch.Header.Write(ref writer);
                Assert.Equal(batch.HeaderBytes, writer.Written);
                headers++;
            }
        }

        Assert.True(pulls > 0 && headers > 0);
    }

    /// <summary>What peers of this version say, as long as nobody cuts.</summary>
    [Fact]
    public async Task Nothing_is_said_of_cuts_where_there_are_none()
    {
        foreach (var frame in Conversation.FramesOf(await ReleaseFiles.Conversations[0].RecordAsync()))
        {
            var reader = new CborReader(frame);
            reader.ReadArrayHeader();
            reader.SkipValues(3);
            var type = reader.ReadUInt32();

            // A peer says farewell only if it closes before the next heartbeat of the other one.
            Assert.Contains(type, new uint[] { 1, 2, 3, 5, 7, 8, 9, 10, MessageType.Farewell });
            if (type == MessageType.Pull) Assert.Equal(10, reader.ReadArrayHeader());
            if (type != MessageType.Live) continue;
            Assert.All(LiveMessage.Read(ref reader).SelectMany(static section => section.Batches), static batch => Assert.Null(batch.Header.Cut));
        }
    }

    /// <summary>The conversation that the next release will write down.</summary>
    [Fact]
    public async Task A_peer_that_hears_how_a_log_is_cut_ends_in_the_same_state() =>
        await FrameTests.CheckCutAsync(await CutConversation.RecordAsync());

    private static string Letters(VersionedPeer peer) => string.Concat(peer.Text.Order());

    private static Task UntilAsync(Func<bool> condition, VersionedPeer[] peers) => Waiting.UntilAsync(
        condition, () => string.Join("; ", peers.Select(static peer => $"{peer.Text}: {string.Join(", ", peer.Events.Distinct())}")));
}
