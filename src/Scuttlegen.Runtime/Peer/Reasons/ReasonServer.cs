using Scuttlegen.Gossip;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// The authority's side of reasons. All members get a confirmation, so it only says that there is a reason. This module stores the reason
/// and sends it to the author, both ahead of the confirmation. An author that was away asks for it.
/// </summary>
internal sealed class ReasonServer : Module
{
    private const string Prefix = "order/reasons/";
    private const int MostWaiting = 256;

    private readonly ModuleContext _context;
    private readonly IKeyValueStorage? _storage;
    private readonly JobLane _lane;

    // One request for each device, in the order of arrival.
    private readonly OrderedDictionary<Source, ReasonList> _waiting = [];

    public ReasonServer(ModuleContext context, IKeyValueStorage? storage)
    {
        _context = context;
        _storage = storage;
        _lane = context.Jobs.AddLane(pauseFactor: 1);
        context.Messages.Add(
            MessageType.ReasonRequest, (ref CborReader reader) => ReasonList.ReadMessage(ref reader, context.Encryption), Receive);
    }

    /// <summary>Gets the reasons for the authority's own updates.</summary>
    public required Action<ReasonList> TakeOwn { get; init; }

    /// <summary>Gets a failure of the storage, with the key. The device asks again.</summary>
    public required Action<string, Exception> Failed { get; init; }

    /// <summary>Call this before the confirmations of these decisions are handed out.</summary>
    public void Add(List<Decision> decisions)
    {
        if (!decisions.Exists(HasReason)) return;
        foreach (var ofSource in decisions.Where(HasReason).GroupBy(static decision => decision.Stamp.Source))
        {
            var list = new ReasonList(ofSource.Key, [.. ofSource.Select(static each => (each.Stamp.Time, each.Cause!.GivenReason))]);
            var key = KeyOf(list.Source, list.Items[^1].Time);
            if (_storage is not null) _context.Output.Values = [.. _context.Output.Values, (key, list.ToBytes(_context.Encryption))];
            if (list.Source.Peer == _context.Self.Peer) TakeOwn(list);
            if (!_context.Members.TryGet(list.Source, out _)) continue;
            foreach (var some in list.Items.Chunk(ReasonList.MostInMessage))
                _context.Send(list.Source, (list with { Items = some }).ToFrame(_context, MessageType.Reasons));
        }

        static bool HasReason(Decision decision) => decision.Cause?.ReasonKind is not null;
    }

    /// <summary>Gives the rejections of a confirmation their stored reasons, without the lock.</summary>
    public async Task CompleteAsync(List<Decision> decisions, RoomEncryption encryption, CancellationToken cancellationToken)
    {
        var withheld = decisions.Index().Where(static each => each.Item.Cause?.IsReasonWithheld == true);
        foreach (var ofSource in withheld.ToLookup(static each => each.Item.Stamp.Source))
        {
            var asked = new ReasonList(ofSource.Key, [.. ofSource.Select(static each => (each.Item.Stamp.Time, (EncodedReason?)null))]);
            var found = await FindAsync(asked, encryption, cancellationToken).ConfigureAwait(false);
            foreach (var ((index, decision), (_, reason)) in ofSource.Zip(found.Items))
                decisions[index] = decision with { Cause = decision.Cause! with { GivenReason = reason } };
        }
    }

    /// <summary>A reason may quote what a cut erases.</summary>
    public override void CutBegun()
    {
        var output = _context.Output;
        if (_storage is not null && output.Forgotten.Count > 0) output.ForgottenValues = [.. output.ForgottenValues, Prefix];
    }

    public override void TurnStored(TimeSpan now)
    {
        if (_waiting.Count > 0 && _lane.MayStart()) AnswerNext();
    }

    private void AnswerNext()
    {
        var (device, asked) = _waiting.GetAt(0);
        _waiting.RemoveAt(0);
        var encryption = _context.Encryption.ForAnotherThread();
        _lane.Start(new Job<ReasonList>(
            job => FindAsync(asked, encryption, job.CancellationToken),
            found => _context.Requests.Answer(device, found.ToFrame(_context, MessageType.Reasons), _context.Now),
            failure => Failed(Prefix + asked.Source, failure)));
    }

    private static string KeyOf(Source source, ulong lastTime) => $"{Prefix}{source}/{lastTime:x16}";

    /// <summary>Fills a list in from the storage, without the lock. Erased reasons stay <see langword="null"/>.</summary>
    private async ValueTask<ReasonList> FindAsync(ReasonList asked, RoomEncryption encryption, CancellationToken cancellationToken)
    {
        var keys = _storage is null ? [] : await _storage.ListKeysAsync(Prefix + asked.Source, cancellationToken).ConfigureAwait(false);
        var found = new Dictionary<ulong, EncodedReason?>();

        // The first list from a time on may belong to a round that a crash has kept out of the log. A later one has the reason then.
        foreach (var key in keys.Order(StringComparer.Ordinal))
        {
            if (asked.Items.All(item => found.ContainsKey(item.Time) || string.CompareOrdinal(key, KeyOf(asked.Source, item.Time)) < 0))
                continue;
            if (await _storage!.ReadValueAsync(key, cancellationToken).ConfigureAwait(false) is not { } value) continue;
            foreach (var (time, reason) in ReasonList.Read(value, encryption).Items) found[time] = reason;
        }

        return asked with { Items = Array.ConvertAll(asked.Items, item => (item.Time, found.GetValueOrDefault(item.Time))) };
    }

    private void Receive((ReasonList List, ulong? Token) request, Arrival arrival)
    {
        var (from, now) = arrival;
        if (request.List.Source.Peer == from.Peer && _waiting.Count < MostWaiting && _context.Requests.MayAnswer(from, request.Token, now))
            _waiting[from] = request.List;
    }
}
