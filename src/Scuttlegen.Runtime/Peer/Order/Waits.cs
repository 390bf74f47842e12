using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Knows since when the authority has held back the updates of each feed, so that it does not wait for ever.</summary>
/// <param name="wallClock">Returns the time in milliseconds since the Unix epoch.</param>
internal sealed class Waits(Func<long> wallClock)
{
    /// <summary>How long an update waits for the updates that its author had seen.</summary>
    public static readonly TimeSpan ForCauses = TimeSpan.FromDays(1);

    /// <summary>How long an update waits for a build or a room key with which the authority can read it.</summary>
    public static readonly TimeSpan ForUpgrade = TimeSpan.FromDays(30);

    // For each feed: when the authority began to wait, and where the feed ended then. One wait counts for all updates up to there.
    private readonly Dictionary<Source, (long Since, ulong Last)> _waits = [];

    /// <summary>Whether the authority has waited long enough for an update. Begins the wait if it is the first call about it.</summary>
    public bool HasEnded(Feed feed, ulong sequence, TimeSpan limit)
    {
        var now = wallClock();
        if (!_waits.TryGetValue(feed.Source, out var wait) || sequence > wait.Last || wait.Since > now)
            _waits[feed.Source] = wait = (now, feed.LastSequence);
        return now - wait.Since >= limit.TotalMilliseconds;
    }

    /// <summary>Ends all present waits.</summary>
    public void EndAll()
    {
        var longAgo = wallClock() - (long)ForUpgrade.TotalMilliseconds;
        foreach (var (source, (_, last)) in _waits.ToList()) _waits[source] = (longAgo, last);
    }

    /// <summary>Notes that no update of a feed waits any more.</summary>
    public void Remove(Source source) => _waits.Remove(source);

    /// <summary>Encodes the waits as the CBOR sequence <c>source, since, last sequence, …</c>.</summary>
    public byte[] ToBytes()
    {
        var writer = new CborWriter(new byte[_waits.Count * (FieldSize.Source + (2 * FieldSize.UInt64))]);
        foreach (var (source, (since, last)) in _waits.OrderBy(static wait => wait.Key))
        {
            writer.WriteSource(source);
            writer.WriteInt64(since);
            writer.WriteUInt64(last);
        }

        return writer.Written.ToArray();
    }

    /// <summary>Lets the present waits count from when they began before the store was closed.</summary>
    /// <exception cref="WireFormatException">The bytes are not a result of <see cref="ToBytes"/>.</exception>
    public void Continue(ReadOnlySpan<byte> bytes)
    {
        for (var reader = new CborReader(bytes); !reader.IsAtEnd;)
        {
            var (source, wait) = (reader.ReadSource(), (reader.ReadInt64(), reader.ReadUInt64()));
            if (_waits.ContainsKey(source)) _waits[source] = wait;
        }
    }
}
