using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>
/// Batches of other peers that wait until this peer's <c>[Admission]</c> methods let them enter. Such a method can only delay a batch, not
/// reject it for good. The comments here call these methods admissions.
/// </content>
internal sealed partial class FeedIntake
{
    // Both are null if the store has no admission.
    private readonly WaitingBatches? _waiting;
    private readonly Func<Source, Batch, bool>? _mustAsk;

    /// <summary>How many batches wait for an admission.</summary>
    public int WaitingCount => _waiting?.Count ?? 0;

    /// <summary>The waiting batches for which no admission has been called yet.</summary>
    public List<WaitingBatch> Unasked() => [.. _waiting?.Unasked() ?? []];

    /// <summary>Whether a batch is the first waiting one of its feed.</summary>
    public bool IsFirst(WaitingBatch waiting) => _waiting!.Of(waiting.Source)[0] == waiting;

    /// <summary>
    /// Applies an admission's answer, and admits the batches that may enter now, in feed order. Does nothing if the batch no longer waits.
    /// </summary>
    /// <param name="waiting">The batch.</param>
    /// <param name="mayEnter">Whether the admission lets the batch enter.</param>
    /// <param name="now">The current time.</param>
    /// <returns>Whether any batch has entered.</returns>
    public bool Answer(WaitingBatch waiting, bool mayEnter, TimeSpan now)
    {
        _now = now;
        waiting.Answer = mayEnter;
        return _waiting!.Of(waiting.Source).Contains(waiting) && AdmitWaiting(waiting.Source);
    }

    /// <summary>Whether the feed has no waiting batches any more.</summary>
    public bool IsDrained(Source source) => _waiting!.Of(source).Count == 0;

    private static Verdict WaitsForAdmission { get; } =
        new(BatchOutcome.Waiting, "an admission has not let it or an earlier batch of its feed enter yet");

    /// <summary>Makes a batch wait if an admission has to decide about it, or if an earlier batch of its feed waits.</summary>
    /// <returns>The verdict that it waits; <see langword="null"/> if it need not wait.</returns>
    private Verdict? WaitIfNeeded(Source source, ChainedBatch batch)
    {
        if (_waiting is null || source.Peer == Self.Peer) return null;
        var mustAsk = source.Peer != Authority && _mustAsk!(source, batch.Batch);
        var waiting = _waiting.Of(source);
        if (waiting.Count == 0)
        {
            // If the batch would not enter anyway, no admission has to decide about it.
            if (!mustAsk || _feeds.VerdictOn(source, batch).Outcome != BatchOutcome.Accepted) return null;
        }
        else
        {
            // Batches that come before the waiting ones need not wait.
            if (batch.Batch.Header.FirstSequence < waiting[0].Batch.Header.FirstSequence) return null;
            foreach (var held in waiting)
            {
                if (held.After == batch.After) return WaitsForAdmission with { ChainAfter = batch.After.Prefix };
            }

            // Hold the batch only if it follows the last waiting one. Otherwise drop it: it will be offered again.
            if (batch.Before != waiting[^1].After) return WaitsForAdmission;
        }

        var added = new WaitingBatch(source, batch);

        // If no admission decides about the batch itself, it waits only for the earlier ones.
        if (!mustAsk) added.Answer = true;
        return _waiting.TryAdd(added) ? WaitsForAdmission with { ChainAfter = batch.After.Prefix } : WaitsForAdmission;
    }

    /// <summary>Admits the waiting batches of a feed in order, up to the first one without a positive answer.</summary>
    /// <returns>Whether any batch has entered.</returns>
    private bool AdmitWaiting(Source source)
    {
        var hasEntered = false;
        while (_waiting!.Of(source) is [{ Answer: { } mayEnter } first, ..])
        {
            if (!mayEnter)
            {
                HandleRefusal(first);
                break;
            }

            var run = _waiting.RunOf(source);
            _waiting.RemoveFirst(source);
            var verdict = EnterFirst(source, run, isStored: false);
            hasEntered |= verdict.Outcome == BatchOutcome.Accepted;
            if (verdict.Outcome is BatchOutcome.Accepted or BatchOutcome.Duplicate) continue;

            // The batch was admitted, but cannot enter its feed. Drop the later waiting batches too, because they follow it.
            _waiting.Remove(source);
            _refusals.Add(
                peer: null,
                verdict.Outcome == BatchOutcome.Refused ? Refusal.BadBatch : Refusal.NotYet,
                $"a batch of source {source:S} that had waited: {verdict.Why}");
        }

        return hasEntered;
    }

    /// <summary>Handles an admission's answer that the first waiting batch of a feed may not enter yet.</summary>
    private void HandleRefusal(WaitingBatch first)
    {
        // Ignore a refusal that was given before the earlier batches had entered, and ask again: the admission may have looked for their
        // updates in the history.
        if (!first.WasFirst)
        {
            first.ForgetAnswer();
            return;
        }

        // Drop all waiting batches of this feed, and pause the feed: this peer asks for them again only after the time _retryAfter.
        _waiting!.Remove(first.Source);
        _paused.Add(first.Source, _now + _retryAfter);
        _refusals.Add(peer: null, Refusal.NotYet, $"a batch of source {first.Source:S}: its admission said \"not yet\"");
    }
}
