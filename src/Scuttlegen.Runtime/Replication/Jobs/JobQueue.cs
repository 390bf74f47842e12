namespace Scuttlegen;

/// <summary>The jobs that wait for a runner, and the lanes that limit how often jobs run.</summary>
internal sealed class JobQueue
{
    private readonly Queue<Job> _waiting = new();
    private readonly List<JobLane> _lanes = [];

    /// <summary>Whether the last turn has begun.</summary>
    public bool IsClosing { get; set; }

    /// <summary>When a pause ends for which a job waits.</summary>
    public TimeSpan Deadline
    {
        get
        {
            var first = TimeSpan.MaxValue;
            foreach (var lane in _lanes) first = lane.Deadline < first ? lane.Deadline : first;
            return first;
        }
    }

    public void Add(Job job) => _waiting.Enqueue(job);

    /// <inheritdoc cref="JobLane(JobQueue, int, bool)"/>
    public JobLane AddLane(int pauseFactor = 0, bool backsOff = false)
    {
        _lanes.Add(new JobLane(this, pauseFactor, backsOff));
        return _lanes[^1];
    }

    /// <summary>Ends the pauses that are over.</summary>
    public void Tick(TimeSpan now)
    {
        foreach (var lane in _lanes) lane.Tick(now);
    }

    /// <summary>Hands the waiting jobs to a runner.</summary>
    public void StartAll(IJobRunner runner)
    {
        while (_waiting.TryDequeue(out var job)) runner.Start(job);
    }
}

/// <summary>Lets jobs of one kind run one at a time, with a pause after each.</summary>
/// <param name="queue">Receives the jobs.</param>
/// <param name="pauseFactor">The pause after a job lasts this many times as long as the job has run.</param>
/// <param name="backsOff">Whether a failure causes a longer pause, which doubles with each failure in a row.</param>
internal sealed class JobLane(JobQueue queue, int pauseFactor, bool backsOff)
{
    private static readonly TimeSpan FirstBackoff = TimeSpan.FromSeconds(5), LongestBackoff = TimeSpan.FromHours(1);

    private TimeSpan _backoff = FirstBackoff;
    private TimeSpan? _pausesUntil;
    private bool _isAwaited, _hasFailedWhileClosing;

    public bool IsRunning { get; private set; }

    /// <summary>How long the last job has run.</summary>
    public TimeSpan LastDuration { get; private set; }

    /// <inheritdoc cref="JobQueue.Deadline"/>
    public TimeSpan Deadline => _isAwaited && _pausesUntil is { } end ? end : TimeSpan.MaxValue;

    /// <summary>Whether a job may start now. If not, a turn follows as soon as it may. So ask only if there is work.</summary>
    public bool MayStart() => !(_isAwaited = IsRunning || _pausesUntil is not null);

    /// <summary>
    /// Like <see cref="MayStart"/>, for a write that should not be left undone. A store that closes does not wait for the end of a pause.
    /// It does not try again after a failure either, because that would go on until closing times out.
    /// </summary>
    public bool MayWrite() => queue.IsClosing ? !IsRunning && !_hasFailedWhileClosing : MayStart();

    public void Start(Job job)
    {
        (IsRunning, job.Lane) = (true, this);
        queue.Add(job);
    }

    public void Tick(TimeSpan now)
    {
        if (now >= _pausesUntil) _pausesUntil = null;
    }

    /// <summary>Notes that the job has ended, and begins the pause.</summary>
    public void Release(in JobResult result, TimeSpan now)
    {
        _hasFailedWhileClosing |= queue.IsClosing && result.Failure is not null;
        var hasFailed = backsOff && result.Failure is not null;
        (IsRunning, LastDuration, _pausesUntil) = (false, result.Duration, now + (hasFailed ? _backoff : pauseFactor * result.Duration));
        _backoff = !hasFailed ? FirstBackoff : 2 * _backoff < LongestBackoff ? 2 * _backoff : LongestBackoff;
    }
}
