using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Fetches pages from a <see cref="PageServer"/>, one after the other.</summary>
internal sealed class PageClient : Module
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly ModuleContext _context;
    private readonly Queue<PageFetch> _fetches = [];

    // When the first fetch was begun, and when its request is repeated.
    private (TimeSpan Began, TimeSpan Due)? _asked;

    public PageClient(ModuleContext context)
    {
        _context = context;
        context.Messages.Add(MessageType.Page, PageMessage.Read, Receive);
    }

    public override TimeSpan Deadline => _fetches.Count == 0 ? TimeSpan.MaxValue : _asked?.Due ?? _context.Now;

    public PageFetch Begin(Source source, ulong last)
    {
        var fetch = new PageFetch(source, last);
        _fetches.Enqueue(fetch);
        return fetch;
    }

    public override void Tick(TimeSpan now)
    {
        if (!_fetches.TryPeek(out var fetch) || now < _asked?.Due) return;
        if (!_context.IsConnected || now - _asked?.Began >= Patience)
        {
            End(batches: null);
            return;
        }

        _asked = (_asked?.Began ?? now, now + _context.Options.Gossip.PullTimeout);
        foreach (var host in _context.Members.All.Where(member => member.Source.Peer == fetch.Source.Peer))
        {
            var request = new PageRequest(fetch.Source, fetch.Last, _context.Requests.Addresses.TokenFrom(host.Source));
            _context.Send(host.Source, request.ToFrame(_context.Store, _context.Self));
        }
    }

    private void Receive(PageMessage page, Arrival arrival)
    {
        var isAwaited = _fetches.TryPeek(out var fetch) && (fetch.Source, fetch.Last) == (page.Source, page.Last);
        if (isAwaited && arrival.Sender?.Peer == page.Source.Peer) End(page.Batches);
    }

    private void End(List<Batch>? batches)
    {
        var fetch = _fetches.Dequeue();
        fetch.Batches = batches;
        fetch.HasEnded = true;
        _asked = null;
    }
}

/// <summary>A page that a reader waits for. Guarded by the store's lock.</summary>
internal sealed record PageFetch(Source Source, ulong Last)
{
    public bool HasEnded { get; set; }

    /// <summary>The batches, the newest first; <see langword="null"/> if the host has not answered.</summary>
    public List<Batch>? Batches { get; set; }
}
