using System.Runtime.InteropServices.JavaScript;
using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;

namespace Scuttlegen.Browser;

/// <summary>
/// Connects this page with the other pages of a room. Each data channel becomes a connection of a <see cref="StreamTransport"/>.
/// </summary>
internal sealed class WebRtcTransport(Uri room, WebRtcOptions options, StreamTransportOptions streams) : ITransport
{
    private readonly StreamTransport _transport = new(streams);
    private readonly ILogger _logger = streams.LoggerFactory.CreateLogger<WebRtcTransport>();
    private Task? _meeting;
    private JSObject? _room;
    private string? _logged;
    private string? _told;
    private bool _isDisposed;

    public ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
    {
        _meeting ??= MeetAsync(receiver);
        return _transport.JoinAsync(store, self, receiver, cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        _isDisposed = true;
        if (_room is not null) WebRtcModule.Leave(_room);
        if (_meeting is not null) await _meeting.ConfigureAwait(false);
        await _transport.DisposeAsync().ConfigureAwait(false);
    }

    private async Task MeetAsync(ITransportReceiver receiver)
    {
        try
        {
            await WebRtcModule.LoadAsync().ConfigureAwait(false);
            using var joined = WebRtcModule.Join(
                room.AbsoluteUri,
                (int)options.ConnectTimeout.TotalMilliseconds,
                () => _ = GiveIceServersAsync(),
                problem => Report(receiver, problem));
            _room = joined;
            if (_isDisposed) WebRtcModule.Leave(joined);
            while (await WebRtcModule.NextAsync(joined).ConfigureAwait(false) is { } connection) Add(connection);
        }
        catch (JSException exception)
        {
            var reason = $"This page cannot connect with others over WebRTC: {exception.Message}";
            _logger.ConnectingFailed(reason);
            receiver.OnDisconnected(reason);
        }
        finally
        {
            _room = null;
        }
    }

    /// <summary>Logs why pages cannot be reached. If no page is connected, also tells the store.</summary>
    /// <param name="receiver">The store.</param>
    /// <param name="problem">What has failed; <see langword="null"/> if nothing is failing any more.</param>
    private void Report(ITransportReceiver receiver, string? problem)
    {
        if (_isDisposed) return;
        if (problem is not null && problem != _logged) _logger.PageNotConnected(problem);
        _logged = problem;
        if (!_transport.Connections.IsEmpty || problem == _told) return;
        _told = problem;
        if (problem is null) receiver.OnAlone("No other page is connected.");
        else receiver.OnDisconnected(problem);
    }

    private async Task GiveIceServersAsync()
    {
        IceServer[] servers = [.. options.IceServers, .. await FetchIceServersAsync().ConfigureAwait(false)];
        if (_room is null) return;
        WebRtcModule.GiveIceServers(
            _room, [.. servers.SelectMany(static server => new[] { server.Url, server.UserName, server.Password })]);
    }

    private async Task<IceServer[]> FetchIceServersAsync()
    {
        if (options.FetchIceServers is not { } fetch) return [];
        using var timeout = new CancellationTokenSource(options.ConnectTimeout / 4, streams.TimeProvider);
        try
        {
            var servers = (await fetch(timeout.Token).WaitAsync(timeout.Token).ConfigureAwait(false))?.ToArray();
            IceServer.Validate(servers, nameof(WebRtcOptions.FetchIceServers));
            return servers;
        }
        catch (Exception exception)
        {
            // Users' code may throw anything. Many pages can be reached without these servers.
            _logger.IceServersNotFetched(
                exception, timeout.IsCancellationRequested ? "it took more than a quarter of ConnectTimeout" : exception.Message);
            return [];
        }
    }

    private void Add(JSObject connection)
    {
        (_logged, _told) = (null, null);
        var stream = new DataChannelStream(connection);
        try
        {
            _transport.AddConnection(stream, remote: "another page");
        }
        catch (InvalidOperationException exception)
        {
            // There are too many connections, or the transport is being disposed.
            _logger.PageNotConnected(exception.Message);
            stream.Dispose();
        }
    }
}
