using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.Runtime;

/// <inheritdoc/>
internal sealed class StoreInspection<TState>(StoreDriver<TState> driver) : StoreInspection
{
    private readonly ReplayTable<TState> _table = driver.Table;

    internal override string StoreName => _table.StoreName;

    internal override string Room => driver.Options.Room;

    internal override string? PeerName => driver.Options.PeerName;

    internal override Genesis? Genesis => driver.Options.Genesis;

    internal override string Contract => _table.Contract;

    internal override ImmutableArray<string> Kinds => _table.Kinds;

    internal override ImmutableArray<string> LocalKinds => _table.LocalKinds;

    public override ImmutableArray<Type> ActionTypes => _table.ActionTypes;

    internal override ImmutableArray<string> Slices => _table.Slices;

    internal override HistoryInspection GetHistory() =>
        new HistoryInspection<TState>(driver.Access.Read(static replica => replica.GetHistory()));

    internal override ImmutableArray<FeedInspection> GetFeeds() => driver.Access.Read<ImmutableArray<FeedInspection>>(static replica =>
    [
        .. Enumerable.Range(0, replica.Parts.Feeds.Count)
            .Select(index => replica.Parts.Feeds[index])
            .Select(static feed => new FeedInspection(feed.Source, feed.LastSequence, feed.Bytes, feed.IsFrozen ? feed.FrozenAt : null)),
    ]);

    internal override ImmutableArray<PeerInspection> GetPeers() => driver.Access.Read<ImmutableArray<PeerInspection>>(static replica =>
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

    internal override ImmutableArray<(string What, TimeSpan For)> GetWaits() => [.. driver.Access.Waits.Summarize()];

    internal override ImmutableDictionary<RoomKeyId, int> GetMissingKeys() =>
        driver.Access.Read(static replica => replica.Parts.Timeline.Decoder.Locked.Keys.ToImmutableDictionary());

    internal override IDisposable Subscribe(Action changed)
    {
        driver.HistoryChanged += changed;
        return new Subscription(() => driver.HistoryChanged -= changed);
    }

    internal override (object? Before, object? After, bool IsAsRecorded) Replay(ReadOnlySpan<byte> recording) =>
        UpdateRecording.Replay(_table, recording);

    internal override ValueTask<Stamp> DispatchAsync(
        IReadOnlyList<(int Kind, ReadOnlyMemory<byte> Payload)> actions, CancellationToken cancellationToken) =>
        driver.DispatchAsync(driver.Kinds.Join(actions.Select(action => Read(action.Kind, action.Payload.Span))), cancellationToken);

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
