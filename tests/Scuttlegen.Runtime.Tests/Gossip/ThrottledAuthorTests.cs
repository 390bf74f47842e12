using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

public sealed class ThrottledAuthorTests
{
    private readonly ThrottledAuthors _throttled = new();

    [Fact]
    public void A_heartbeat_has_room_for_as_many_keys_as_are_listed()
    {
        for (var i = 0; i < 1000; i++) _throttled.NoteRefused(KeyOf(i), TimeSpan.FromSeconds(1), TimeSpan.Zero);
        var keys = _throttled.List(TimeSpan.Zero);
        Assert.Equal(PeerCondition.MaxThrottled, keys.Length);

        var condition = new PeerCondition(IsServer: true, SyncCause.None) { Throttled = keys };
        var sent = new HeartbeatMessage(0, default, null, null, Session: 1) { Condition = condition };
        var reader = SentFrame.MessageOf(sent.ToFrame(Lab.Store, Lab.SourceOf(1)));
        Assert.Equal<PeerId>(keys, HeartbeatMessage.Read(ref reader).Condition!.Throttled);
        reader.EnsureEnd();
    }

    [Fact]
    public void An_author_leaves_the_list_soon_after_its_wait_or_its_next_admitted_batch()
    {
        _throttled.NoteRefused(KeyOf(1), TimeSpan.FromMinutes(1), TimeSpan.Zero);
        _throttled.NoteRefused(KeyOf(2), TimeSpan.MaxValue, TimeSpan.Zero);
        _throttled.NoteAdmitted(KeyOf(2), TimeSpan.Zero);
        Assert.Equal(2, _throttled.List(TimeSpan.FromSeconds(1)).Length);
        Assert.Equal(KeyOf(1), Assert.Single(_throttled.List(TimeSpan.FromSeconds(61))));
        Assert.Empty(_throttled.List(TimeSpan.FromSeconds(70)));
    }

    private static PeerId KeyOf(int number) => new(System.Security.Cryptography.SHA256.HashData(BitConverter.GetBytes(number)));
}
