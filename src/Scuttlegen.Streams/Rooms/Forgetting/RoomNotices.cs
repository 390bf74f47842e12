using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>
/// Handles the host's latest notice about each room, one at a time. Failures are only logged, because the host repeats its notices on each
/// connection and every five minutes.
/// </summary>
internal sealed class RoomNotices(ILogger logger)
{
    private readonly ConcurrentDictionary<string, RoomMessage> _waiting = [];
    private readonly Channel<bool> _news =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    public bool IsEmpty => _waiting.IsEmpty;

    public void Add(RoomMessage notice)
    {
        _waiting[notice.Room] = notice;
        _news.Writer.TryWrite(true);
    }

    /// <summary>Runs until it is stopped. Never fails.</summary>
    public async Task RunAsync(Func<RoomMessage, CancellationToken, Task> handle, CancellationToken stop)
    {
        using var stopping = stop.Register(() => _news.Writer.TryComplete());
        await foreach (var news in _news.Reader.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
        {
            foreach (var room in _waiting.Keys.Order(StringComparer.Ordinal).TakeWhile(_ => !stop.IsCancellationRequested))
            {
                try
                {
                    if (_waiting.TryRemove(room, out var notice)) await handle(notice, stop).ConfigureAwait(false);
                }
                catch (Exception failure)
                {
                    // The application's code may throw anything.
                    if (!stop.IsCancellationRequested) logger.RoomNotErased(failure, room);
                }
            }
        }
    }
}
