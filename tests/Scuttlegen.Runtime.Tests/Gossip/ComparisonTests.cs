using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

/// <summary>Two peers that know many sources find out in which parts their digests differ.</summary>
public class ComparisonTests
{
    private static readonly Source Other = Lab.SourceOf(2);
    private readonly Random _random = new(1);

    [Theory]
    [InlineData(int.MaxValue, 1)]
    [InlineData(1000, 3)]
    [InlineData(0, 8)]
    public void Every_difference_is_found_whatever_fits_an_answer(int room, int fewestAnswers)
    {
        var common = Enumerable.Range(0, 2000).Select(_ => Draw()).ToList();
        var (ours, theirs) = (common.Append(Draw()).Append(Draw()).ToList(), Enumerable.Range(0, 10).Select(_ => Draw()).ToList());
        var (asking, answering) = (new DigestTree(Feeds([.. ours])), new DigestTree(Feeds([.. common, .. theirs])));
        var (found, answers) = (new List<DigestParts>(), 0);
        for (int? next = 0; next is { } first; answers++)
        {
            var reader = SentFrame.MessageOf(new CompareMessage(7, asking.HashGroups(first), null).ToFrame(Lab.Store, Other));
            var question = CompareMessage.Read(ref reader);
            reader = SentFrame.MessageOf(answering.Answer(question, room).ToFrame(Lab.Store, Other));
            var answer = DifferencesMessage.Read(ref reader);
            found.Add(asking.FindDifferences(answer));
            next = answer.Next;
        }

        Assert.True(answers >= fewestAnswers, $"{answers}");
        Assert.All([.. ours.Skip(2000), .. theirs], source => Assert.Single(found, parts => parts.Contains(source)));
        Assert.InRange(common.Count(source => found.Exists(parts => parts.Contains(source))), 0, 30);
    }

    [Fact]
    public void A_peer_with_many_sources_asks_for_a_comparison()
    {
        var peer = Ask();
        Assert.Equal(MessageType.Compare, SentFrame.TypeOf(Assert.Single(peer.Output.Frames, static item => item.Peer == Other).Frame));
    }

    /// <summary>If a hostile peer names a group again and again, the comparison would never end.</summary>
    [Fact]
    public void A_comparison_ends_although_the_answers_go_back()
    {
        var peer = Ask();
        for (var i = 0; i < 3; i++)
        {
            var question = Take(peer, MessageType.Compare);
            if (i == 2)
            {
                Assert.Null(question);
                return;
            }

            var reader = SentFrame.MessageOf(question!);
            var request = CompareMessage.Read(ref reader).Request;
            peer.Receive(new DifferencesMessage(request, Next: 1, []).ToFrame(Lab.Store, Other), TimeSpan.FromSeconds(1));
            reader = SentFrame.MessageOf(Take(peer, MessageType.Pull)!);
            var pull = PullMessage.Read(ref reader);
            Assert.Empty(pull.Digest);
            peer.Receive(ReplyMessage.ToFrame(Lab.Store, Other, pull.Request, false, [], [], [], 0), TimeSpan.FromSeconds(1));
        }
    }

    /// <summary>A peer that has just heard that another one holds something else, and asks for it.</summary>
    private static Replica<Ledger> Ask()
    {
        var peer = new Replica<Ledger>(new LedgerTable(), Lab.Store, Lab.SourceOf(1), new StoreOptions(), new Random(1))
        {
            MaxSourcesWithoutComparison = 0,
        };
        Acquaintance.Of(peer, Other);
        peer.Dispatch(LedgerTable.AddedKind, new Added(1), 0);
        peer.EndTurn(TimeSpan.Zero);
        peer.StoreOutput();
        peer.Receive(new HeartbeatMessage(5, default, null, null, Session: 1).ToFrame(Lab.Store, Other), TimeSpan.Zero);
        peer.Tick(TimeSpan.FromSeconds(0.5));
        return peer;
    }

    private static byte[]? Take(Replica<Ledger> peer, uint type)
    {
        var frame = peer.Output.Frames.Select(static item => item.Frame).FirstOrDefault(frame => SentFrame.TypeOf(frame) == type);
        peer.Output.Frames.Clear();
        return frame;
    }

    private Source Draw()
    {
        var identity = new byte[PeerId.Size];
        _random.NextBytes(identity);
        return new Source(new PeerId(identity), 0);
    }

    private static FeedSet Feeds(params Source[] sources)
    {
        var feeds = new FeedSet(Lab.Store, Lab.SourceOf(1).Peer, new SourceTable(), new TimeLimit(ulong.MaxValue));
        foreach (var source in sources)
        {
            var builder = new BatchBuilder();
            builder.TryAdd("Added", 1, 0, [0x81, 0x05]);
            feeds.Append(feeds.GetOrAdd(source), builder.Seal(1));
        }

        return feeds;
    }
}
