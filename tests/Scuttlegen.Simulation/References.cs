namespace Scuttlegen.Simulation;

/// <summary>
/// Checks references between updates when feeds fork. An edit refers to a card by the id that its editor saw. So if a card was cut off and
/// written again in its old place, it must have its old id. And an edit of a card that kept its place must still change that card.
/// </summary>
internal static class References
{
    /// <param name="world">Counts what was seen.</param>
    /// <param name="dispatches">The dispatched actions, with their first stamps.</param>
    /// <param name="peers">All peers.</param>
    /// <param name="updates">The history, which is the same on all peers.</param>
    public static void Check(World world, Dispatches dispatches, IReadOnlyList<SimulatedPeer> peers, Update[] updates)
    {
        var stamps = updates.Where(update => update.Action is not null).Select(update => update.Stamp).ToHashSet();
        var frozen = peers
            .SelectMany(peer => peer.Events).OfType<FeedFrozen>()
            .GroupBy(frozen => frozen.Source)
            .ToDictionary(group => group.Key, group => group.Min(frozen => frozen.Sequence));
        var reissues = peers.SelectMany(peer => peer.Events).OfType<UpdatesReissued>().SelectMany(told => told.Updates).ToList();
        foreach (var (former, kept) in reissues)
        {
            if (former != kept) continue;
            world.See("an update that keeps its place");

            // Twins that know different forks may claim the same places for different branches. Then only one branch gets them.
            if (stamps.Contains(kept)
                || (HasTwins(kept.Source) && updates.Any(update => update.Source == kept.Source && update.Sequence > frozen[kept.Source])))
            {
                continue;
            }

            // An update that was once written again under a new stamp has had two places, and twins may each claim one of them. It must
            // count only once, so only one claim can succeed.
            if (HasTwins(kept.Source) && PlacesOf(kept).Any(other => stamps.Contains(other) && reissues.Contains(new(other, other))))
                continue;

            throw new InvalidOperationException(
                $"The history has no update at {kept:S}, although the update there was written again to keep its place.");
        }

        var made = new Dictionary<ulong, long>();
        var inPlace = new Dictionary<long, Source>();
        foreach (var update in updates)
        {
            if (update.Action is not BoardAction action) continue;
            if (action.Kind == BoardKind.Titled)
            {
                made.Add(
                    DrawStream.Create(SimulatedPeer.Store, update.Source, update.Sequence, BoardTable.TitledReducer).NextUInt64(),
                    action.Number);
                if (dispatches.Find(in update)?.Stamp == update.Stamp) inPlace.Add(action.Number, update.Source);
            }

            if (action.Kind != BoardKind.Touched || !inPlace.TryGetValue(action.Amount, out var source)) continue;
            world.See("a card touched where it was");

            // A card may have another id until the twins have received each other's re-issues.
            var touched = made.GetValueOrDefault(BoardTable.IdIn(action));
            if (touched != action.Amount && !(touched == 0 && HasTwins(source)))
            {
                throw new InvalidOperationException(
                    $"{action} touches the card that action {touched} made, not the one that it refers to.");
            }
        }

        List<Stamp> PlacesOf(Stamp stamp)
        {
            List<Stamp> places = [stamp];
            for (var i = 0; i < places.Count; i++)
            {
                var moves = reissues.FindAll(move => move.Old == places[i] || move.New == places[i]);
                places.AddRange([.. moves.SelectMany(static move => (Stamp[])[move.Old, move.New]).Except(places)]);
            }

            return places;
        }

        // A disk that was restored twice is like two clones: after each time, the peer writes the same updates again.
        bool HasTwins(Source source)
        {
            var twins = peers.Where(peer => peer.Source.Peer == source.Peer).ToList();
            return twins.Count > 1 || twins.Exists(static peer => peer.Restored > 1);
        }
    }
}
