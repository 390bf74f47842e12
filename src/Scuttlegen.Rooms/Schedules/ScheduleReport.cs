using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Knows which entries of one schedule have failed or are skipped, logs that, and describes it for operators.</summary>
/// <param name="log">The room.</param>
/// <param name="name">The schedule's name.</param>
/// <param name="codec">Names the entries. Only the thread that dispatches may call the members that take entries.</param>
/// <param name="earlier">The backlogs of the last opening. They are reported until the schedule has been read.</param>
internal sealed class ScheduleReport<TState>(FinalLog<TState> log, string name, EntryCodec<TState> codec, List<Backlog> earlier)
{
    private const int MostListed = 100;

    // Stands in place of an entry's key for a failure of the whole schedule.
    private const string Whole = "";

    private readonly string _id = $"schedule/{name}", _title = $"The schedule '{name}'";
    private readonly Failures<string, Backlog> _failures = new(log.Time, new Backoff(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1)));

    // The functions are pure, so these rows are not tried again until they change.
    private volatile Dictionary<string, Backlog> _broken = [];
    private volatile bool _hasRead;

    public bool HasRetries => !_failures.IsEmpty;

    /// <summary>Whether the last attempt to read the schedule has failed.</summary>
    public bool IsUnreadable => _failures.Find(Whole) is not null;

    private IEnumerable<Backlog> Failed => _failures.All.Select(static each => each.Value.Why).Concat(_broken.Values)
        .Concat(_hasRead ? [] : earlier.Where(backlog => backlog.HasFailed && backlog.Consumer == IdOf(backlog.Key ?? Whole)))
        .DistinctBy(static backlog => backlog.Consumer)
        .Where(backlog => backlog.Key is null || !log.Leases.IsSkipped(backlog.Key));

    public TimeSpan? FindShortestWait() => _failures.FindShortestWait();

    public void EndPauses() => _failures.EndPauses();

    /// <summary>Lists the oldest failures. One more backlog says if there are others, or if new entries wait.</summary>
    public IEnumerable<Backlog> FindBacklogs(DateTimeOffset? behindSince)
    {
        var failed = Failed.OrderBy(static each => (each.Key is not null, each.Since))
            .ThenBy(static each => each.Key, StringComparer.Ordinal)
            .ToList();
        var summary = failed is [{ Key: null }, ..] ? null
            : failed.Count > MostListed ? new Backlog(_id, failed[MostListed].Since, $"{_title} has further failed entries.", true)
            : behindSince is { } since ? new Backlog(_id, since, $"{_title} is behind.", HasFailed: false)
            : null;
        return failed.Take(MostListed).Append(summary).OfType<Backlog>();
    }

    public async Task<bool> SkipAsync(string key)
    {
        if (!Failed.Any(backlog => backlog.Key == key)) return false;
        await log.Leases.SkipAsync(key).ConfigureAwait(false);
        log.Logger.WorkSkipped(_title, key);
        return true;
    }

    /// <summary>Forgets the failures that a listing no longer has, and notes its broken rows.</summary>
    /// <returns>The entries that have not been tried, and the failed ones whose pauses are over, the longest waiting first.</returns>
    public (List<ScheduleEntry> Fresh, List<ScheduleEntry> Failed) Review(ScheduleListing listing)
    {
        _failures.Forget(Whole);
        if (listing.Broken.Count + _broken.Count > 0)
            _broken = listing.Broken.Select(ToBacklog).ToDictionary(static backlog => backlog.Key!);
        if (_failures.IsEmpty && !log.Leases.HasSkipped) return (listing.Due, []);
        var wanted = listing.Due.FindAll(entry => !IsSkipped(entry));
        var keys = wanted.Select(codec.KeyOf).ToHashSet();
        _failures.Forget((key, _) => !keys.Contains(key));
        var byFailure = wanted.ToLookup(entry => entry.HasFailed = _failures.Find(entry.Key!) is not null);
        var due = byFailure[true].Where(entry => _failures.IsDue(entry.Key!)).OrderBy(entry => _failures.Find(entry.Key!)?.At);
        return ([.. byFailure[false]], [.. due]);
    }

    /// <summary>Notes that each due entry has had an attempt in this opening.</summary>
    public void NoteRead() => _hasRead = true;

    /// <returns>The pause before the next attempt.</returns>
    public TimeSpan NoteUnreadable(Exception failure)
    {
        var problem = $"{_title} fails with {failure.GetType().Name}, and is tried again.";
        var pause = _failures.Note(Whole, Describe(Whole, problem, "", failure)).Pause;
        log.Logger.WorkFailed(failure, _title, pause.TotalSeconds);
        return pause;
    }

    public void NoteOutcome(ScheduleEntry entry, Exception? failure)
    {
        if (failure is null)
        {
            if (!_failures.IsEmpty) _failures.Forget(codec.KeyOf(entry));
            return;
        }

        var key = codec.KeyOf(entry);
        var before = _failures.Find(key)?.Why;
        var how = failure is EntryRefusedException ? "is refused" : $"fails with {failure.GetType().Name}";
        var problem = $"{_title} has an entry that {how}, and is tried again: '{entry.Action?.GetType().Name}' at {entry.Time:u}.";
        var backlog = Describe(key, problem, $"{entry.Action}: ", failure) with { Since = entry.Time };
        var pause = _failures.Note(key, backlog).Pause;

        // An entry may be refused for months.
        if (backlog.Cause != before?.Cause) log.Logger.WorkFailed(failure, $"An entry of the schedule '{name}'", pause.TotalSeconds);
    }

    private bool IsSkipped(ScheduleEntry entry) => log.Leases.HasSkipped
        && (log.Leases.IsSkipped(codec.KeyOf(entry)) || (entry.RowContent is { } row && log.Leases.IsSkipped(codec.KeyOfRow(row))));

    private string IdOf(string key) => key is Whole ? _id : $"{_id}/{key}";

    private Backlog ToBacklog(BrokenRow row)
    {
        var key = codec.KeyOfRow(row.Content);
        if (_broken.TryGetValue(key, out var known)) return known;
        if (!log.Leases.IsSkipped(key)) log.Logger.RowSetAside(row.Cause, name, row.Row);
        var problem = $"{_title} fails with {row.Cause.GetType().Name} for a row, which is left out until it changes.";
        return Describe(key, problem, $"The {row.Row}: ", row.Cause);
    }

    private Backlog Describe(string key, string problem, string subject, Exception cause)
    {
        var since = (_failures.Find(key)?.Why ?? earlier.Find(backlog => !_hasRead && backlog.Consumer == IdOf(key)))?.Since;
        return new Backlog(IdOf(key), since ?? log.Time.GetUtcNow(), problem, HasFailed: true)
        {
            Key = key is Whole ? null : key,
            Cause = subject + Backlog.Describe(cause),
        };
    }
}
