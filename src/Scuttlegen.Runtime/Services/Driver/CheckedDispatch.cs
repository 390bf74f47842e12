namespace Scuttlegen;

/// <summary>Checks and dispatches an update under one lock.</summary>
internal static class CheckedDispatch
{
    /// <returns>Why the update was not logged; <see langword="null"/> once it is durable.</returns>
    public static async Task<UnappliedCause?> RunAsync<TState>(
        StoreDriver<TState> driver, ActionGroup update, CancellationToken cancellationToken)
    {
        UnappliedCause? refusal = null;
        var judged = new ActionGroup(update, update.Parts) { Judged = cause => refusal = cause };
        try
        {
            await driver.DispatchJoinedAsync(judged, cancellationToken).ConfigureAwait(false);
            return null;
        }
        catch (ActionRefusedException) when (refusal is not null)
        {
            return refusal;
        }
    }
}
