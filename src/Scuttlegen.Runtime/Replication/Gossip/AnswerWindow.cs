namespace Scuttlegen.Gossip;

/// <summary>
/// Fits the size of answers, and the wait for them, to the speed of the link. An answer that outlasts its timeout is asked for again, and
/// then travels twice. So a transfer begins with a small answer, and each full one says how much the next may carry.
/// </summary>
internal sealed class AnswerWindow(ModuleContext context)
{
    /// <summary>The size of the first answer. It fits a connection that carries 128 KiB.</summary>
    public const int FewestBytes = 64 * 1024;

    private const int MostGrowth = 8;

    // A link may become this many times slower before an answer is late.
    private const int Margin = 3;

    // In timeouts. After a machine has slept, an answer may seem to have taken hours.
    private const int LongestAnswer = 5;

    private int _bytes = FewestBytes;
    private TimeSpan _expected;

    // A link may break after each so many bytes, and an unfinished answer is lost whole. So each loss halves this, and it grows slowly.
    private int _ceiling = int.MaxValue;

    // The first request that has timed out since the last answer.
    private (uint Request, TimeSpan SentAt)? _missed;

    // The peer that was greeted to find out whether its answer is lost.
    private Source? _checked;

    /// <summary>How many bytes to ask for.</summary>
    public int Bytes => Math.Min(Math.Min(_bytes, _ceiling), context.Requests.Budget);

    /// <summary>How long to wait for them.</summary>
    public TimeSpan Timeout => Margin * _expected > Target ? Margin * _expected : Target;

    /// <summary>The time that a full answer should take, and the shortest timeout.</summary>
    private TimeSpan Target => context.Options.Gossip.PullTimeout;

    /// <summary>Notes how long an answer has taken that had no room for more.</summary>
    public void NoteFull(TimeSpan time)
    {
        var timeouts = Math.Min(time / Target, LongestAnswer);
        var carried = Math.Max(Bytes, 1);
        _bytes = Math.Max((int)(carried / Math.Max(timeouts, 1.0 / MostGrowth)), FewestBytes);
        _ceiling += Math.Min(_ceiling / 16, int.MaxValue - _ceiling);
        _expected = Target * (timeouts * Bytes / carried);
        _missed = null;
        _checked = null;
    }

    /// <summary>
    /// Call this at each heartbeat of the asked peer. If its answer takes longer than the shortest timeout, greets it. The peer answers the
    /// greeting after the request, so the answer to the greeting shows a loss long before the timeout. TCP's tail loss probe does the same
    /// (RFC 8985).
    /// </summary>
    public void CheckForLoss(Source asked, TimeSpan waited)
    {
        if (waited < Target || waited >= Timeout) return;
        _checked = asked;
        context.Requests.Greet(asked, context.Requests.Addresses.TokenFrom(asked), asks: true);
    }

    /// <summary>Notes that a peer has answered a greeting. If that came from <see cref="CheckForLoss"/>, the request times out.</summary>
    public void NoteGreeted(Source from)
    {
        if (from == _checked) _expected = TimeSpan.Zero;
    }

    /// <summary>Notes that a request has timed out. Its answer may be lost, or still on its way.</summary>
    public void NoteMissed(uint request, TimeSpan sentAt)
    {
        var first = _missed ?? (request, sentAt);
        NoteLost();
        _missed = first;
    }

    /// <summary>Notes that an answer has not come. A small one more likely went unanswered than broke off, so it lowers nothing.</summary>
    public void NoteLost()
    {
        var ceiling = Bytes > FewestBytes ? Bytes / 2 : _ceiling;
        Reset();
        _ceiling = ceiling;
    }

    /// <summary>Learns from a full answer if its request had timed out. On a very slow link, none would come in time otherwise.</summary>
    public void NoteLate(uint request, TimeSpan now)
    {
        if (_missed is { } missed && missed.Request == request) NoteFull(now - missed.SentAt);
    }

    /// <summary>Notes that a transfer has ended. The next one may go over another link.</summary>
    public void Reset()
    {
        _bytes = FewestBytes;
        _ceiling = int.MaxValue;
        _expected = TimeSpan.Zero;
        _missed = null;
        _checked = null;
    }
}
