using System.Runtime.CompilerServices;

namespace Scuttlegen;

/// <content>Dispatches actions whose <c>[Signer]</c> method is asynchronous.</content>
internal sealed partial class StoreDriver<TState>
{
    private readonly SigningQueue _signings;

    // Whether the running code was called by a signer that has not returned yet. Tasks that the signer starts inherit this value. It is a
    // shared box, not a plain bool, so that these tasks also see it turn false when the signer returns.
    private readonly AsyncLocal<StrongBox<bool>?> _isSigning = new();

    /// <summary>
    /// Signs an action and adds it to the log. Completes when the update is durable. Actions are added in the order in which this method
    /// was called.
    /// </summary>
    public ValueTask<WriteResult> WriteSignedAsync(int kind, object action, bool mustTakeEffect, CancellationToken cancellationToken) =>
        TraceDispatchAsync(kind, () => SignAndWriteAsync(kind, action, mustTakeEffect, cancellationToken));

    private async ValueTask<WriteResult> SignAndWriteAsync(int kind, object action, bool mustTakeEffect, CancellationToken cancellationToken)
    {
        ThrowIfReentrant();
        if (_isSigning.Value is { Value: true })
        {
            throw new InvalidOperationException(
                $"DispatchAsync of '{_replica.Table.NameOf(kind)}', which is signed asynchronously, was called from within a signer. "
                + "This would be a deadlock: the new action waits for the one that is being signed, which waits for its signer. "
                + "Call DispatchAsync before or after the signer runs.");
        }

        cancellationToken.ThrowIfCancellationRequested();
        using (_gate.Enter()) ThrowIfUnusable();
        (Task<Stamp> Durable, UnappliedCause? Refusal) written;
        var ticket = _signings.Enter();
        try
        {
            using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _jobs.Closing);
            await ticket.MayStart.Task.WaitAsync(linked.Token).ConfigureAwait(false);

            // Read the clock only once: the signer and the log must get the same time.
            var wallClock = WallClock;
            var signed = await SignAsync(kind, action, wallClock, linked.Token).ConfigureAwait(false);
            await ticket.IsFirst.Task.WaitAsync(linked.Token).ConfigureAwait(false);
            written = await WriteWhenNotFullAsync(kind, _ => signed, wallClock, mustTakeEffect, linked.Token).ConfigureAwait(false);
        }
        catch (ActionRefusedException failedSigner)
        {
            return WriteResult.Refused(failedSigner.Cause);
        }
        catch (OperationCanceledException canceled) when (cancellationToken.IsCancellationRequested)
        {
            throw new OperationCanceledException(canceled.Message, canceled, cancellationToken);
        }
        catch (OperationCanceledException) when (_jobs.Closing.IsCancellationRequested)
        {
            ThrowIfFaulted();
            throw new ObjectDisposedException(StoreType.Name, "The store was disposed before the action was signed.");
        }
        finally
        {
            _signings.Leave(ticket);
        }

        return new WriteResult(await written.Durable.WaitAsync(cancellationToken).ConfigureAwait(false), written.Refusal);
    }

    private async Task<object> SignAsync(int kind, object action, long wallClock, CancellationToken cancellationToken)
    {
        if (action is ActionGroup group) return await SignAllAsync(group, wallClock, cancellationToken).ConfigureAwait(false);
        (SignerContext Context, History<TState>? History) input;
        using (_gate.Enter()) input = _replica.SignerInput(kind, wallClock);

        var isSigning = _isSigning.Value = new StrongBox<bool>(true);
        object? signed;
        try
        {
            // WaitAsync ends the wait even if the signer ignores cancellation.
            var signing = _replica.Table.SignAsync(kind, action, input.Context, input.History, cancellationToken).AsTask();
            signed = await signing.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (Exception exception) when (exception is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            throw ActionRefusedException.SignerThrew(_replica.Table.NameOf(kind), exception);
        }
        finally
        {
            isSigning.Value = false;
        }

        return signed ?? throw ActionRefusedException.SignedAsNull(_replica.Table.NameOf(kind));
    }
}
