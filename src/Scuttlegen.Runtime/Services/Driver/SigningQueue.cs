namespace Scuttlegen;

/// <summary>
/// The actions that asynchronous signers sign, in the order of dispatch. Several may be signed at a time, up to a limit. An action is added
/// to the store's log only after every earlier action in this queue was added or has failed.
/// </summary>
/// <param name="limit">How many actions may be signed at a time. Signed actions that still wait for earlier ones count, too.</param>
internal sealed class SigningQueue(int limit)
{
    private readonly Lock _gate = new();

    // The actions that are being signed, and signed ones that wait for earlier actions.
    private readonly LinkedList<Ticket> _started = new();

    // The actions that may not be signed yet, because of the limit.
    private readonly LinkedList<Ticket> _waiting = new();

    /// <summary>Adds an action at the end of the queue. Always call <see cref="Leave"/> afterwards, even if signing fails.</summary>
    public Ticket Enter()
    {
        var ticket = new Ticket();
        lock (_gate)
        {
            _waiting.AddLast(ticket.Node);
            Advance();
        }

        return ticket;
    }

    /// <summary>Removes an action from the queue, because it was added to the log or has failed.</summary>
    public void Leave(Ticket ticket)
    {
        lock (_gate)
        {
            ticket.Node.List!.Remove(ticket.Node);
            Advance();
        }
    }

    /// <summary>Lets as many actions be signed as the limit allows, and lets the first one go to the log.</summary>
    private void Advance()
    {
        while (_started.Count < limit && _waiting.First is { } next)
        {
            _waiting.Remove(next);
            _started.AddLast(next);
            next.Value.MayStart.TrySetResult();
        }

        _started.First?.Value.IsFirst.TrySetResult();
    }

    /// <summary>The place of one action in the queue.</summary>
    internal sealed class Ticket
    {
        public Ticket() => Node = new LinkedListNode<Ticket>(this);

        /// <summary>Completes when the action may be signed.</summary>
        public TaskCompletionSource MayStart { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Completes when all earlier actions have left the queue. The action may then be added to the log.</summary>
        public TaskCompletionSource IsFirst { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        internal LinkedListNode<Ticket> Node { get; }
    }
}
