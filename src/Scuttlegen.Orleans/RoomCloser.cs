using Microsoft.Extensions.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// Closes the rooms before the silo stops. As soon as that begins, the other instances open them, and this one could store nothing more.
/// Add it after the silo, because services stop in reverse order.
/// </summary>
internal sealed class RoomCloser(IOpenRooms rooms) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task StopAsync(CancellationToken cancellationToken) =>
        await rooms.StopAsync().WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
