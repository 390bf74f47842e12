namespace Scuttlegen.Releases.Tests;

/// <summary>Hosts and devices that run. They are stopped in reverse order.</summary>
internal sealed class RunningPeers
{
    private readonly Stack<IAsyncDisposable> _running = [];

    public T Add<T>(T peer)
        where T : IAsyncDisposable
    {
        _running.Push(peer);
        return peer;
    }

    public async Task StopAllAsync()
    {
        while (_running.TryPop(out var peer)) await peer.DisposeAsync();
    }
}
