using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Sync;

namespace Chat.Terminal;

/// <summary>Reads and writes lines, for scripts, screen readers and tests.</summary>
internal static class PlainText
{
    public static async Task RunAsync(Conversation conversation, CancellationToken cancellationToken)
    {
        var shown = ImmutableSortedDictionary<Stamp, Message>.Empty;
        using (conversation.Store.Subscribe(room => Show(room.Messages)))
        {
            Console.WriteLine($"You are in the room {conversation.Invitation}");
            Show(conversation.Store.State.Messages);
            while (await Console.In.ReadLineAsync(cancellationToken) is { } line && line != "/quit")
            {
                if (conversation.Execute(line) is { Length: > 0 } answer) Console.WriteLine(Printable.From(answer));
            }

            await SendAsync(conversation.Store, cancellationToken);
        }

        // Prints what is new or has changed.
        void Show(ImmutableSortedDictionary<Stamp, Message> messages)
        {
            foreach (var (stamp, message) in messages)
            {
                if (shown.GetValueOrDefault(stamp) != message) Console.WriteLine(Printable.From(conversation.Describe(stamp, message)));
            }

            shown = messages;
        }
    }

    /// <summary>Waits until the server has all messages. A script may say something and end at once.</summary>
    private static async Task SendAsync(ChatStore store, CancellationToken cancellationToken)
    {
        var sent = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var watching = store.Sync.Subscribe(status =>
        {
            if (status is { PendingCount: 0, Phase: not (SyncPhase.Offline or SyncPhase.CatchingUp) }) sent.TrySetResult();
        });
        try
        {
            await sent.Task.WaitAsync(TimeSpan.FromSeconds(5), cancellationToken);
        }
        catch (Exception exception) when (exception is OperationCanceledException or TimeoutException)
        {
            Console.Error.WriteLine("The server cannot be reached. What you wrote is sent when you open this room again.");
        }
    }
}
