namespace Scuttlegen;

/// <summary>
/// Passes frames and reports from other threads to the next turn. When the inbox is full, it drops and counts new frames. This peer then
/// asks other peers for the updates in them. Of the reports about the connection and about lost frames, it keeps only the newest ones.
/// </summary>
/// <param name="maxBytes">
/// The inbox is full once this many bytes wait, including <see cref="BytesPerFrame"/> for each frame. The frame that fills it is kept,
/// whatever its size. An answer carries at least one run or fork proof, so it cannot be made smaller, and would be dropped each time.
/// </param>
/// <param name="arrived">Called whenever there is something new to take.</param>
internal sealed class Inbox(int maxBytes, Action? arrived = null)
{
    // The memory that a frame needs besides its content, so that many tiny frames fill the inbox, too.
    private const int BytesPerFrame = 64;

    private readonly Lock _gate = new();
    private readonly List<byte[]> _frames = [];
    private readonly List<byte[]> _taken = [];
    private TurnInput _reports;
    private long _bytes;
    private long _dropped;
    private long _added;
    private volatile string? _directRefusal;

    /// <summary>How many frames were dropped.</summary>
    public long Dropped => Interlocked.Read(ref _dropped);

    /// <summary>How many frames were added, including those that were taken out again.</summary>
    public long Added => Interlocked.Read(ref _added);

    /// <summary>Why the transport refuses direct frames; <see langword="null"/> if it does not.</summary>
    public string? DirectRefusal
    {
        get => _directRefusal;
        set
        {
            if (Interlocked.Exchange(ref _directRefusal, value) != value) arrived?.Invoke();
        }
    }

    /// <summary>Adds a copy of a frame.</summary>
    /// <returns><see langword="false"/> if the inbox is full and the frame was dropped.</returns>
    public bool TryAdd(ReadOnlySpan<byte> frame)
    {
        lock (_gate)
        {
            if (_bytes >= maxBytes)
            {
                Interlocked.Increment(ref _dropped);
                return false;
            }

            _frames.Add(frame.ToArray());
            Interlocked.Increment(ref _added);
            _bytes += frame.Length + BytesPerFrame;
        }

        arrived?.Invoke();
        return true;
    }

    /// <summary>Reports <see cref="TransportConnected"/> or <see cref="TransportDisconnected"/>.</summary>
    public void ConnectionChanged(StoreEvent change)
    {
        lock (_gate) _reports = _reports with { Connection = change };
        arrived?.Invoke();
    }

    /// <summary>Reports that frames were lost, on their way here or to other peers.</summary>
    public void Lost(string reason)
    {
        lock (_gate) _reports = _reports with { Loss = new FramesLost(reason) };
        arrived?.Invoke();
    }

    public void KeyAdded()
    {
        lock (_gate) _reports = _reports with { HasNewKeys = true };
        arrived?.Invoke();
    }

    /// <summary>Takes all that waits. The list of frames is valid until the next call.</summary>
    public TurnInput TakeAll() => Take(int.MaxValue);

    /// <summary>Takes the reports, and frames until they have so many bytes. The list of frames is valid until the next call.</summary>
    public TurnInput Take(int mostBytes)
    {
        _taken.Clear();
        lock (_gate)
        {
            var bytes = 0L;
            while (_taken.Count < _frames.Count && bytes < mostBytes)
            {
                _taken.Add(_frames[_taken.Count]);
                bytes += _taken[^1].Length + BytesPerFrame;
            }

            _frames.RemoveRange(0, _taken.Count);
            _bytes -= bytes;
            if (_frames.Count > 0 && mostBytes > 0) arrived?.Invoke();
            var input = _reports with { Frames = _taken };
            _reports = default;
            return input;
        }
    }
}
