using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>
/// Hands frames to the transport, in order, in a loop of its own, so that a slow network does not delay storing. When too many bytes wait,
/// new frames are dropped, and other peers ask for the updates in them later.
/// </summary>
/// <param name="maxBytes">How many bytes may wait before new frames are dropped.</param>
/// <param name="logger">Gets a message if the transport fails to send.</param>
internal sealed class Sender(long maxBytes, ILogger logger)
{
    // As long as the transport accepts frames without delay, the thread that adds them also sends them. If a frame has to wait for the
    // transport, sending goes on later on another thread.
    private readonly Channel<(TurnFrames Turn, long Size, bool IsEarly)> _waiting =
        Channel.CreateUnbounded<(TurnFrames, long, bool)>(
            new UnboundedChannelOptions { SingleReader = true, AllowSynchronousContinuations = true });

    private long _waitingBytes;
    private long _frames;
    private long _bytes;

    /// <summary>How many frames were sent.</summary>
    public long FramesSent => Interlocked.Read(ref _frames);

    /// <summary>How many bytes were sent.</summary>
    public long BytesSent => Interlocked.Read(ref _bytes);

    /// <summary>Whether at least half of the allowed bytes wait. The driver then holds back updates that it can send later.</summary>
    public bool IsBusy => Interlocked.Read(ref _waitingBytes) >= maxBytes / 2;

    /// <summary>
    /// Adds the frames of one turn of the driver's loop to the queue. If too many bytes wait already, the frames are dropped. Even then,
    /// <see cref="RunAsync"/> calls its <c>done</c> callback for the turn.
    /// </summary>
    public void Add(TurnFrames turn) => Add(turn, isEarly: false);

    /// <summary>Adds frames of a turn that is still being stored. They may be lost, so the <c>done</c> callback is not called.</summary>
    public void AddEarly(IReadOnlyCollection<(Source? Peer, byte[] Frame)> frames) =>
        Add(new TurnFrames(frames, ReconciledPeers: [], DurableCount: 0, HasUnsent: false), isEarly: true);

    private void Add(TurnFrames turn, bool isEarly)
    {
        if (Interlocked.Read(ref _waitingBytes) >= maxBytes) turn = turn with { Frames = [] };

        // Count 64 bytes for the turn itself, because even a turn without frames needs memory.
        var size = 64 + turn.Frames.Sum(static item => (long)item.Frame.Length);
        Interlocked.Add(ref _waitingBytes, size);
        _waiting.Writer.TryWrite((turn, size, isEarly));
    }

    /// <summary>Ends the queue: no more frames can be added. Those that wait are still sent.</summary>
    public void Complete() => _waiting.Writer.TryComplete();

    /// <summary>Sends frames until <see cref="Complete"/> was called and the queue is empty.</summary>
    /// <param name="link">Returns the current link; <see langword="null"/> if there is no transport.</param>
    /// <param name="done">
    /// Called when the frames of a turn are sent or dropped. Gets the exception if sending failed, else <see langword="null"/>.
    /// </param>
    /// <param name="abandoned">Cancelled when the store gives up sending. The frames that still wait are then dropped.</param>
    public async Task RunAsync(Func<ITransportLink?> link, Action<TurnFrames, Exception?> done, CancellationToken abandoned)
    {
        await foreach (var (turn, size, isEarly) in _waiting.Reader.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
        {
            var failure = link() is { } open && !abandoned.IsCancellationRequested
                ? await SendAsync(open, turn, abandoned).ConfigureAwait(false)
                : null;
            Interlocked.Add(ref _waitingBytes, -size);
            if (!isEarly) done(turn, failure);
        }
    }

    private async ValueTask<Exception?> SendAsync(ITransportLink link, TurnFrames turn, CancellationToken abandoned)
    {
        try
        {
            foreach (var (peer, frame) in turn.Frames)
            {
                if (peer is { } to) await link.SendAsync(to, frame, abandoned).ConfigureAwait(false);
                else await link.BroadcastAsync(frame, abandoned).ConfigureAwait(false);
                Interlocked.Increment(ref _frames);
                Interlocked.Add(ref _bytes, frame.Length);
            }

            foreach (var peer in turn.ReconciledPeers) link.OnReconciled(peer);
            return null;
        }
        catch (Exception exception)
        {
            // The remaining frames of this turn are not sent. Other peers ask for the updates in them later.
            logger.SendingFailed(exception);
            return exception;
        }
    }
}
