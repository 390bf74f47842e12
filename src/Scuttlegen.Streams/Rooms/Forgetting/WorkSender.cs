using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>Hands the pending updates of a lost room in to the host's application.</summary>
internal sealed class WorkSender(HostConnection connection, TimeProvider time)
{
    private const int PartBytes = 1900;

    /// <returns>Whether the application has the work; <see langword="false"/> if it is too large.</returns>
    /// <exception cref="IOException">The host has not taken it now.</exception>
    public async Task<bool> TryHandInAsync(RoomMessage denied, StoreSync sync, CancellationToken stop)
    {
        byte[] bytes = [.. denied.Content.Span, .. sync.EncodePending()];
        if (bytes.Length > RoomMessage.MaxHandInBytes) return false;
        var answer = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        connection.Heard += Hear;
        try
        {
            var ticket = connection.Ticket ?? throw new IOException("The host is not connected.");
            foreach (var part in bytes.Chunk(PartBytes).Append([])) connection.Send(new(RoomMessageType.HandIn, denied.Room, part), ticket);
            return await answer.Task.WaitAsync(RoomMessage.ReturnTimeout, time, stop).ConfigureAwait(false)
                ? true
                : throw new IOException("The host has not taken the unsent work. Its log says why.");
        }
        finally
        {
            connection.Heard -= Hear;
        }

        void Hear(RoomMessage message)
        {
            if (message.Type == RoomMessageType.Challenge) answer.TrySetResult(false);
            if (message.Type == RoomMessageType.HandIn && message.Room == denied.Room) answer.TrySetResult(message.Content.Span is [1]);
        }
    }
}
