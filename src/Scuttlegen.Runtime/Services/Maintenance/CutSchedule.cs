using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>Cuts the log from time to time, as <see cref="StoreOptions.Cuts"/> says, and reports a cut that is overdue.</summary>
internal sealed class CutSchedule<TState> : Module, IStoreService
{
    // The store first has to hear of the cuts that other peers made while it was closed.
    private static readonly TimeSpan FirstCheck = TimeSpan.FromMinutes(1);

    // The time that another peer gets to make a due cut, and to send it here.
    private static readonly TimeSpan Grace = TimeSpan.FromHours(1);

    private readonly StoreDriver<TState> _driver;
    private readonly Replica<TState> _replica;
    private readonly CutOptions _options;
    private readonly ILogger _logger;
    private readonly WriterVersions<TState>? _versions;
    private readonly PeriodicCheck _check;

    // Why no cut has followed the one in _overdueAfter. Both need the lock.
    private string? _obstacle;
    private CutChain? _overdueAfter;

    public CutSchedule(StoreDriver<TState> driver, Replica<TState> replica, CutOptions options, IKeyValueStorage storage, ILogger logger)
    {
        _driver = driver;
        _replica = replica;
        _options = options;
        _logger = logger;

        // A host's checkpoints wait for no device, so its cuts need not either.
        if (driver.Options.Hosting is null) _versions = new WriterVersions<TState>(driver, replica, storage, logger);
        _check = new PeriodicCheck(driver.Options.TimeProvider, FirstCheck, CheckAsync);
    }

    private CutChain? Current => _replica.Cuts.Current?.Chain;

    public override void PeerLeft(Member member, TimeSpan now) => _versions?.Note(member);

    public override StoreHealth AddTo(StoreHealth health)
    {
        var isOverdue = _obstacle is not null && _overdueAfter == Current;
        return isOverdue ? health with { CutFailure = _obstacle } : health;
    }

    public async ValueTask DisposeAsync()
    {
        await _check.DisposeAsync().ConfigureAwait(false);
        if (_versions is not null) await _versions.SaveAsync().ConfigureAwait(false);
    }

    private static string DescribeWaitFor(string cutter) =>
        $"A compaction is overdue here, and only {cutter} may make it. If this peer is up to date, check that one's health. "
        + "If its machine was replaced, restore its signing key.";

    private async Task CheckAsync(CancellationToken closing)
    {
        var last = _driver.Access.Read(_ => Current);
        string? obstacle;
        try
        {
            if (_versions is not null) await _versions.SaveAsync().ConfigureAwait(false);
            obstacle = await CutIfDueAsync(last, closing).ConfigureAwait(false);
        }
        catch (Exception) when (!_driver.IsUsable)
        {
            // The store is closing or has stopped. A cut that is due is made after the next opening.
            return;
        }
        catch (Exception exception)
        {
            _logger.CutFailed(exception, PeriodicCheck.Interval);
            obstacle = exception.Message;
        }

        _driver.Access.Announce(() =>
        {
            _obstacle = obstacle;
            _overdueAfter = last;
        });
    }

    /// <returns>Why updates that are old enough stay in the log; <see langword="null"/> if none does.</returns>
    private async Task<string?> CutIfDueAsync(CutChain? last, CancellationToken closing)
    {
        var other = _driver.Access.Read(static replica => replica.CutMaker.NameOtherCutter());
        var now = _driver.WallClock - (other is null ? 0 : (long)Grace.TotalMilliseconds);
        if (!IsDue(last, now)) return null;

        var ages = new FeedAges<TState>(_driver.Access.Read(static replica => replica.CutMaker.Copy()));
        var isOverdue = ages.FindBeginning(now) < now - (long)_options.OlderThan.TotalMilliseconds;
        var wait = other is null ? _versions?.FindReasonToWait(ages) : DescribeWaitFor(other);
        if (wait is not null && !isOverdue) return null;

        var obstacle = wait ?? await TryCutAsync(closing).ConfigureAwait(false);
        if (obstacle is not null) _logger.CutRefused(obstacle);
        return isOverdue ? obstacle : null;
    }

    private bool IsDue(CutChain? last, long now)
    {
        var madeAt = last?.Record.WallClock ?? 0;

        // If the clock of its maker was ahead, the age of a cut is unknown.
        return now - madeAt >= _options.Every.TotalMilliseconds || madeAt > _driver.WallClock;
    }

    /// <returns>Why the cut was refused, if it was.</returns>
    private async Task<string?> TryCutAsync(CancellationToken closing)
    {
        try
        {
            await _driver.CutAsync(_options, closing).ConfigureAwait(false);
            return null;
        }
        catch (CutRefusedException refused)
        {
            return refused.Message;
        }
    }
}
