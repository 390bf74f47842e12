using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Scuttlegen.Storage;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>
/// Lets one tab delete a room while the others keep it closed. It takes a lock with a random name, and broadcasts <c>LOCK ROOM</c>. Each
/// other tab closes the room, answers <c>LOCK</c>, and waits for that lock. So a tab that crashes holds up nobody.
/// </summary>
/// <param name="shared">The storage of the index; <see langword="null"/> if there are no tabs.</param>
/// <param name="time">The clock.</param>
internal sealed class OtherTabs(ISharedStorage? shared, TimeProvider time)
{
    /// <summary>Stands for all rooms, at a sign-out.</summary>
    public const string AllRooms = "*";

    // A frozen tab does not answer. When it wakes, it cannot write to the deleted log, and it gets the request.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <param name="close">Gets a room, and a function to call once that is closed. The function waits for the asking tab.</param>
    /// <param name="logger">Gets its failures.</param>
    /// <param name="stop">Ends the wait.</param>
    public void Listen(Func<string, Func<Task>, Task> close, ILogger logger, CancellationToken stop)
    {
        shared?.Heard += (sender, message) =>
        {
            if (message.Split(' ') is [var request, var room]) _ = AnswerAsync(request, room);
        };

        async Task AnswerAsync(string request, string room)
        {
            try
            {
                await close(room, () =>
                {
                    shared!.Broadcast(request);
                    return room == AllRooms ? Task.CompletedTask : InTurnAsync(request, static () => Task.CompletedTask, stop);
                }).ConfigureAwait(false);
            }
            catch (Exception failure)
            {
                if (failure is not OperationCanceledException) logger.TabNotClosed(failure);
            }
        }
    }

    /// <summary>Runs some work, while no other tab runs work under the same name.</summary>
    public async Task InTurnAsync(string name, Func<Task> work, CancellationToken cancellationToken)
    {
        var held = shared is null ? null : await shared.LockAsync(name, cancellationToken).ConfigureAwait(false);
        try
        {
            await work().ConfigureAwait(false);
        }
        finally
        {
            if (held is not null) await held.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Runs some work, while the other tabs keep a room closed.</summary>
    public Task WhileClosedAsync(string room, Func<Task> work, CancellationToken cancellationToken)
    {
        var request = RandomNumberGenerator.GetHexString(32);
        return shared is null ? work() : InTurnAsync(request, AskAsync, cancellationToken);

        async Task AskAsync()
        {
            var missing = (await shared.ListOpenSourcesAsync(cancellationToken).ConfigureAwait(false)).Count - 1;
            var answered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            if (missing <= 0) answered.SetResult();
            shared.Heard += Count;
            shared.Broadcast($"{request} {room}");
            await answered.Task.WaitAsync(Patience, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            shared.Heard -= Count;
            cancellationToken.ThrowIfCancellationRequested();
            await work().ConfigureAwait(false);

            void Count(object? sender, string message)
            {
                if (message == request && Interlocked.Decrement(ref missing) == 0) answered.SetResult();
            }
        }
    }
}
