using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.Runtime;

/// <inheritdoc/>
internal sealed class StoreInspection<TState>(StoreDriver<TState> driver) : StoreInspection
{
    private readonly ReplayTable<TState> _table = driver.Table;

    public override string StoreName => _table.StoreName;

    public override string Room => driver.Options.Room;

    public override string? PeerName => driver.Options.PeerName;

    public override Genesis? Genesis => driver.Options.Genesis;

    public override string Contract => _table.Contract;

    public override ImmutableArray<string> Kinds => _table.Kinds;

    public override ImmutableArray<string> LocalKinds => _table.LocalKinds;

    public override ImmutableArray<Type> ActionTypes => _table.ActionTypes;

    public override ImmutableArray<string> Slices => _table.Slices;

    public override HistoryInspection GetHistory() =>
        new HistoryInspection<TState>(driver.Access.Read(static replica => replica.GetHistory()));

    public override ImmutableArray<FeedInspection> GetFeeds() => driver.Access.Read<ImmutableArray<FeedInspection>>(static replica =>
    [
        .. Enumerable.Range(0, replica.Parts.Feeds.Count)
            .Select(index => replica.Parts.Feeds[index])
            .Select(static feed => new FeedInspection(feed.Source, feed.LastSequence, feed.Bytes, feed.IsFrozen ? feed.FrozenAt : null)),
    ]);

    public override ImmutableArray<PeerInspection> GetPeers() => driver.Access.Read<ImmutableArray<PeerInspection>>(static replica =>
    {
        // Only tools need to know which updates other peers lack. So the replica records this only from the first call on.
        replica.Members.NotesLacks = true;
        return
        [
            .. from member in replica.Members.All
               let holdsTheSame = member.DigestHash is { } theirs ? theirs == replica.DigestHash : (bool?)null
               orderby member.Source
               select new PeerInspection(replica.Describe(member), holdsTheSame, holdsTheSame == true ? [] : member.Lacks),
        ];
    });

    public override ImmutableArray<(string What, TimeSpan For)> GetWaits() => [.. driver.Access.Waits.Summarize()];

    public override ImmutableDictionary<RoomKeyId, int> GetMissingKeys() =>
        driver.Access.Read(static replica => replica.Parts.Timeline.Decoder.Locked.Keys.ToImmutableDictionary());

    public override IDisposable Subscribe(Action changed)
    {
        driver.HistoryChanged += changed;
        return new Subscription(() => driver.HistoryChanged -= changed);
    }

    public override (object? Before, object? After, bool IsAsRecorded) Replay(ReadOnlySpan<byte> recording) =>
        UpdateRecording.Replay(_table, recording);

    public override ValueTask<Stamp> DispatchAsync(
        IReadOnlyList<(int Kind, ReadOnlyMemory<byte> Payload)> actions, CancellationToken cancellationToken) =>
        driver.DispatchAsync([.. actions.Select(action => Read(action.Kind, action.Payload.Span))], cancellationToken);

    private sealed class Subscription(Action end) : IDisposable
    {
        public void Dispose() => end();
    }

    private IGossipAction Read(int kind, ReadOnlySpan<byte> payload)
    {
        var reader = new CborReader(payload);
        var action = _table.Read(kind, ref reader);
        reader.EnsureEnd();
        return (IGossipAction)action;
    }
}
