using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>The job that calls this peer's <c>[Admission]</c> methods (its admissions) for a batch that waits for their answer.</summary>
/// <param name="table">The store's admissions.</param>
/// <param name="waiting">The batch.</param>
/// <param name="updates">The updates in the batch whose kinds have an <c>[Admission]</c> method, in feed order.</param>
/// <param name="history">The history of this peer.</param>
/// <param name="answered">Takes the answer.</param>
internal sealed class AdmissionQuestion<TState>(
    ReplayTable<TState> table,
    WaitingBatch waiting,
    IReadOnlyList<(int Kind, Update Update)> updates,
    History<TState> history,
    Action<WaitingBatch, AdmissionAnswer> answered) : Job
{
    public WaitingBatch Waiting => waiting;

    public AdmissionAnswer Answer { get; set; }

    public override async ValueTask RunAsync(IJobContext context) =>
        Answer = await AskAsync(context.CancellationToken).ConfigureAwait(false);

    // RunAsync fails only if it is cancelled, and then the job is not ended.
    public override void End(Exception? failure) => answered(waiting, Answer);

    /// <summary>Calls the admissions for one update after the other. Stops at the first update that an admission does not accept.</summary>
    private async ValueTask<AdmissionAnswer> AskAsync(CancellationToken cancellationToken)
    {
        foreach (var (kind, update) in updates)
        {
            try
            {
                // Once the call is canceled, stop waiting, even if the admission ignores the cancellation.
                var answer = table.AdmitAsync(kind, update.Action!, update, history, cancellationToken).AsTask();
                if (!await answer.WaitAsync(cancellationToken).ConfigureAwait(false)) return new(false);
            }
            catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
            {
                return new(false, update, exception);
            }
        }

        return new(true);
    }
}

/// <summary>
/// The answer to an <see cref="AdmissionQuestion{TState}"/>. If an admission threw, the answer also holds the exception and the update for
/// which the admission was called.
/// </summary>
internal readonly record struct AdmissionAnswer(bool MayEnter, Update Update = default, Exception? Exception = null);
