using System.Collections.Concurrent;
using System.Collections.Immutable;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Connects a store to several media at once, such as a broker and direct connections. The store relays the updates that arrive over one
/// medium to the other media. So they also reach peers that do not share a medium with their author.
/// </summary>
/// <param name="media">The transports. <c>IsOwned</c> says whether to dispose them together with this one.</param>
internal sealed class JoinedTransport(ImmutableArray<(ITransport Transport, bool IsOwned)> media) : ITransport, IArchiveTransport
{
    public IEnumerable<ITransport> Transports => media.Select(static medium => medium.Transport);

    public bool StaysOnDevice => media.All(static medium => medium.Transport.StaysOnDevice);

    bool ITransport.DialsPeer => media.Any(static medium => medium.Transport.DialsPeer);

    bool ITransport.IsInProcess => media.All(static medium => medium.Transport.IsInProcess || medium.Transport.StaysOnDevice);

    public async ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
    {
        // Only media that reach other devices decide whether the store counts as connected. If there are none, all media decide.
        var joined = new JoinedLink(media.Select(medium => StaysOnDevice || !medium.Transport.StaysOnDevice), receiver);
        try
        {
            for (var i = 0; i < media.Length; i++)
            {
                var medium = joined.Media[i];
                medium.Link = await FragmentingLink.JoinAsync(media[i].Transport, store, self, medium, cancellationToken)
                    .ConfigureAwait(false);
            }

            return joined;
        }
        catch
        {
            await joined.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Opens the archive of the first medium that has one.</summary>
    public IArchive? OpenArchive(StoreId store) => media
        .Select(medium => (medium.Transport as IArchiveTransport)?.OpenArchive(store))
        .FirstOrDefault(static archive => archive is not null);

    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(media.Where(static medium => medium.IsOwned).Select(static medium => medium.Transport.DisposeAsync().AsTask()))
            .ConfigureAwait(false);

    private sealed class JoinedLink : ITransportLink
    {
        // Anybody can invent senders, so the number of remembered peers is limited. If the limit is reached, all are forgotten. A frame for
        // a forgotten peer goes to all media, until that peer is heard again.
        private const int MaxRoutes = 4096;

        // The medium over which each peer was heard last.
        private readonly ConcurrentDictionary<Source, Medium> _routes = new();

        // Completes when the first medium with DecidesConnection has connected.
        private readonly TaskCompletionSource _connected = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <param name="decides">For each medium, its <see cref="Medium.DecidesConnection"/>.</param>
        /// <param name="receiver">The store.</param>
        public JoinedLink(IEnumerable<bool> decides, ITransportReceiver receiver) =>
            Media = [.. decides.Select(value => new Medium(this, receiver) { DecidesConnection = value })];

        public ImmutableArray<Medium> Media { get; }

        public int MaxFrameBytes => Media.Min(static medium => medium.Link!.MaxFrameBytes);

        // Always false, so that the store relays batches from one medium to the others. It relays nothing if this is true.
        public bool ReachesEveryPeer => false;

        public bool IsConnecting => Media.Any(static medium => medium.Link!.IsConnecting);

        /// <summary>Closing waits for all media at the same time. A flush needs only one that is connected.</summary>
        public async Task WaitForFirstAttemptAsync(bool isClosing, CancellationToken cancellationToken = default)
        {
            var all = Task.WhenAll(Media.Select(medium => medium.Link!.WaitForFirstAttemptAsync(isClosing, cancellationToken)));
            await (isClosing ? all : Task.WhenAny(all, _connected.Task).Unwrap()).ConfigureAwait(false);
        }

        public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) => ForAllAsync(
            Media.Where(medium => !medium.HasHeardAll(frame.Span)), medium => medium.BroadcastAsync(frame, cancellationToken));

        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
            ForAllAsync(MediaTo(peer), medium => medium.Link!.SendAsync(peer, frame, cancellationToken));

        public void OnReconciled(Source peer)
        {
            foreach (var medium in MediaTo(peer)) medium.Link!.OnReconciled(peer);
        }

        /// <summary>
        /// Flushes all media. An unreachable medium causes an exception only if all media with <see cref="Medium.DecidesConnection"/> are
        /// unreachable. Any other error of a medium is always thrown. If there are several exceptions, a real failure is preferred to one
        /// that only says that no other peer is connected.
        /// </summary>
        public async ValueTask FlushAsync(CancellationToken cancellationToken = default)
        {
            List<Task> flushing = [.. Media.Select(medium => medium.Link!.FlushAsync(cancellationToken).AsTask())];
            await Task.WhenAll(flushing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var areAllUnavailable = flushing.Where((_, index) => Media[index].DecidesConnection).All(IsUnavailable);

            // Choose a real failure, if there is one: its key is false, which sorts before true.
            var failed = flushing
                .Where(task => !task.IsCompletedSuccessfully && (areAllUnavailable || !IsUnavailable(task)))
                .MinBy(static task => task.Exception?.InnerException is TransportUnavailableException { IsFailure: false });
            if (failed is not null) await failed.ConfigureAwait(false);

            static bool IsUnavailable(Task task) => task.Exception?.InnerException is TransportUnavailableException;
        }

        public async ValueTask DisposeAsync() =>
            await Task.WhenAll(Media.Select(static medium => medium.Link?.DisposeAsync().AsTask() ?? Task.CompletedTask))
                .ConfigureAwait(false);

        private ImmutableArray<Medium> MediaTo(Source peer) => _routes.TryGetValue(peer, out var medium) ? [medium] : Media;

        // Begins all calls before it waits for any of them, so that a slow medium does not delay the others.
        private static async ValueTask ForAllAsync(IEnumerable<Medium> media, Func<Medium, ValueTask> send)
        {
            List<Task>? waiting = null;
            foreach (var medium in media)
            {
                var sending = send(medium);
                if (!sending.IsCompletedSuccessfully) (waiting ??= []).Add(sending.AsTask());
            }

            if (waiting is not null) await Task.WhenAll(waiting).ConfigureAwait(false);
        }

        private void NoteRoute(Source peer, Medium medium)
        {
            if (_routes.Count >= MaxRoutes) _routes.Clear();
            _routes[peer] = medium;
        }

        /// <summary>One of the media. Passes its frames and reports on to the store.</summary>
        public sealed class Medium(JoinedLink joined, ITransportReceiver receiver) : ITransportReceiver
        {
            // Peers fetch the rest by gossip, if the store stays open.
            private const int MaxHeldBytes = 1024 * 1024;

            private readonly HeardBatches _heard = new();
            private readonly ConcurrentQueue<byte[]> _held = [];
            private int _heldBytes;
            private volatile string? _directRefusal;

            // The medium's last report: _isConnected if it can be reached, _isDown if it is disconnected or has no peers. Both are false
            // before the first report. Only a medium with DecidesConnection ever sets _isConnected.
            private volatile bool _isConnected, _isDown;

            // Why the medium cannot be reached; null if it can, or if it only waits for other peers to connect.
            private volatile string? _failure;

            // The medium's last refusal since it was connected.
            private volatile Refused? _refused;

            /// <summary>Whether the store counts as connected while this medium can be reached.</summary>
            public required bool DecidesConnection { get; init; }

            /// <summary>The connection to the medium; <see langword="null"/> until it is joined.</summary>
            public ITransportLink? Link { get; set; }

            /// <summary>
            /// Whether all batches in a frame have recently arrived over this medium, in broadcasts that reached all its peers. Such a
            /// frame is not broadcast over this medium again.
            /// </summary>
            public bool HasHeardAll(ReadOnlySpan<byte> frame) => Link!.ReachesEveryPeer && _heard.HasAll(frame);

            /// <summary>
            /// The store sends its updates when the first medium connects. A slower medium holds them until its own first attempt has
            /// ended, and sends them before the next broadcast, such as the leave message.
            /// </summary>
            public async ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken)
            {
                if (_isConnected || !Link!.IsConnecting)
                {
                    while (_held.TryDequeue(out var held)) await Link!.BroadcastAsync(held, cancellationToken).ConfigureAwait(false);
                }
                else if (_heldBytes < MaxHeldBytes && GossipFrame.UseOf(frame.Span) == GossipFrameUse.Tells)
                {
                    _heldBytes += frame.Length;
                    _held.Enqueue(frame.ToArray());
                }

                await Link!.BroadcastAsync(frame, cancellationToken).ConfigureAwait(false);
            }

            public void OnFrame(ReadOnlySpan<byte> frame)
            {
                // Frames may arrive before JoinAsync has set Link. Then it is not known yet whether the medium reaches every peer, so note
                // their batches in any case.
                if (_heard.Note(frame, Link?.ReachesEveryPeer != false) is { } sender) joined.NoteRoute(sender, this);
                receiver.OnFrame(frame);
            }

            public void OnConnected()
            {
                (_isConnected, _isDown, _failure, _refused) = (DecidesConnection, false, null, null);

                // A medium without DecidesConnection, such as the one between browser tabs, tells the store that it is connected only if no
                // medium is down. Otherwise the store would seem connected although it may reach no other device.
                if (DecidesConnection || !joined.Media.Any(static medium => medium._isDown)) receiver.OnConnected();
                if (DecidesConnection) joined._connected.TrySetResult();
            }

            public void OnDisconnected(string reason)
            {
                (_failure, _isDown, _isConnected) = (reason, true, false);

                // The store is disconnected only if no medium with DecidesConnection is connected.
                if (!joined.Media.Any(static medium => medium._isConnected)) ReportFailure(reason);
            }

            public void OnRefused(ConnectionRefusal refusal, string reason)
            {
                _refused = new Refused(refusal);
                OnDisconnected(reason);
            }

            string? ITransportReceiver.Room => receiver.Room;

            public void OnAlone(string reason)
            {
                (_failure, _isDown, _isConnected) = (null, true, false);
                if (joined.Media.Any(static medium => medium._isConnected)) return;

                // This medium only waits for peers. If another medium is down because it has failed, report that failure instead.
                if (joined.Media.Select(static medium => medium._failure)
                    .FirstOrDefault(static failure => failure is not null) is { } failure)
                {
                    ReportFailure(failure);
                }
                else
                {
                    receiver.OnAlone(reason);
                }
            }

            public void OnNeighbourLost(Source peer) => receiver.OnNeighbourLost(peer);

            public void OnDirectFramesRefused(string? reason)
            {
                _directRefusal = reason;
                receiver.OnDirectFramesRefused(joined.Media.Select(static any => any._directRefusal).OfType<string>().FirstOrDefault());
            }

            public void OnFramesLost(string reason) => receiver.OnFramesLost(reason);

            /// <summary>Includes the refusal of any medium. The store has not heard of it if another one was connected then.</summary>
            private void ReportFailure(string reason)
            {
                if (joined.Media.Select(static medium => medium._refused).FirstOrDefault(static any => any is not null) is { } refused)
                    receiver.OnRefused(refused.Refusal, reason);
                else
                    receiver.OnDisconnected(reason);
            }

            private sealed record Refused(ConnectionRefusal Refusal);
        }
    }
}
