namespace Scuttlegen;

/// <summary>A link's first attempt to connect. Its limits are in real time, because a test's fake clock may never advance.</summary>
/// <param name="transport">Shared by all links of one transport.</param>
internal sealed class FirstAttempt(FirstAttempt.Group transport)
{
    private static readonly TimeSpan LongestAtClosing = TimeSpan.FromSeconds(1), Longest = TimeSpan.FromSeconds(10);

    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public bool IsRunning => !_ended.Task.IsCompleted;

    /// <summary>Call this after the receiver was told the result, and when the link is disposed.</summary>
    public void End(bool isConnected = false)
    {
        if (isConnected) transport.HasWaitedInVain = false;
        _ended.TrySetResult();
    }

    /// <inheritdoc cref="ITransportLink.WaitForFirstAttemptAsync"/>
    public async Task WaitAsync(bool isClosing, CancellationToken cancellationToken)
    {
        if (!IsRunning || (isClosing && transport.HasWaitedInVain)) return;
        await _ended.Task.WaitAsync(isClosing ? LongestAtClosing : Longest, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (isClosing && IsRunning) transport.HasWaitedInVain = true;
        cancellationToken.ThrowIfCancellationRequested();
        End();
    }

    /// <summary>Lets stores that close one after the other wait for a silent server once, not once each.</summary>
    internal sealed class Group
    {
        public bool HasWaitedInVain { get; set; }
    }
}
