using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Upgrades;

/// <summary>
/// Finds data in the log that this peer's state does not reflect, usually because a later version of the application wrote it. A snapshot
/// of that state would lose the data for all peers. May be used on any thread. Decodes one batch at a time, so it needs little memory.
/// </summary>
/// <param name="table">The store's codecs.</param>
/// <param name="history">The history, which has the roles at each place.</param>
/// <param name="batches">The batches of all feeds, each with its source.</param>
/// <param name="encryption">Decrypts the batches. No other thread may use it.</param>
internal sealed class UnreadData<TState>(
    ReplayTable<TState> table,
    History<TState> history,
    IEnumerable<(Source Source, int Index, Batch Batch)> batches,
    RoomEncryption encryption)
{
    /// <summary>Looks at the updates up to a logical time.</summary>
    /// <param name="time">The time.</param>
    /// <param name="passedOver">Gets the authors whose unread updates lose nothing, because they could not write there.</param>
    /// <returns>
    /// The end of a sentence that begins with "because", and says what would be lost; <see langword="null"/> if nothing would.
    /// </returns>
    public string? Find(ulong time, HashSet<PeerId> passedOver)
    {
        var unread = ListUnread(time).ToList();
        var lost = SelectEffective(unread);
        if (lost.FindAll(static update => update.IsUnreadable) is [var first, ..] unreadable)
        {
            return $"this peer cannot read {unreadable.Count} of the updates, and they would be lost. "
                + $"The first, of peer {first.Author}: {first.Why}";
        }

        if (lost is [var other, ..]) return $"{other.Why} Peer {other.Author} has written the first such update.";
        foreach (var update in unread) passedOver.Add(update.Author);

        // Only in a snapshot can the minimum be a version that this peer does not know, because its own reducers never raise it that far.
        return DescribeLaterVersion(table.MinimumVersionIn(history.InitialState));
    }

    /// <inheritdoc cref="Find" path="/returns"/>
    public static string DescribeSkippedMembers(string kind) =>
        $"an action of the kind '{kind}' has members that this version of the application does not know, and they would be lost.";

    /// <summary>Whether this peer ignores an update that another peer may be able to read, and whose effect is still wanted.</summary>
    public static bool IsUnreadable(LogEntry entry) => entry.Cause is { IsUnreadable: true, IsRetired: false };

    /// <summary>Lists the updates that this peer has not read in full.</summary>
    private IEnumerable<Unread> ListUnread(ulong time)
    {
        var decoder = UpdateDecoder<TState>.Quiet(table, encryption);
        var entries = new List<LogEntry>();
        foreach (var (source, index, batch) in batches.Where(item => item.Batch.Header.LastTime <= time))
        {
            entries.Clear();
            decoder.DecodeBatch(batch, source, index, entries);
            var ofBatch = DescribeLaterVersion(batch.Header.Version);
            if (decoder.Actions.KindWithSkippedMembers is { } kind)
            {
                // A decoder never forgets such a kind.
                decoder = UpdateDecoder<TState>.Quiet(table, encryption);
                ofBatch ??= DescribeSkippedMembers(kind);
            }

            for (var i = 0; i < entries.Count; i++)
            {
                var isUnreadable = IsUnreadable(entries[i]);
                if ((isUnreadable ? entries[i].Cause!.Message : ofBatch) is not { } why) continue;
                var stamp = new Stamp(entries[i].Time, source);
                yield return new Unread(stamp, batch.Header.Place?.After(i).Stamp ?? stamp, isUnreadable, why);
            }
        }
    }

    /// <summary>Selects the updates that may take effect on a peer that can read them.</summary>
    private List<Unread> SelectEffective(List<Unread> updates)
    {
        // The open actions of the runtime check roles themselves.
        var mayBeOpen = table.ActionTypes
            .Any(static type => type.IsAssignableTo(typeof(IOpenAction)) && type.Assembly != typeof(Stamp).Assembly);
        if (mayBeOpen) return updates;

        var places = updates.ConvertAll(static update => update.Stamp);
        places.AddRange(updates.ConvertAll(static update => update.FormerPlace));
        places.Sort();
        var allowed = new HashSet<Stamp>();
        var next = 0;
        foreach (var state in history.StatesBefore(places))
        {
            var place = places[next++];
            if (table.MayWriteIn(state, place.Source.Peer)) allowed.Add(place);
        }

        return updates.FindAll(update => allowed.Contains(update.Stamp) || allowed.Contains(update.FormerPlace));
    }

    private string? DescribeLaterVersion(int version) => version > table.LatestVersion
        ? $"the rules of version {version} of the application apply to some updates, and this peer knows the rules up to "
            + $"version {table.LatestVersion} only."
        : null;

    /// <summary>An update that this peer has not read in full. A re-issue may stand at its former place, and not at its stamp.</summary>
    private sealed record Unread(Stamp Stamp, Stamp FormerPlace, bool IsUnreadable, string Why)
    {
        public PeerId Author => Stamp.Source.Peer;
    }
}
