using System.Buffers.Binary;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Gives one projection the newest final state of one store. It needs no earlier states, so it holds no lease.</summary>
/// <param name="log">The store.</param>
/// <param name="number">The projection's place among those of the store.</param>
/// <param name="create">Creates the projection.</param>
/// <param name="scopes">Give each write its services.</param>
/// <param name="room">The room's name; empty for a store without a host.</param>
/// <param name="longestPause">How long the pause after failures may grow.</param>
internal sealed class ProjectionConsumer<TState>(
    FinalLog<TState> log, int number, Func<IRoomProjection<TState>> create, RoomScopes scopes, string room, TimeSpan longestPause)
    : Consumer
{
    private readonly Lock _gate = new();
    private IRoomProjection<TState>? _projection;
    private Target _tried;
    private Target? _written;
    private DateTimeOffset? _behindSince;
    private int _retries, _resumes, _resumesUsed;
    private string? _logged;

    public required Action<Exception> LogFailure { get; init; }

    /// <summary>At least four bytes that are as good as random, and that tell the store from others with its name.</summary>
    public required ReadOnlyMemory<byte> Identity { get; init; }

    /// <summary>Limits the writes that run at a time in the whole host.</summary>
    public SemaphoreSlim? Turns { get; init; }

    public override string Id => BacklogList.NameOfProjection(number);

    public override string Title => "A projection";

    public override TimeSpan LongestPause => longestPause;

    /// <summary>How many updates the last written state has; <see langword="null"/> before the first write.</summary>
    public long? WrittenUpdates
    {
        get
        {
            lock (_gate) return _written?.Position.Updates;
        }
    }

    public override DateTimeOffset? BehindSince
    {
        get
        {
            var end = log.End;
            lock (_gate) return _behindSince = IsBehind(end) ? _behindSince ?? log.Time.GetUtcNow() : null;
        }
    }

    /// <summary>Lets the next write take its state, even if the store has lost updates.</summary>
    public void Resume() => Interlocked.Increment(ref _resumes);

    public override void Retry() => log.ChangeWithoutLock(() =>
    {
        lock (_gate) _retries++;
    });

    public override async Task<Work> NextAsync(CancellationToken stop)
    {
        var next = await log.ReadStateAsync(IsBehind, stop).ConfigureAwait(false);
        lock (_gate)
        {
            _tried = new Target(next.Position, _retries);
            _behindSince ??= log.Time.GetUtcNow();
        }

        return new Work(Key: null, token => WriteInTurnAsync(next, token));
    }

    public override string Report(Exception failure, TimeSpan pause)
    {
        var cause = Backlog.Describe(failure);
        if (cause != _logged) LogFailure(failure);
        _logged = cause;
        return failure is IncompleteProjectionException
            ? $"{Title} is incomplete. {failure.Message}"
            : $"{Title} fails with {failure.GetType().Name}, and is tried again.";
    }

    public override Task PauseAsync(Exception failure, Task pause, CancellationToken cancellationToken)
    {
        var tried = _tried.Position;
        return failure is IncompleteProjectionException
            ? Task.WhenAny(pause, log.ReadStateAsync(end => end != tried, cancellationToken)).Unwrap()
            : pause;
    }

    private bool IsBehind(FinalPosition end)
    {
        lock (_gate) return _written != new Target(end, _retries);
    }

    private async Task WriteInTurnAsync(FinalState<TState> next, CancellationToken cancellationToken)
    {
        await (Turns?.WaitAsync(cancellationToken) ?? Task.CompletedTask).ConfigureAwait(false);
        var resumes = Volatile.Read(ref _resumes);
        try
        {
            // The projection may block its thread, or ignore the cancellation.
            var projection = _projection ??= create();
            var point = new ProjectionPoint(next.Position.Updates, IsResumed: resumes > _resumesUsed)
            {
                Identity = BinaryPrimitives.ReadUInt32BigEndian(Identity.Span),
                History = log.HasAuthority ? (uint)next.Position.Revision : 0,
                HasParted = (updates, history) => log.HasPassedWithout(updates, hash => (uint)hash == history),
            };
            await scopes.RunAsync(room, userId: null, WriteAsync).WaitAsync(cancellationToken).ConfigureAwait(false);

            Task WriteAsync(IServiceProvider services) => projection.WriteAsync(next.State, point, services, cancellationToken);
        }
        catch (IncompleteProjectionException)
        {
            _resumesUsed = resumes;
            throw;
        }
        finally
        {
            Turns?.Release();

            // A call that was given up may still be running, and a projection gets one call at a time.
            if (cancellationToken.IsCancellationRequested) _projection = null;
        }

        _resumesUsed = resumes;
        _logged = null;
        lock (_gate)
        {
            _written = _tried;
            _behindSince = null;
        }
    }

    /// <summary>A write is due when the store has another position, or when somebody has asked for one more.</summary>
    private readonly record struct Target(FinalPosition Position, int Retries);
}
