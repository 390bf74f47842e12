using System.Threading.Channels;

namespace Scuttlegen.Rooms;

/// <summary>
/// Tells one connection about rooms that need not be open: the versions of those that the device follows, and the deletion, loss or erasure
/// of those that it holds. Requests only mark rooms, and one loop looks them up in batches. Any thread may call this class.
/// </summary>
internal sealed class SessionWatches<TState>(
    HostParts<TState> host, OpenRooms<TState> rooms, Session<TState> session, SignedInUser user, CancellationToken stop) : IDisposable
{
    private const int MaxEntries = 2 * RoomMessage.MaxWatched, RoomsPerQuery = 64;

    private static readonly TimeSpan VersionInterval = TimeSpan.FromSeconds(2), ListRetry = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RefusalDelay = TimeSpan.FromMilliseconds(100);

    private readonly Channel<bool> _news =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    // The following fields need the lock. Changed rooms wait for a timer. They are urgent then, so a long recheck does not hold them up.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Entry> _entries = [];
    private readonly HashSet<string> _changed = [], _urgent = [], _due = [];
    private ITimer? _versionTimer, _listTimer;
    private bool _wantsDenials, _followsList, _isListDue, _isDisposed;
    private int _refusals;

    /// <returns>Whether the message needs nothing else.</returns>
    public bool TryHandle(RoomMessage message)
    {
        lock (_gate)
        {
            switch (message)
            {
                case { Type: RoomMessageType.Hello }:
                    _wantsDenials = message.Content.Span is [1];
                    return false;
                case { Type: RoomMessageType.Open, Room: not "", Content.Length: Genesis.NonceSize }:
                    Hold(message.Room, message.Content.ToArray());
                    return false;
                case { Type: RoomMessageType.Open }:
                    _entries.GetValueOrDefault(message.Room)?.Held = null;
                    return false;
                case { Type: RoomMessageType.Watch or RoomMessageType.Unwatch, Room: not "" }:
                    Change(message.Room, entry => entry.IsWatched = message.Type == RoomMessageType.Watch);
                    return true;
                case { Type: RoomMessageType.WatchListed }:
                    _followsList = message.Content.Span is [1];
                    if (!_followsList) SetListed([]);
                    PlanList();
                    return true;
                case { Type: RoomMessageType.Held }:
                    if (message.TryReadHeld() is not { } held) session.End();
                    else held.ForEach(room => Hold(room.Room, room.Nonce));
                    return true;
                default:
                    return false;
            }
        }
    }

    /// <summary>Notes that a followed room has a new version. The device hears of it within two seconds.</summary>
    public void NoteChanged(string room)
    {
        lock (_gate)
        {
            if (_changed.Add(room) && _changed.Count == 1) Start(ref _versionTimer, VersionInterval, ReviewChanged);
        }
    }

    /// <summary>Notes that the device holds a room from now on, and sends the version that it is about to get.</summary>
    public async Task NoteEnteredAsync(string room, Genesis genesis)
    {
        Entry? entry;
        lock (_gate)
        {
            if ((entry = FindOrAdd(room)) is null) return;
            if (entry.Held is null) (entry.Held, entry.HasEnded) = (genesis.Nonce.ToArray(), false);
            if (!entry.IsFollowed) return;
        }

        var version = await rooms.FindVersionAsync(room).ConfigureAwait(false);
        lock (_gate) SendVersion(room, entry, version ?? []);

        // The loop may have sent a later version meanwhile.
        NoteChanged(room);
    }

    /// <summary>Whether the device follows a room, and knows that it exists.</summary>
    public bool HasSentVersion(string room)
    {
        lock (_gate) return _entries.GetValueOrDefault(room)?.Version is [_, ..];
    }

    /// <summary>Looks a room up again.</summary>
    public void Review(string room)
    {
        lock (_gate)
        {
            if (_entries.ContainsKey(room)) Mark(_urgent, room);
        }
    }

    /// <summary>Asks the application again about a room.</summary>
    public void Recheck(string room)
    {
        lock (_gate)
        {
            if (!_entries.TryGetValue(room, out var entry)) return;
            entry.IsChecked = false;
            if (entry.IsListed) Start(ref _listTimer, VersionInterval, PlanList);
            Mark(_urgent, room);
        }
    }

    /// <summary>Asks the application again about all rooms, and repeats the notices.</summary>
    public void RecheckAll()
    {
        lock (_gate)
        {
            _refusals = 0;
            foreach (var entry in _entries.Values) (entry.IsChecked, entry.HasEnded, entry.Erasure) = (false, false, null);
            _due.UnionWith(_entries.Keys);
            PlanList();
        }
    }

    /// <summary>Runs until the session ends.</summary>
    /// <exception cref="IOException">The database fails.</exception>
    public async Task RunAsync()
    {
        await foreach (var news in _news.Reader.ReadAllAsync(stop).ConfigureAwait(false))
        {
            if (Interlocked.Exchange(ref _isListDue, false)) await ListAsync().ConfigureAwait(false);
            await ReportAsync(_urgent).ConfigureAwait(false);
            await ReportAsync(_due).ConfigureAwait(false);
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            _versionTimer?.Dispose();
            _listTimer?.Dispose();
            foreach (var (room, _) in _entries.Where(static pair => pair.Value.IsFollowed)) session.Watch(room, watches: false);
            _entries.Clear();
        }
    }

    private async Task ListAsync()
    {
        try
        {
            var names = await host.Questions.ListRoomsAsync(user.Claims, RoomMessage.MaxWatched + 1).WaitAsync(stop).ConfigureAwait(false);
            var listed = names.Where(RoomMessage.IsName).Take(RoomMessage.MaxWatched).ToHashSet();
            if (listed.Count < names.Count) host.Logger.RoomsLeftOut(RoomMessage.MaxWatched, session.Remote);
            lock (_gate) SetListed(_followsList ? listed : []);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            // The list is the application's code, and may throw anything.
            host.Logger.RoomsNotListed(failure, session.Remote);
            lock (_gate) Start(ref _listTimer, ListRetry, PlanList);
        }
    }

    private async Task ReportAsync(HashSet<string> marked)
    {
        stop.ThrowIfCancellationRequested();
        List<(string Room, Entry Entry)> batch;
        lock (_gate)
        {
            batch = [.. marked.Take(RoomsPerQuery).Select(room => (room, _entries[room]))];
            batch.ForEach(taken => marked.Remove(taken.Room));
            if (marked.Count > 0) _news.Writer.TryWrite(true);
        }

        if (batch is []) return;
        foreach (var (room, entry) in batch) await CheckAsync(room, entry).ConfigureAwait(false);
        var found = await rooms.FindNewsAsync(batch.ConvertAll(static taken => taken.Room)).ConfigureAwait(false);
        var missing = batch.Where(taken => taken.Entry.Held is not null && !taken.Entry.Holds(found.GetValueOrDefault(taken.Room)))
            .Select(static taken => taken.Room).ToList();
        var deletions = missing is [] ? [] : await host.Deletions.FindAsync(missing).ConfigureAwait(false);
        lock (_gate)
        {
            foreach (var (room, entry) in batch) Report(room, entry, found.GetValueOrDefault(room), deletions);
        }
    }

    private async Task CheckAsync(string room, Entry entry)
    {
        lock (_gate)
        {
            if (entry.IsChecked || entry.IsListed || !(entry.IsWatched || _wantsDenials)) return;
            (entry.IsChecked, entry.MayEnter) = (true, null);
        }

        try
        {
            entry.MayEnter = (await host.AuthorizeAsync(user, room, stop).ConfigureAwait(false)).Access is not null;
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            // The next recheck asks again.
            host.Logger.AccessNotChecked(failure, room);
        }

        // A device may have lost all the rooms that it can name. A delay of further refusals slows guessing.
        if (entry.MayEnter != true && Interlocked.Increment(ref _refusals) > MaxEntries)
            await Task.Delay(RefusalDelay, host.Time, stop).ConfigureAwait(false);
    }

    // The following methods need the lock.

    /// <summary>Only a former member knows a room's nonce. So these notices tell nobody else whether a room exists.</summary>
    private void Report(string room, Entry entry, RoomNews? news, List<Deletion> deletions)
    {
        var mayEnter = entry.IsListed ? true : entry.IsChecked ? entry.MayEnter : null;
        SendVersion(room, entry, entry.IsFollowed && mayEnter == true ? news?.Version ?? [] : []);
        if (mayEnter == true && entry.Holds(news)) entry.HasEnded = false;
        if (entry is not { Held: { } nonce, HasEnded: false }) return;
        if (!entry.Holds(news))
        {
            entry.HasEnded = deletions.Exists(deletion => deletion.Room == room && deletion.Nonce.SequenceEqual(nonce));
            if (entry.HasEnded) session.Send(RoomMessageType.Deleted, room, DeletionProof.Create(host, room, nonce));
        }
        else if (mayEnter == false)
        {
            entry.HasEnded = _wantsDenials && !session.MayHaveToReturn;
            if (entry.HasEnded)
                session.Send(new(RoomMessageType.Denied, room, nonce) { Number = host.Settings.TakeWork is null ? null : 1 });
        }
        else if (news!.Erasure is { } erasure && !erasure.AsSpan().SequenceEqual(entry.Erasure))
        {
            session.Send(RoomMessageType.Erased, room, entry.Erasure = erasure);
        }
    }

    private void SendVersion(string room, Entry entry, byte[] version)
    {
        if (version.SequenceEqual(entry.Version)) return;
        entry.Version = version;
        session.Send(RoomMessageType.Version, room, version);
    }

    private void SetListed(HashSet<string> listed)
    {
        foreach (var (room, _) in _entries.Where(pair => pair.Value.IsListed && !listed.Contains(pair.Key)).ToList())
            Change(room, static entry => entry.IsListed = entry.IsChecked = false);
        foreach (var room in listed.Where(room => _entries.GetValueOrDefault(room)?.IsListed != true))
            Change(room, static entry => entry.IsListed = true);
    }

    private void Hold(string room, byte[] nonce)
    {
        if (FindOrAdd(room) is not { } entry || nonce.AsSpan().SequenceEqual(entry.Held)) return;
        (entry.Held, entry.HasEnded) = (nonce, false);
        Mark(_due, room);
    }

    private void Change(string room, Action<Entry> change)
    {
        if (FindOrAdd(room) is not { } entry) return;
        change(entry);
        session.Watch(room, entry.IsFollowed);
        if (!entry.IsFollowed) SendVersion(room, entry, []);
        Mark(_due, room);
        if (entry.IsFollowed || entry.Held is not null) return;
        _entries.Remove(room);
        _urgent.Remove(room);
        _due.Remove(room);
    }

    private Entry? FindOrAdd(string room) =>
        _entries.GetValueOrDefault(room) ?? (_isDisposed || _entries.Count == MaxEntries ? null : _entries[room] = new Entry());

    private void Mark(HashSet<string> marked, string room)
    {
        marked.Add(room);
        _news.Writer.TryWrite(true);
    }

    private void PlanList()
    {
        _isListDue = _followsList;
        _news.Writer.TryWrite(true);
    }

    private void ReviewChanged()
    {
        foreach (var room in _changed) Review(room);
        _changed.Clear();
    }

    private void Start(ref ITimer? timer, TimeSpan delay, Action act)
    {
        timer?.Dispose();
        if (!_isDisposed) timer = host.Time.CreateTimer(Fire, null, delay, Timeout.InfiniteTimeSpan);

        void Fire(object? state)
        {
            lock (_gate) act();
        }
    }

    private sealed class Entry
    {
        public bool IsWatched { get; set; }

        public bool IsListed { get; set; }

        public bool IsFollowed => IsWatched || IsListed;

        /// <summary>Whether <c>Authorize</c> was asked since the last recheck.</summary>
        public bool IsChecked { get; set; }

        /// <summary>Its answer; <see langword="null"/> if it has failed.</summary>
        public bool? MayEnter { get; set; }

        /// <summary>The nonce of the device's copy.</summary>
        public byte[]? Held { get; set; }

        // What the device was last told.

        public byte[] Version { get; set; } = [];

        public byte[]? Erasure { get; set; }

        public bool HasEnded { get; set; }

        public bool Holds(RoomNews? room) => room is not null && room.Nonce.Span.SequenceEqual(Held);
    }
}
