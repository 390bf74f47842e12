using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Remembers the <c>StateVersion</c> that each writer has announced, also across restarts, and finds the writers that could not read this
/// peer's snapshot.
/// </summary>
internal sealed class WriterVersions<TState>(StoreDriver<TState> driver, Replica<TState> replica, IKeyValueStorage storage, ILogger logger)
{
    // The value is one CBOR array, with these three items for each writer: its id, its version or 0, and when it was last heard.
    private const string Key = "compaction/writers";
    private const int Items = 3, MaxWriters = 4096, MostNamed = 3;

    // Needs the lock.
    private readonly Dictionary<PeerId, Announcement> _writers = [];
    private bool _isLoaded;

    /// <summary>For so many days, a writer that is gone still counts.</summary>
    private double RecentDays => Math.Max(30, driver.Options.Cuts!.OlderThan.TotalDays);

    private long RecentMilliseconds => (long)(RecentDays * TimeSpan.MillisecondsPerDay);

    /// <summary>Notes a member that was present until now. Needs the lock.</summary>
    public void Note(Member member)
    {
        // Relays and the tool run no rules, and decode no snapshot.
        if (member is { Rules: null, StateVersion: 0 }) return;
        if (!replica.MayWrite(member.Source)) return;
        _writers[member.Source.Peer] = new Announcement(member.StateVersion, driver.WallClock) { Name = member.Name };
        if (_writers.Count > MaxWriters) _writers.Remove(_writers.Keys.MinBy(writer => _writers[writer].HeardAt));
    }

    /// <summary>Adds the present members to the stored writers. Logs a failure: the log still names those that have written.</summary>
    public async Task SaveAsync()
    {
        driver.Access.Announce(NoteMembers);
        try
        {
            var stored = _isLoaded ? null : await storage.ReadValueAsync(Key).ConfigureAwait(false);
            _isLoaded = true;
            if (stored is not null) driver.Access.Announce(() => Load(stored));
            await storage.WriteValueAsync(Key, driver.Access.Read(_ => ToBytes())).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is IOException or WireFormatException)
        {
            logger.WriterVersionsNotKept(failure.Message);
        }
    }

    /// <summary>Returns a message if recent writers may be unable to read a new snapshot, or else <see langword="null"/>.</summary>
    public string? FindReasonToWait(FeedAges<TState> ages)
    {
        // A date far ahead says nothing, and must not delay compaction until then.
        var authors = ages.ListAuthors(driver.WallClock - RecentMilliseconds, driver.WallClock + TimeSpan.MillisecondsPerDay);
        var older = driver.Access.Read(_ => ListOlder(authors));
        if (older.Count == 0) return null;

        var further = older.Count > MostNamed ? $" and {older.Count - MostNamed} more" : "";
        return $"Automatic compaction waits for writers that have not announced StateVersion {driver.Table.StateVersion}, "
            + $"and may be unable to read the snapshot: {string.Join(", ", older.Take(MostNamed))}{further}. "
            + $"Upgrade or revoke them, or call CutAsync. A writer that is gone counts for {RecentDays:0} days.";
    }

    private List<string> ListOlder(HashSet<PeerId> recent)
    {
        // Another snapshot of the same version cuts off nobody who has got past the last one.
        var version = driver.Table.StateVersion;
        if (replica.Cuts.Current?.Snapshot.StateVersion == version) return [];

        recent.Remove(replica.Self.Peer);
        recent.UnionWith(_writers.Keys.Where(WasHeardRecently));
        return [.. recent.Where(IsOlderWriter).Select(Describe)];

        bool IsOlderWriter(PeerId peer)
        {
            var announced = _writers.GetValueOrDefault(peer)?.Version ?? 0;
            return announced < version && driver.Table.MayWriteIn(replica.State, peer);
        }
    }

    private bool WasHeardRecently(PeerId writer) => Math.Abs(driver.WallClock - _writers[writer].HeardAt) <= RecentMilliseconds;

    private string Describe(PeerId writer) => _writers.GetValueOrDefault(writer)?.Name is { } name ? $"{name} ({writer})" : $"{writer}";

    // Among present devices with the same key, the oldest version counts.
    private void NoteMembers()
    {
        foreach (var member in replica.Context.Members.All.OrderByDescending(static member => member.StateVersion)) Note(member);
    }

    private void Load(byte[] stored)
    {
        var reader = new CborReader(stored);
        var count = reader.ReadArrayHeader() / Items;
        for (var i = 0; i < count && _writers.Count < MaxWriters; i++)
            _writers.TryAdd(reader.ReadPeerId(), new Announcement(reader.ReadUInt32(), reader.ReadInt64()));
    }

    private byte[] ToBytes()
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(_writers.Count * Items);
        foreach (var (peer, announcement) in _writers)
        {
            writer.WritePeerId(peer);
            writer.WriteUInt32(announcement.Version);
            writer.WriteInt64(announcement.HeardAt);
        }

        return writer.Written.ToArray();
    }

    private sealed class Announcement(uint version, long heardAt)
    {
        public uint Version => version;

        public long HeardAt => heardAt;

        public string? Name { get; init; }
    }
}
