using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Sends devices the confirmations that a host keeps only in its storage. It reads one page at a time.</summary>
internal sealed class PageServer : Module
{
    private const int PageBytes = 64 * 1024, MostWaiting = 256;

    private readonly ModuleContext _context;
    private readonly FeedSet _feeds;
    private readonly IBatchLookup _storage;
    private readonly ILogger _logger;
    private readonly JobLane _lane;

    // One request for each device, in the order of arrival. A device repeats a request that gets no answer.
    private readonly OrderedDictionary<Source, PageRequest> _waiting = [];

    public PageServer(ModuleContext context, FeedSet feeds, IBatchLookup storage, ILogger logger)
    {
        (_context, _feeds, _storage, _logger) = (context, feeds, storage, logger);
        _lane = context.Jobs.AddLane(pauseFactor: 1);
        context.Messages.Add(MessageType.PageRequest, PageRequest.Read, Receive);
    }

    /// <summary>Reads the last stored batches of a feed that begin up to a sequence, the newest first.</summary>
    public static IEnumerable<Batch> ReadLast(IBatchLookup storage, Source source, ulong last)
    {
        // The storage finds a batch by its first sequence, and one batch may hold thousands of updates.
        IReadOnlyList<StoredBatch> batches = [];
        for (var range = 256UL; batches.Count == 0 && range <= WireLimits.MaxBatchBytes; range *= 2)
            batches = storage.Read(source, last - Math.Min(last, range), last);
        return batches.Reverse().Select(static batch => Batch.ReadStored(batch.Header.Span, batch.Body.Span, default));
    }

    public override void TurnStored(TimeSpan now)
    {
        if (_waiting.Count > 0 && _lane.MayStart()) AnswerNext();
    }

    private void AnswerNext()
    {
        var (device, request) = _waiting.GetAt(0);
        _waiting.RemoveAt(0);
        _lane.Start(new Job<IEnumerable<Batch>>(
            _ => new(ReadLast(_storage, request.Source, request.Last)),
            batches => Answer(device, request, batches),
            failure => _logger.PageNotRead(failure.Message)));
    }

    private void Receive(PageRequest request, Arrival arrival)
    {
        var (from, now) = arrival;
        var isOwnFeed = request.Source.Peer == _context.Self.Peer && _feeds.TryGet(request.Source, out _);
        if (isOwnFeed && _waiting.Count < MostWaiting && _context.Requests.MayAnswer(from, request.Token, now)) _waiting[from] = request;
    }

    private void Answer(Source device, PageRequest request, IEnumerable<Batch> stored)
    {
        // With KeepsHistory, the storage also holds the updates that the application has erased for all devices.
        var erased = _context.Options.KeepsHistory ? _feeds.GetOrAdd(request.Source).Covered?.Forgotten ?? 0 : 0;
        var room = Math.Min(PageBytes, _context.Requests.Budget - BatchSection.MaxHeadBytes);
        var batches = stored
            .TakeWhile((batch, index) => batch.Header.LastSequence > erased && ((room -= BatchSection.SizeOf(batch)) >= 0 || index == 0));
        var page = new PageMessage(request.Source, request.Last, [.. batches]);
        _context.Requests.Answer(device, page.ToFrame(_context.Store, _context.Self), _context.Now);
    }
}
