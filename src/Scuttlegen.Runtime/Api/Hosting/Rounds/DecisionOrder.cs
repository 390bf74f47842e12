using System.Runtime.InteropServices;
using Scuttlegen.People;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>Which round may decide a ready update now.</summary>
internal enum Turn
{
    Ordinary,
    Decision,
    Waiting,
}

/// <summary>
/// Finds the updates that have to wait for a decision: the later ones of its author, and those of anyone who has seen it. All members need
/// the store's lock.
/// </summary>
internal sealed class DecisionOrder<TState>(Authority<TState> authority, Func<PendingUpdate, bool> needsDecision)
{
    // The updates whose decisions have failed, each with the device keys and the alias of its user.
    private readonly Dictionary<Origin, IReadOnlySet<PeerId>> _setAside = [];

    /// <summary>
    /// The host dispatches for all users in one feed, and all devices see that feed. From now on, this update holds up only the work of
    /// its own user there. A device still waits if it has got the update directly from another device.
    /// </summary>
    public void SetAside(Origin update, IReadOnlySet<PeerId> user)
    {
        foreach (var decided in _setAside.Keys.Where(authority.Order.Decided.Contains)) _setAside.Remove(decided);
        _setAside[update] = user;
    }

    /// <summary>Gives each ready update its turn. An update of the host that passes an earlier one gets another place.</summary>
    public IEnumerable<(PendingUpdate Update, Turn Turn)> Classify(IEnumerable<PendingUpdate> ready)
    {
        var blockers = new Blockers(authority.Self.Peer);
        PendingUpdate? overtaking = null;
        foreach (var update in ready)
        {
            if (blockers.IsEmpty && !needsDecision(update))
            {
                yield return (update, Turn.Ordinary);
                continue;
            }

            var source = authority.Parts.Feeds[update.Entry.Source].Source;
            var isOwn = source.Peer == authority.Self.Peer;
            var author = isOwn && update.Header.User is { Length: PeerId.Size } alias ? new PeerId(alias) : source.Peer;
            var passes = isOwn && blockers.HasOwn;
            var waits = blockers.Hold(source.Peer, author, update.Header, out var onlyFor);
            var turn = waits ? Turn.Waiting : needsDecision(update) ? Turn.Decision : Turn.Ordinary;
            if (turn != Turn.Ordinary)
                blockers.Add(source, update.Entry.Sequence, author, waits ? onlyFor : _setAside.GetValueOrDefault(update.Key));
            if (isOwn && waits && Members.IsChangedBy(update.Entry.Action)) (turn, passes) = (Turn.Ordinary, true);
            yield return (turn, passes) switch
            {
                (Turn.Ordinary, true) => (overtaking = MoveAhead(update, overtaking), turn),
                (Turn.Decision, true) => (MoveAhead(update, previous: null), turn),
                _ => (update, turn),
            };
        }
    }

    /// <summary>The confirmed sequences of a source must ascend, so an update can pass another only under a different source.</summary>
    private PendingUpdate MoveAhead(PendingUpdate update, PendingUpdate? previous)
    {
        var source = FeedlessSource.ForOvertaking(authority.Self);
        var sequence = previous?.Entry.Sequence ?? authority.Order.Decided.LastSequenceOf(source);
        var time = previous?.Entry.Time ?? authority.Order.Decided.LastTimeOf(source);
        return update.At(authority.Parts.Feeds.GetOrAdd(source).Index, sequence + 1, Math.Max(time + 1, update.Entry.Time));
    }

    /// <summary>The updates that stay pending in one pass. The first of each author in each source stands for the later ones.</summary>
    private sealed class Blockers(PeerId host)
    {
        private readonly HashSet<(Source Source, PeerId Author, bool IsForAll)> _all = [];

        // The host's updates that are set aside stand under each author whom they hold up. A room can have thousands of them.
        private readonly Dictionary<PeerId, List<Blocker>> _byAuthor = [];
        private readonly List<Blocker> _others = [];

        // The keys of which all later updates wait.
        private readonly HashSet<PeerId> _heldKeys = [];

        public bool IsEmpty => _all.Count == 0;

        public bool HasOwn { get; private set; }

        public void Add(Source source, ulong sequence, PeerId author, IReadOnlySet<PeerId>? onlyFor)
        {
            HasOwn |= source.Peer == host;
            if (onlyFor is null) _heldKeys.Add(source.Peer);
            if (!_all.Add((source, author, onlyFor is null))) return;
            var blocker = new Blocker(source.Peer, SeenUpdates.HashOf(source), sequence, onlyFor);
            if (source.Peer != host || onlyFor is null)
            {
                _others.Add(blocker);
                return;
            }

            foreach (var held in onlyFor) (CollectionsMarshal.GetValueRefOrAddDefault(_byAuthor, held, out _) ??= []).Add(blocker);
        }

        /// <summary>Whether an update has to wait.</summary>
        /// <param name="key">The key that has written it.</param>
        /// <param name="author">That key, or the alias of the user for whom the host has dispatched it.</param>
        /// <param name="header">The header of its batch.</param>
        /// <param name="onlyFor">If it waits only for updates that are set aside: their users, and its own author.</param>
        public bool Hold(PeerId key, PeerId author, BatchHeader header, out IReadOnlySet<PeerId>? onlyFor)
        {
            onlyFor = null;
            if (_heldKeys.Contains(key)) return true;
            var seen = SeenUpdates.Read(header.Seen).ToList();
            var holding = _others.Concat(_byAuthor.GetValueOrDefault(author) ?? []).Where(Holds).ToList();
            if (holding is not [] && holding.TrueForAll(static blocker => blocker.OnlyFor is not null))
                onlyFor = holding.SelectMany(static blocker => blocker.OnlyFor!).Append(author).ToHashSet();
            return holding is not [];

            // A batch names only what its key has newly seen, and the host's earlier batch may have been for another user.
            bool Holds(Blocker blocker) => blocker.OnlyFor switch
            {
                { } user when key == host => user.Contains(author),
                _ => blocker.Key == key || seen.Exists(each => each.Source == blocker.Name && each.Sequence >= blocker.Sequence),
            };
        }

        private sealed record Blocker(PeerId Key, ulong Name, ulong Sequence, IReadOnlySet<PeerId>? OnlyFor);
    }
}

/// <summary>The actions with which a host keeps the members of a room. They never wait for a decision.</summary>
internal static class Members
{
    public static bool IsChangedBy(object? action) => action is PersonSet or AccessGranted or AccessRevoked or DeviceAdded or DeviceRemoved;
}
