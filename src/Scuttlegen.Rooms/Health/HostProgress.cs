using System.Data.Common;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Finds the unfinished work of all rooms: open here, open on another instance, closed, or waiting to be opened.</summary>
internal sealed class HostProgress<TState>(HostParts<TState> host, OpenRooms<TState> rooms, Sweeper<TState> sweeper)
{
    /// <summary>How many stored backlogs are read at most.</summary>
    private const int MostStored = 1000;

    private static readonly TimeSpan DatabaseTimeout = TimeSpan.FromSeconds(5);

    private volatile List<RoomBacklog> _stored = [], _deletions = [];

    /// <summary>How often stuck work is stored, and read for the metrics.</summary>
    public static TimeSpan Interval { get; } = TimeSpan.FromSeconds(5);

    /// <summary>Whether the last reading may have left stuck work out.</summary>
    public bool MayHaveMore => _stored is { Count: MostStored } stored && host.IsStuck(stored[^1].Backlog);

    /// <summary>The unfinished work, the oldest first.</summary>
    public async Task<List<RoomBacklog>> FindAsync(CancellationToken cancellationToken)
    {
        // A room that closes stores its work before it leaves this list. So read the list first.
        var here = rooms.TakeSnapshot();
        return Merge(here, await ReadStoredAsync(cancellationToken).ConfigureAwait(false));
    }

    /// <summary>Does the same without waiting, with what was last read of the other rooms.</summary>
    public List<RoomBacklog> FindKnown() => Merge(rooms.TakeSnapshot(), _stored);

    /// <exception cref="IOException">The database fails, or does not answer in time.</exception>
    public async Task<List<RoomBacklog>> ReadStoredAsync(CancellationToken cancellationToken)
    {
        try
        {
            // The time-out is in real time, because the database is real.
            return await Task.Run(ReadAsync, cancellationToken).WaitAsync(DatabaseTimeout, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is DbException or TimeoutException)
        {
            throw new IOException($"The host's database does not answer: {failure.Message}", failure);
        }

        async Task<List<RoomBacklog>> ReadAsync()
        {
            _deletions = await host.Deletions.FindBacklogsAsync(MostStored).ConfigureAwait(false);
            return _stored = await host.Backlogs.FindWorstAsync(MostStored).ConfigureAwait(false);
        }
    }

    public int CountStuckRooms(List<RoomBacklog> all) => StuckOf(all).DistinctBy(static work => work.Room).Count();

    public double SecondsOfOldest(List<RoomBacklog> all) =>
        all is [var oldest, ..] ? Math.Max(0, (host.Time.GetUtcNow() - oldest.Backlog.Since).TotalSeconds) : 0;

    public IEnumerable<StuckWork> StuckOf(List<RoomBacklog> all) =>
        from work in all
        let backlog = work.Backlog
        where host.IsStuck(backlog)
        select new StuckWork(work.Room, backlog.Since, backlog.Problem)
        {
            Effect = EffectConsumer<TState>.NameIn(backlog),
            Key = backlog.Key,
            Cause = backlog.Cause,
        };

    private List<RoomBacklog> Merge(OpenRooms<TState>.Snapshot here, List<RoomBacklog> stored)
    {
        var open = here.Open;
        var names = open.Select(static room => room.Name).ToHashSet();
        var all = open.SelectMany(static room => room.Progress.Find().Select(backlog => new RoomBacklog(room.Name, backlog)))
            .Concat(stored.Where(work => !names.Contains(work.Room)))
            .Concat(_deletions)
            .ToList();
        foreach (var (room, cause, since) in here.Failures)
            Add(room, since, $"It cannot be opened: {cause.Message}", hasFailed: true);
        foreach (var (room, since) in here.Opening) Add(room, since, "It is being opened.", hasFailed: false);
        if (sweeper.Waiting is { } waiting)
            Add(waiting.Room, waiting.Since, "It is the next of the rooms that wait to be opened for their work.", hasFailed: false);
        return [.. all.OrderBy(static work => work.Backlog.Since).ThenBy(static work => work.Room, StringComparer.Ordinal)];

        void Add(string room, DateTimeOffset since, string problem, bool hasFailed) =>
            all.Add(new RoomBacklog(room, new Backlog(RoomProgress<TState>.WholeRoom, since, problem, hasFailed)));
    }
}
