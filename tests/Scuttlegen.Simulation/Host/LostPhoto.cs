using Scuttlegen.Attachments;
using Scuttlegen.Rooms;

namespace Scuttlegen.Simulation.Host;

/// <summary>A photo whose device is lost. An effect that reads it waits for exactly <see cref="MaxWait"/>, and then goes on.</summary>
internal static class LostPhoto
{
    /// <summary>Longer than the time after which the host reports the effect.</summary>
    public static readonly TimeSpan MaxWait = SimulatedHost.StuckAfter * 1.5;

    private static readonly Attachment File = new(new byte[Attachment.IdSize], length: 1, key: null, nonce: []);

    public static async Task ReadAsync(RoomHost<Shop> host, Confirmed<Ordered, Shop> call, SimulatedProcess caller, Action<string> fail)
    {
        var waited = caller.GetUtcNow() - call.ServerTime;
        try
        {
            await using var photo = await host.OpenAttachmentAsync(call.Room, File);
            await photo.ReadExactlyAsync(new byte[1]);
            fail("A lost photo was read.");
        }
        catch (AttachmentUnavailableException missing)
        {
            var isOver = missing.Reason == AttachmentUnavailableReason.Refused;
            if (isOver ? waited < MaxWait : waited > MaxWait + SimulatedProcess.Tick) fail($"After {waited}: {missing.Message}");
            caller.World.See(isOver ? "an ended wait for a photo" : "a wait for a photo");
            if (!isOver) throw;
        }
    }
}
