namespace Scuttlegen;

/// <summary>Takes the turns of a replica on the calling thread, for simulations. The caller is clock, disk and network.</summary>
internal sealed class SynchronousDriver<TState>
{
    private readonly InlineJobRunner _runner;
    private readonly TurnSequence<TState> _turns;
    private TimeSpan _now;

    /// <param name="replica">The peer, with its storage loaded.</param>
    /// <param name="log">Returns the stored batches.</param>
    public SynchronousDriver(Replica<TState> replica, Func<IEnumerable<StoredBatch>> log)
    {
        (Replica, _runner) = (replica, new InlineJobRunner(log));
        _turns = new TurnSequence<TState>(replica, _runner, () => _now);
    }

    public Replica<TState> Replica { get; }

    /// <summary>Whether jobs have ended whose results the next turn takes.</summary>
    public bool HasResults => _runner.HasResults;

    /// <inheritdoc cref="TurnSequence{TState}.IsStoring"/>
    public bool IsStoring => _turns.IsStoring;

    /// <summary>When the next turn has to begin at the latest.</summary>
    public TimeSpan NextDeadline => HasResults ? _now : _turns.NextDeadline;

    /// <inheritdoc cref="TurnSequence{TState}.Take"/>
    public void Take(TurnInput input, TimeSpan now)
    {
        _now = now;
        foreach (var _ in _turns.Take(input))
        {
        }
    }

    public void Receive(byte[] frame, TimeSpan now) => Take(new TurnInput([frame]), now);

    /// <inheritdoc cref="TurnSequence{TState}.End"/>
    public TurnOutput EndTurn(TimeSpan now)
    {
        Take(default, now);
        return _turns.End();
    }

    /// <inheritdoc cref="TurnSequence{TState}.Stored"/>
    public TurnFrames Stored() => _turns.Stored();

    /// <summary>Cuts the log. If there is anything to cover, the log begins with the cut from the next turn on.</summary>
    /// <returns>The attempt, which has ended; <see langword="null"/> if the peer still has to store or merge updates.</returns>
    /// <exception cref="CutRefusedException">The log cannot be cut.</exception>
    public CutAttempt? TryCut(CutOptions options, long wallClock)
    {
        if (IsStoring || Replica.CutMaker.TryBegin(options, wallClock, Replica.WrittenCount) is not { } attempt) return null;
        while (!attempt.HasEnded) _turns.AdvanceJobs();
        attempt.ThrowIfFailed();
        return attempt;
    }
}
