using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>Logs the refusals of <c>TryDispatch</c> that are mistakes. A guard's or verifier's "no" is not one.</summary>
internal sealed partial class RefusalLog(ILogger logger, TimeProvider time)
{
    private const int MaxCases = 256;

    private const string AuthorityAdvice =
        "A conditional patch needs HasAuthority = true in [GossipStore]. Without it, compare a version in a guard of your own.";

    // Bad requests must not flood the log. So each case is logged once in this time.
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private readonly Dictionary<(string? Kind, bool IsInvalid, string? Detail), (long LoggedAt, long Skipped)> _last = [];

    public void Note(UnappliedCause cause)
    {
        var (thrown, invalid) = cause.Details;
        var isMistake = thrown is not null || cause.Reason == UnappliedReason.NotLogged || cause.NeedsAuthority;
        if (!isMistake) return;

        // A frequent case must not hide another. Neither of these texts has data of the request.
        var detail = invalid?.Message ?? thrown?.StackTrace;
        if (!IsDue((cause.Kind, invalid is not null, detail), out var skipped)) return;
        if (invalid is null) ActionFailed(logger, thrown, cause.NeedsAuthority ? AuthorityAdvice : cause.Message, skipped);
        else ActionInvalid(logger, cause.Message, skipped);
    }

    [LoggerMessage(1127, LogLevel.Error, "TryDispatch has failed. {Reason} ({Skipped} similar cases were not logged before.)")]
    private static partial void ActionFailed(ILogger logger, Exception? exception, string reason, long skipped);

    [LoggerMessage(1128, LogLevel.Warning, "TryDispatch got a bad value. {Reason} ({Skipped} similar cases were not logged before.)")]
    private static partial void ActionInvalid(ILogger logger, string reason, long skipped);

    private bool IsDue((string? Kind, bool IsInvalid, string? Detail) key, out long skipped)
    {
        lock (_last)
        {
            if (_last.Count >= MaxCases && !_last.ContainsKey(key)) key.Detail = null;
            var isDue = !_last.TryGetValue(key, out var last) || time.GetElapsedTime(last.LoggedAt) >= Interval;
            skipped = last.Skipped;
            _last[key] = isDue ? (time.GetTimestamp(), 0) : (last.LoggedAt, skipped + 1);
            return isDue;
        }
    }
}
