using System.Runtime.CompilerServices;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// One walk back along the chain of confirmations: through this peer's feeds, then through the host's pages. Each confirmation names the
/// hash of the one before it, so pages need no signatures.
/// </summary>
internal sealed class AuditTrail<TState>
{
    private const int BatchesAtOnce = 256;

    private readonly StoreDriver<TState> _driver;
    private readonly RoomEncryption _encryption;
    private readonly PageClient _pages;
    private readonly Dictionary<Source, (ulong Sequence, ulong Time)> _unread;

    // The confirmations that were read and not yet reached, each with the place where its page began.
    private readonly Dictionary<UInt128, (Confirmation Confirmation, Source Source, (ulong, ulong)? Page)> _read = [];
    private UInt128 _hash;
    private ulong _position;

    /// <summary>Needs the store's lock.</summary>
    public AuditTrail(StoreDriver<TState> driver, Replica<TState> replica, Bookmark? from = null)
    {
        var order = replica.Order ?? throw new InvalidOperationException("The store has no authority. Read its History instead.");
        _driver = driver;
        _encryption = replica.Context.Encryption.ForAnotherThread();
        (_hash, _position, _unread) = from ?? new Bookmark(order.Shown.End.Hash, order.Shown.End.Position, []);
        _pages = replica.Context.Modules.GetOrAdd(() => new PageClient(replica.Context));

        var feeds = replica.Parts.Feeds;
        foreach (var feed in Enumerable.Range(0, feeds.Count).Select(i => feeds[i]).Where(feed => order.IsAuthority(feed.Source.Peer)))
        {
            if (from is null && feed.LastSequence > 0) _unread[feed.Source] = (feed.LastSequence, feed.LastTime);
            Note(feed.Source, feeds.Evidence.Of(feed.Source).Select(static cutOff => cutOff.Batch), page: null);
        }
    }

    /// <summary>On a host, reads a page from the storage in place of fetching it.</summary>
    public Func<Source, ulong, List<Batch>>? ReadStored { get; init; }

    public async IAsyncEnumerable<DecidedUpdate> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var decoder = UpdateDecoder<TState>.Quiet(_driver.Table, _encryption);
        while (await NextAsync(cancellationToken).ConfigureAwait(false) is { } confirmation)
        {
            foreach (var decision in Enumerable.Reverse(confirmation.ReadDecisions()))
            {
                var entry = decision.ToEntry(decoder, source: 0);
                var (kind, action) = entry.Kind == LogEntry.NoKind ? default : (_driver.Table.NameOf(entry.Kind), entry.Action);
                var update = new Update(decision.Stamp, decision.Sequence, ToDate(decision.WallClock), kind, action);
                yield return new DecidedUpdate(update, ToDate(confirmation.WallClock), decision.Cause);
            }
        }
    }

    /// <returns>The next older confirmation; <see langword="null"/> if there is none, or it is erased.</returns>
    public async ValueTask<Confirmation?> NextAsync(CancellationToken cancellationToken)
    {
        if (_position == 0) return null;
        while (!_read.ContainsKey(_hash) && _unread.Count > 0) await ReadPageAsync(cancellationToken).ConfigureAwait(false);
        if (!_read.Remove(_hash, out var found)) return null;
        _hash = found.Confirmation.Previous;
        _position = found.Confirmation.Position;
        return found.Confirmation;
    }

    /// <summary>Lets another walk go on from here, even after the store has closed. It reads the unfinished pages again.</summary>
    public Bookmark Mark()
    {
        var unread = new Dictionary<Source, (ulong Sequence, ulong Time)>(_unread);
        foreach (var (confirmation, source, page) in _read.Values)
        {
            if (confirmation.Position < _position && page is var (last, time) && last > unread.GetValueOrDefault(source).Sequence)
                unread[source] = (last, time);
        }

        return new Bookmark(_hash, _position, unread);
    }

    private static DateTimeOffset ToDate(long wallClock) => DateTimeOffset.FromUnixTimeMilliseconds(wallClock);

    private static List<Batch>? ReadHeld(Replica<TState> replica, Source source, ulong last)
    {
        var feed = replica.Parts.Feeds.GetOrAdd(source);
        var end = feed.FirstBatchAfter(last);
        return end == 0 ? null : [.. Enumerable.Range(1, Math.Min(end, BatchesAtOnce)).Select(back => feed[end - back])];
    }

    private async Task ReadPageAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _driver.ThrowIfUnusable();
        var (source, (last, time)) = _unread.MaxBy(static feed => feed.Value.Time);
        var batches = _driver.Access.Read(replica => ReadHeld(replica, source, last))
            ?? ReadStored?.Invoke(source, last)
            ?? await FetchAsync(source, last, cancellationToken).ConfigureAwait(false);
        Note(source, batches, (last, time));
        _unread.Remove(source);
        if (batches is [.., { Header: { FirstSequence: > 1 } oldest }] && oldest.FirstSequence <= last)
            _unread[source] = (oldest.FirstSequence - 1, oldest.BaseTime);
    }

    private async Task<List<Batch>> FetchAsync(Source source, ulong last, CancellationToken cancellationToken)
    {
        var fetch = _driver.Access.Change(_ => _pages.Begin(source, last));
        await _driver.Access.WhenAsync(new("a page of the history"), () => fetch.HasEnded, cancellationToken).ConfigureAwait(false);
        return fetch.Batches ?? throw new TransportUnavailableException(
            "The earlier updates are only on the host, which does not answer.");
    }

    private void Note(Source source, IEnumerable<Batch> batches, (ulong, ulong)? page)
    {
        var found = new ConfirmationChain(start: default);
        var reader = new ConfirmationReader(found, _encryption);
        foreach (var batch in batches) reader.Read(source, batch);
        foreach (var confirmation in found.Loose) _read[confirmation.End.Hash] = (confirmation, source, page);
    }
}
