using Scuttlegen;
using Scuttlegen.Sync;

namespace SiteCheck;

/// <summary>Says that somebody has a site open. It is never stored.</summary>
[Presence]
public sealed partial record Viewing
{
    /// <summary>The names of the other people who have the site open, each once, however many devices they use.</summary>
    public static IEnumerable<string> NamesOfOthers(SiteStore store, PresenceSlot<Viewing> me)
    {
        var access = store.State.Access;
        return me.Others.Select(other => access.PersonOf(other.Key)).Where(person => person.Id != access.PersonOf(store.Source.Peer).Id)
            .Select(person => person.Name).Distinct().Order(StringComparer.Ordinal);
    }
}
