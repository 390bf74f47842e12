using NATS.Client.Core;
using NATS.Client.JetStream;

namespace Scuttlegen.Nats.Tests;

/// <summary>A real follower is out of date for a moment only. So these tests answer in place of JetStream.</summary>
public sealed class StreamLeaderTests
{
    private const string FromLeader = """{ "leader": "a", "replicas": [{ "name": "b" }, { "name": "c" }] }""";
    private const string FromFollower = """{ "leader": "a", "replicas": [{ "name": "a" }, { "name": "c" }] }""";
    private const string DuringElection = """{ "replicas": [{ "name": "a" }, { "name": "c" }] }""";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(FromFollower)]
    [InlineData(DuringElection)]
    public async Task Only_the_leader_says_where_a_stream_ends(string firstAnswer) =>
        Assert.Equal(3UL, await GetEndAsync(replicas: 3, TimeSpan.FromMinutes(1), firstAnswer, firstAnswer, FromLeader));

    [Fact]
    public async Task A_stream_on_a_single_server_needs_no_leader() =>
        Assert.Equal(1UL, await GetEndAsync(replicas: 1, TimeSpan.FromMinutes(1), "null"));

    [Fact]
    public async Task An_election_that_does_not_end_counts_as_no_answer()
    {
        var failure = await Assert.ThrowsAnyAsync<NatsException>(() => GetEndAsync(replicas: 3, TimeSpan.FromSeconds(1), DuringElection));

        Assert.True(ArchiveErrors.IsUnanswered(failure), failure.ToString());
    }

    /// <summary>The first answer says that the stream ends at 1, the second at 2, and so on. The last cluster is repeated.</summary>
    private static async Task<ulong> GetEndAsync(int replicas, TimeSpan timeout, params string[] clusters)
    {
        await using var server = await NatsServer.StartAsync();
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        await using var requests = await connection.SubscribeCoreAsync<string>("$JS.API.STREAM.INFO.log", cancellationToken: Cancel);
        var answering = AnswerAsync();
        try
        {
            var jetStream = new NatsJSContext(connection, new NatsJSOpts(connection.Opts, requestTimeout: timeout));
            return (await StreamLeader.GetStreamAsync(jetStream, "log", Cancel)).Info.State.LastSeq;
        }
        finally
        {
            await requests.UnsubscribeAsync();
            await answering;
        }

        async Task AnswerAsync()
        {
            var count = 0;
            await foreach (var request in requests.Msgs.ReadAllAsync(Cancel))
            {
                var cluster = clusters[Math.Min(count++, clusters.Length - 1)];
                var info = FormattableString.Invariant($$"""
                    {
                      "config": { "name": "log", "num_replicas": {{replicas}} },
                      "state": { "last_seq": {{count}} },
                      "cluster": {{cluster}}
                    }
                    """);
                await request.ReplyAsync(info, cancellationToken: Cancel);
            }
        }
    }
}
