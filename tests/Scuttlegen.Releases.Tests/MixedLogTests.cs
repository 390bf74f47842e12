using System.IO.Compression;
using ReleaseProgram;
using Scuttlegen.Sqlite;

namespace Scuttlegen.Releases.Tests;

/// <summary>Logs that a release has left after a rollback, or beside peers of a later release.</summary>
public sealed class MixedLogTests : IAsyncDisposable
{
    private const string ArchiveName = "mixed-logs.zip";

    private static readonly byte[] Value = [.. Enumerable.Range(0, 100_000).Select(static i => (byte)i)];

    private readonly ApplicationPeers _room = new();

    public static TheoryData<string> Versions => [.. Release.Owning(ArchiveName)];

    public static TheoryData<string> VersionsWithCuts => [.. Release.Owning(ArchiveName).Except(["0.1.0"])];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _room.DisposeAsync();

    /// <summary>The saved state beside the log is older than the update that the release has appended.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public async Task An_update_that_a_release_has_appended_after_a_saved_state_is_read(string version)
    {
        Extract(version, _room.Folder);
        var peer = await Peer.OpenAsync(1, PathOf("appended.sqlite"), static (_, _) => { });
        Assert.Equal((new string('a', 1200) + "b", 1201), (peer.Text, peer.Store.History.Count));
        await peer.CloseAsync();
    }

    [Theory]
    [MemberData(nameof(VersionsWithCuts))]
    public async Task A_log_that_two_releases_have_cut_in_turn_opens_and_is_cut_again(string version)
    {
        Extract(version, _room.Folder);
        var peer = await OpenAsync(1, "turns.sqlite");
        var rounds = Enumerable.Range(1, 5).Reverse();
        Assert.Equal(rounds.SelectMany(static round => new[] { $"after {round}", $"covered {round}" }), peer.Titles);
        Assert.Equal(File.ReadAllText(PathOf("turns.txt")), peer.StateHash);
        Assert.Equal(6, await peer.CutAsync(forgets: true, givesUpUnreadable: false));
    }

    /// <summary>The owner has cut twice, and the second peer has followed. The third one was away, and has written meanwhile.</summary>
    [Theory]
    [MemberData(nameof(VersionsWithCuts))]
    public async Task A_peer_that_was_away_follows_the_cuts_of_a_release(string version)
    {
        Extract(version, _room.Folder);
        foreach (var name in new[] { "cut", "encrypted" })
        {
            List<ApplicationPeer> peers = [];
            for (var number = 1; number <= 3; number++)
                peers.Add(await OpenAsync(number, $"{name}-{number}.sqlite", peer => peer.IsEncrypted = name == "encrypted"));
            await _room.MeetAsync(cut: 5, updates: 1);
            await peers[2].TypeAsync(0, 5, "Bye");
            await _room.MeetAsync(cut: 5, updates: 2);
            foreach (var peer in peers)
            {
                Assert.Equal(["away", "e", "d", "c", "b", "a"], peer.Titles);
                Assert.Contains("Bye, wide world", peer.State, StringComparison.Ordinal);
                Assert.Empty(peer.Problems);
                await _room.CloseAsync(peer);
            }
        }
    }

    /// <summary>An older application has cut the log with 0.2.0. Later releases refuse such a cut.</summary>
    [Fact]
    public async Task A_peer_reports_the_member_that_a_cut_has_dropped()
    {
        Extract("0.2.0", _room.Folder);
        var newer = await OpenAsync(2, "dropped-2.sqlite", static peer => peer.Application = "chores");
        await OpenAsync(1, "dropped-1.sqlite", static peer => peer.Application = "older chores");
        await _room.UntilAsync(() => newer.Events.Contains(nameof(Upgrades.SnapshotSuspect)));

        // The event is raised when the peer adopts the cut. The history begins with the snapshot only after a replay on another thread.
        await _room.UntilAsync(() => newer.Updates == 0);
        Assert.Equal("""{"Items":[{"Title":"Sweep","Minutes":15}]}""", newer.State);
        Assert.Contains(newer.Messages, static message => message.EndsWith("in Items.", StringComparison.Ordinal));
    }

    /// <summary>The peer had 0.1.0, which knows no cuts. It has missed "e" and "f", and only it has "h".</summary>
    [Fact]
    public async Task A_peer_that_could_not_follow_a_cut_has_everything_after_its_upgrade()
    {
        Extract("0.1.0", _room.Folder);
        var peers = new Peer?[2];
        peers[0] = await Peer.OpenAsync(1, PathOf("behind-1.sqlite"), (_, frame) => peers[1]?.Receive(frame));
        peers[1] = await Peer.OpenAsync(3, PathOf("behind-3.sqlite"), (_, frame) => peers[0]!.Receive(frame));
        await Waiting.UntilAsync(
            () => string.Concat(peers[0]!.Text.Order()) == "abcdefgh" && peers[0]!.Text == peers[1]!.Text,
            () => $"{peers[0]!.Text} and {peers[1]!.Text}");
        foreach (var peer in peers) await peer!.CloseAsync();
    }

    /// <summary>These releases know no local values. They have appended to one log that had some, and recovered another.</summary>
    [Theory]
    [InlineData("0.1.0")]
    [InlineData("0.2.0")]
    public async Task Local_values_stay_in_the_files_that_a_release_without_them_has_used(string version)
    {
        Extract(version, _room.Folder);
        var peer = await Peer.OpenAsync(1, PathOf("values.sqlite"), static (_, _) => { });
        await peer.CloseAsync();
        Assert.Equal("ab", peer.Text);
        Assert.Equal(Value, await ReadValueAsync("values.sqlite", peer.Store.StoreId));

        var store = StoreId.Create("Values", "");
        Assert.Null(await ReadValueAsync("values-recovered.sqlite", store));
        Assert.Equal(Value, await ReadValueAsync("values-set-aside.sqlite", store));
        if (version == "0.2.0") Assert.Equal(Value, await ReadValueAsync("values-cut.sqlite", store));
    }

    internal static void Extract(string version, string folder) =>
        ZipFile.ExtractToDirectory(new Release(version).PathOf(ArchiveName), folder);

    private string PathOf(string file) => Path.Combine(_room.Folder, file);

    private async Task<ApplicationPeer> OpenAsync(int number, string file, Action<ApplicationPeer>? configure = null) =>
        await _room.OpenAsync(number, peer =>
        {
            peer.Path = PathOf(file);
            configure?.Invoke((ApplicationPeer)peer);
        });

    private async Task<byte[]?> ReadValueAsync(string file, StoreId store)
    {
        await using var storage = new SqliteFeedStorage(PathOf(file));
        await storage.OpenAsync(store, Cancel);
        return await storage.ReadValueAsync("file/1", Cancel);
    }
}
