using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>
/// A room of peers that all hear each other. Each is an <see cref="ApplicationPeer"/>. It is <see langword="dynamic"/>, because the last
/// release has that class in its own assembly.
/// </summary>
internal sealed class ApplicationPeers : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-peers-");
    private volatile object[] _peers = [];

    /// <summary>The folder with the logs.</summary>
    public string Folder => _folder.FullName;

    /// <summary>Opens a peer with a log in SQLite. A later peer with the same number has the same key and the same log.</summary>
    /// <param name="number">The number of its key. The first one is the owner.</param>
    /// <param name="configure">Sets further properties of the peer.</param>
    /// <param name="isOfLastRelease">Whether it runs the code of the last release.</param>
    public async Task<dynamic> OpenAsync(int number, Action<dynamic>? configure = null, bool isOfLastRelease = false)
    {
        dynamic peer = isOfLastRelease ? LastRelease.Create<ApplicationPeer>() : new ApplicationPeer();
        object sender = peer;
        peer.Number = number;
        peer.Path = Path.Combine(_folder.FullName, $"{number}.sqlite");
        peer.Send = (Action<byte[]?, byte[]>)((to, frame) => Pass(sender, to, frame));
        configure?.Invoke(peer);
        await peer.OpenAsync();
        _peers = [.. _peers, sender];
        return peer;
    }

    public async Task CloseAsync(object peer)
    {
        _peers = [.. _peers.Where(other => other != peer)];
        await ((dynamic)peer).CloseAsync();
    }

    /// <summary>Waits for a condition. If it never holds, the error describes all peers.</summary>
    public Task UntilAsync(Func<bool> condition) => Waiting.UntilAsync(condition, () => string.Join("\n", _peers.Select(Describe)));

    /// <summary>Waits until all peers have these numbers of updates, and the same state.</summary>
    public Task MeetAsync(long cut, long updates) => UntilAsync(() =>
        _peers.All(peer => ((dynamic)peer).UpdatesCut == cut && ((dynamic)peer).Updates == updates)
        && _peers.Select(static peer => (string)((dynamic)peer).StateHash).Distinct().Count() == 1);

    public async ValueTask DisposeAsync()
    {
        foreach (var peer in _peers) await CloseAsync(peer);
        _folder.Delete(recursive: true);
    }

    private static string Describe(object of)
    {
        dynamic peer = of;
        IEnumerable<string> events = peer.Events;
        return $"{peer.Number}: {peer.UpdatesCut} cut, {peer.Updates} updates, {peer.State}, {string.Join(", ", events.Distinct())}";
    }

    private void Pass(object sender, byte[]? to, byte[] frame)
    {
        var peers = _peers;
        if (!peers.Contains(sender)) return;
        foreach (dynamic peer in peers.Where(peer => peer != sender))
        {
            if (to is null || to.SequenceEqual((byte[])peer.Self)) peer.Receive(frame);
        }
    }
}
