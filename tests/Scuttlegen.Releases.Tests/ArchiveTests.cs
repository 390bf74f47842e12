using System.Text;
using System.Text.Json.Nodes;
using NATS.Client.Core;
using ReleaseProgram;
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.Releases.Tests;

/// <summary>Archives that a release left in JetStream, in a real server.</summary>
public sealed class ArchiveTests
{
    private const string JetStream = """jetstream { store_dir: "." }""";

    public static TheoryData<string, string> Archives =>
        Release.With(ReleaseFiles.Archives.Select(static archive => (archive.Name, archive.FileName)));

    public static TheoryData<string> Versions => MixedLogTests.VersionsWithCuts;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Archives))]
    public async Task A_new_peer_gets_everything_from_an_archive_and_adds_to_it(string version, string name)
    {
        var archive = ReleaseFiles.Archives.Single(archive => archive.Name == name);
        var lines = new Release(version).Read(archive.FileName);
        await using var server = await NatsServer.StartAsync(JetStream);
        await RestoreAsync(server, lines);

        var expected = NatsArchiveDump.DescriptionIn(lines);
        await using (var first = await archive.OpenAsync(server.Url, 3))
        {
            await UntilAsync(first, expected);
            await first.DispatchAsync(new JobAdded("New", Urgency.Minor), Cancel);
            await first.FlushAsync(Cancel);
            expected = WorkshopRoom.Describe(first);
        }

        await using var second = await archive.OpenAsync(server.Url, 4);
        await UntilAsync(second, expected);
    }

    /// <summary>The release and a later one have written to the archive in turn, and each has cut it twice.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public async Task An_archive_that_two_releases_have_cut_in_turn_is_read_and_cut_again(string version)
    {
        await using var server = await NatsServer.StartAsync(JetStream);
        await using var room = new ApplicationPeers();
        MixedLogTests.Extract(version, room.Folder);
        await RestoreAsync(server, File.ReadAllLines(Path.Combine(room.Folder, "turns.jetstream.txt")));
        for (var round = 4; round < 6; round++)
        {
            var peer = await room.OpenAsync(1, peer =>
            {
                peer.Nats = server.Url;
                peer.Path = null;
            });
            await room.UntilAsync(() => ((IReadOnlyList<string>)peer.Titles).Count == 2 * round);
            await peer.DispatchAsync("""JobAdded {"Title":"covered"}""");
            await NatsServer.UntilAsync(() => TryFlushAsync((Task)peer.FlushAsync()));
            Assert.Equal(round + 1, (long)await peer.CutAsync(forgets: true, givesUpUnreadable: false));
            await peer.DispatchAsync("""JobAdded {"Title":"after"}""");
            await peer.FlushAsync();
            await room.CloseAsync((object)peer);
        }
    }

    /// <summary>A store connects in the background, and cannot flush before.</summary>
    internal static async Task<bool> TryFlushAsync(Task flushing)
    {
        try
        {
            await flushing;
            return true;
        }
        catch (TransportUnavailableException)
        {
            return false;
        }
    }

    private static Task UntilAsync(WorkshopStore store, IReadOnlyList<string> expected) => Waiting.UntilAsync(
        () => WorkshopRoom.Describe(store).SequenceEqual(expected), () => string.Join('\n', WorkshopRoom.Describe(store)));

    /// <summary>Creates the stream, and gives each message its old position.</summary>
    private static async Task RestoreAsync(NatsServer server, IReadOnlyList<string> lines)
    {
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url, RequestTimeout = TimeSpan.FromMinutes(1) });
        var configuration = NatsArchiveDump.Read(lines, NatsArchiveDump.Stream).Single();
        await AskAsync($"$JS.API.STREAM.CREATE.{configuration["name"]}", Encoding.UTF8.GetBytes(configuration.ToJsonString()));
        var position = 0L;
        foreach (var message in NatsArchiveDump.Read(lines, NatsArchiveDump.Message))
        {
            var subject = (string)message["subject"]!;
            while (++position < (long)message["seq"]!)
            {
                await AskAsync(subject, [0]);
                await AskAsync($"$JS.API.STREAM.MSG.DELETE.{configuration["name"]}", Encoding.UTF8.GetBytes($$"""{"seq":{{position}}}"""));
            }

            var stored = await AskAsync(subject, BytesOf(message["data"]), HeadersOf(message));
            Assert.Equal(position, (long)stored["seq"]!);
        }

        async Task<JsonNode> AskAsync(string subject, byte[] data, NatsHeaders? headers = null)
        {
            var reply = await connection.RequestAsync<byte[], string>(subject, data, headers, cancellationToken: Cancel);
            var answer = JsonNode.Parse(reply.Data!)!;
            Assert.Null(answer["error"]?.ToJsonString());
            return answer;
        }
    }

    private static byte[] BytesOf(JsonNode? base64) => Convert.FromBase64String((string?)base64 ?? "");

    /// <summary>Leaves out the conditions under which the message was published, because they name messages that were deleted.</summary>
    private static NatsHeaders HeadersOf(JsonNode message)
    {
        var headers = new NatsHeaders();
        foreach (var line in Encoding.UTF8.GetString(BytesOf(message["hdrs"])).Split("\r\n", StringSplitOptions.RemoveEmptyEntries).Skip(1))
        {
            var parts = line.Split(':', 2, StringSplitOptions.TrimEntries);
            if (!parts[0].StartsWith("Nats-Expected-", StringComparison.Ordinal)) headers.Add(parts[0], parts[1]);
        }

        return headers;
    }
}
