using NATS.Client.Core;

namespace Scuttlegen.Nats;

/// <summary>
/// Cancels a call whose answer does not come in time. On a slow link, one message takes longer than the timeout. So after half of the
/// timeout, this class sends a ping, which has to queue behind that message. The second half begins when the ping is answered.
/// </summary>
internal sealed class AnswerWatch : IAsyncDisposable
{
    // Two thirds of 50 kbit/s. It limits the wait for a server that answers no ping.
    private const double SlowestBytesPerSecond = 4096;

    private readonly CancellationTokenSource _ended;
    private readonly Task _watching;
    private long _answers;

    /// <param name="connection">The connection of the call.</param>
    /// <param name="timeout">How long the server may take.</param>
    /// <param name="bytes">The size of the largest message that may be on its way.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public AnswerWatch(INatsConnection connection, TimeSpan timeout, int bytes, CancellationToken cancellationToken)
    {
        _ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Token = _ended.Token;
        _watching = WatchAsync(connection, timeout / 2, TransferTimeOf(bytes));
    }

    public CancellationToken Token { get; }

    public static TimeSpan TransferTimeOf(int bytes) => TimeSpan.FromSeconds(bytes / SlowestBytesPerSecond);

    /// <summary>Extends the wait, for a call with several answers.</summary>
    public void NoteAnswer() => Interlocked.Increment(ref _answers);

    public async ValueTask DisposeAsync()
    {
        _ended.Cancel();
        await _watching.ConfigureAwait(false);
        _ended.Dispose();
    }

    private async Task WatchAsync(INatsConnection connection, TimeSpan half, TimeSpan longestTransfer)
    {
        while (!Token.IsCancellationRequested)
        {
            var before = Interlocked.Read(ref _answers);
            await Task.Delay(half, Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (Token.IsCancellationRequested || Interlocked.Read(ref _answers) != before) continue;

            // If the ping fails, the call has no answer either, and reports that.
            await PingAsync(connection, longestTransfer).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.Delay(half, Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (Interlocked.Read(ref _answers) == before) _ended.Cancel();
        }
    }

    private async Task PingAsync(INatsConnection connection, TimeSpan longest) =>
        await connection.PingAsync(Token).AsTask().WaitAsync(longest, Token).ConfigureAwait(false);
}
