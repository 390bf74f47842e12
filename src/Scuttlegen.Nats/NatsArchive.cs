using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using NATS.Client.Core;
using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;

namespace Scuttlegen.Nats;

/// <summary>
/// The archive of one store: a JetStream stream with a subject for each feed. An entry is added only if its subject still has the same last
/// message (<c>Nats-Expected-Last-Subject-Sequence</c>). So each feed is stored once and without gaps, however late or often a peer tries.
/// </summary>
internal sealed partial class NatsArchive : IArchive
{
    // A message arrives whole or not at all. This size holds two full batches, and passes a connection that drops after 128 KiB.
    private const int MostFrameBytes = 68 * 1024;

    private const int MostSearchSteps = 4096;

    // The room for the headers of a message.
    private const int HeaderBytes = 512;

    // A server reports a stream as missing before it has finished deleting it, and gives no sign when it has. If the stream is created
    // again meanwhile, the server deletes the files or the subscriptions of the new one. A peer that notices this replaces the stream.
    // But a server can go on writing to a deleted file, which nobody notices before its restart. So a peer also waits.
    private static readonly TimeSpan DeletionTime = TimeSpan.FromSeconds(1);

    private readonly NatsTransport _transport;
    private readonly NatsArchiveOptions _options;
    private readonly ArchiveSubjects _subjects;
    private readonly SecondStreamProbe _secondStream;
    private readonly HeaderLists _headers = new();
    private readonly string _place;

    // The entries that searches have found from a position on, since the last complete look. Each step downloads a whole entry, so a
    // search that began again after each lost connection might never end.
    private readonly ConcurrentDictionary<(Source Feed, ulong First), ArchiveEntryInfo> _searchSteps = [];

    // The last range of positions in which a reading has met only other messages, such as the parts of a snapshot. The store continues
    // after its last entry, so without this it would download them again on each connection.
    private (ulong First, ulong Last) _withoutEntries;

    // What the stream allowed at the last look.
    private bool _keepsHistory;
    private int _maxFrameBytes;

    // Belongs to the connection of the present call. AskAsync sets it.
    private volatile ArchiveRequests _requests = null!;

    private LastLook? _lastLook;

    // When the stream was created, if this peer has created it on a single server.
    private DateTimeOffset? _created;

    public NatsArchive(NatsTransport transport, string prefix, StoreId store, NatsArchiveOptions options, string addresses)
    {
        (_transport, _options) = (transport, options);
        _subjects = new ArchiveSubjects(prefix, store);
        _secondStream = new SecondStreamProbe(_subjects, options.Timeout);
        var domain = options.Domain is null ? "" : $" in the domain {options.Domain}";
        _place = $"the JetStream stream {_subjects.Stream}{domain} of NATS at {addresses}";
    }

    public int MaxConcurrentSearches => 16;

    public ValueTask<ArchiveContent> LookAsync(ulong after, CancellationToken cancellationToken = default) =>
        AskAsync("read", async (session, jetStream, cancel) =>
        {
            _headers.NoteLook(session);
            var stream = await OpenAsync(jetStream, cancel).ConfigureAwait(false);
            var config = stream.Info.Config;
            NoteSize(stream);
            _keepsHistory = config.DenyDelete || config.DenyPurge;
            _maxFrameBytes = MaxFrameBytes(session, config);
            var hasSecondStream = _secondStream.HasFound;
            if (_secondStream.HasStarted) _secondStream.Start(jetStream.Connection);
            var risk = hasSecondStream ? ArchiveErrors.SecondStream(_subjects) : ArchiveStream.FindRisk(config, _subjects);

            var news = hasSecondStream ? null : await ReadNewEndsAsync(stream, after, cancel).ConfigureAwait(false);
            var ends = news ?? await ReadEndsAsync(stream, cancel).ConfigureAwait(false);
            var isComplete = news is null;
            if (isComplete)
            {
                _cut = await ReadCutAsync(jetStream, ends, cancel).ConfigureAwait(false);
                ForgetPositions();
            }

            if (_download?.IsAbandonedAfterLook() == true) _download = null;
            _lastLook = new LastLook(stream.Info);
            var position = ends.Select(static end => end.Position).Append(stream.Info.State.LastSeq).Max();
            return new ArchiveContent(position, [.. ends.Select(_subjects.Read).OfType<ArchiveEntryInfo>()])
            {
                IsComplete = isComplete,
                Time = stream.Info.Ts == default ? null : stream.Info.Ts,
                KeepsHistory = _keepsHistory,
                MaxFrameBytes = _maxFrameBytes,
                Cut = _cut.Record,
                LacksSnapshot = _cut is { Record.IsEmpty: false, HasSnapshot: false },
                HoldsCovered = _cut.HoldsCovered || _cut.HasStrayParts,
                MayHaveGaps = hasSecondStream || (isComplete && HasUnexplainedDeletions(stream, ends)),
                WrongSetting = risk is null ? null : $"The archive in {_place} may lose updates: {risk}",
            };
        }, cancellationToken);

    public ValueTask<ArchiveEntryInfo?> FindAsync(ArchiveEntryInfo feed, ulong sequence, CancellationToken cancellationToken = default) =>
        AskAsync<ArchiveEntryInfo?>("read", async (_, jetStream, cancel) =>
        {
            var stream = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel).ConfigureAwait(false);

            // Binary search, because the sequences of a feed rise with the positions. The first entry is tried first: a peer that has
            // nothing of the feed needs that one. If the feed was added twice, either copy is found, and each has all that follows.
            var (low, high, found) = (stream.Info.State.FirstSeq, feed.Position, feed);
            for (var middle = low; low < high; middle = low + ((high - low) / 2))
            {
                if (await FindNextAsync(stream, feed.Source, middle, cancel).ConfigureAwait(false) is not { } entry) break;

                // The last entry says nothing about those before it: it may be a copy of an old one.
                if (entry.Position >= feed.Position) high = middle;
                else if (entry.Sequence <= sequence) low = entry.Position + 1;
                else (found, high) = (entry, middle);
            }

            return found.Sequence > sequence ? found : null;
        }, cancellationToken);

    public async IAsyncEnumerable<ArchiveEntry> ReadAsync(
        ulong first, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var afterEntry = first;
        var beginsWithoutEntries = first >= _withoutEntries.First && first <= _withoutEntries.Last;
        if (beginsWithoutEntries) first = _withoutEntries.Last + 1;
        var reader = await AskAsync("read", async (session, jetStream, cancel) =>
        {
            var stream = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel).ConfigureAwait(false);
            return await ArchiveReader.OpenAsync(stream, _subjects.All, first, hasData: true, _requests, cancel).ConfigureAwait(false);
        }, cancellationToken).ConfigureAwait(false);

        // The next part is fetched while the caller uses this one.
        var next = FetchAsync();
        while (true)
        {
            await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var hasFailed = !next.IsCompletedSuccessfully;
            var part = hasFailed ? reader.TakeArrived() : await next.ConfigureAwait(false);
            if (part.Count == 0) break;
            if (!hasFailed) next = FetchAsync();
            foreach (var message in part)
            {
                if (_subjects.Read(message) is not { } end)
                {
                    _withoutEntries = (afterEntry, message.Position);
                    continue;
                }

                afterEntry = message.Position + 1;
                yield return new ArchiveEntry(end, message.Data);
            }
        }

        // A failure is thrown only after the entries that have arrived before it.
        await next.ConfigureAwait(false);

        Task<List<ArchivedMessage>> FetchAsync() =>
            AskAsync("read", (_, _, cancel) => reader.FetchAsync(cancel), cancellationToken).AsTask();
    }

    public ValueTask<ulong> AppendAsync(ArchiveEntry entry, CancellationToken cancellationToken = default) =>
        AskAsync("write", async (_, jetStream, cancel) =>
        {
            await CheckRoomAsync(jetStream, entry.Frame.Length + MessageOverhead, cancel).ConfigureAwait(false);
            var (subject, headers) = (_subjects.Of(entry.Info.Source), ArchiveSubjects.Describe(entry.Info));
            return await PublishAsync(jetStream, subject, entry.Frame, headers, entry.Info.Position, cancel).ConfigureAwait(false);
        }, cancellationToken);

    public ValueTask<IReadOnlyList<ArchiveEntryInfo>> ListAsync(CancellationToken cancellationToken = default) =>
        AskAsync<IReadOnlyList<ArchiveEntryInfo>>("read", async (_, jetStream, cancel) =>
        {
            var stream = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel).ConfigureAwait(false);
            var entries = new List<ArchiveEntryInfo>();
            await foreach (var message in ReadHeadersAsync(stream, _subjects.All, first: 1, cancel).ConfigureAwait(false))
            {
                if (_subjects.Read(message) is { } entry) entries.Add(entry);
            }

            return entries;
        }, cancellationToken);

    public ValueTask RemoveAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken = default) =>
        RemoveAsync(positions, overwrites: true, cancellationToken);

    public ValueTask RemoveUnprunedAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken = default) =>
        RemoveAsync(positions, overwrites: !_options.FastCompaction, cancellationToken);

    public ValueTask DisposeAsync() => default;

    /// <summary>Call this if the stream may have lost messages, and given their positions to others.</summary>
    private void ForgetPositions()
    {
        _searchSteps.Clear();
        _withoutEntries = default;
    }

    /// <summary>One step of a search: the first entry of a feed from a position on.</summary>
    private async ValueTask<ArchiveEntryInfo?> FindNextAsync(INatsJSStream stream, Source feed, ulong first, CancellationToken cancel)
    {
        if (_searchSteps.TryGetValue((feed, first), out var known)) return known;
        var message = await _requests.GetNextAsync(stream, _subjects.Of(feed), first, cancel).ConfigureAwait(false);
        if (message is null || _subjects.Read(message.Value) is not { } entry) return null;
        if (_searchSteps.Count >= MostSearchSteps) _searchSteps.Clear();
        return _searchSteps[(feed, first)] = entry;
    }

    private async ValueTask RemoveAsync(IReadOnlyList<ulong> positions, bool overwrites, CancellationToken cancellationToken) =>
        await AskAsync("delete updates from", async (_, jetStream, cancel) =>
        {
            _searchSteps.Clear();
            await DeleteAsync(jetStream, positions, overwrites, cancel).ConfigureAwait(false);
            return true;
        }, cancellationToken).ConfigureAwait(false);

    /// <summary>Calls JetStream over the present connection, or the next one if that comes soon.</summary>
    /// <param name="what">What is done to the archive, for messages: "read", "write".</param>
    /// <param name="call">The call.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ArchiveException">It failed.</exception>
    private async ValueTask<T> AskAsync<T>(
        string what, Func<NatsSession, NatsJSContext, CancellationToken, ValueTask<T>> call, CancellationToken cancellationToken)
    {
        NatsSession? session = null;
        var errors = 0L;
        try
        {
            session = await _transport.GetSessionAsync(_options.Timeout, cancellationToken).ConfigureAwait(false);
            errors = session.ErrorCount;
            using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, session.ClosedToken);
            var jetStream = session.GetJetStream(_options.Domain, _options.Timeout);
            _requests = new ArchiveRequests(jetStream);
            try
            {
                return await call(session, jetStream, either.Token).ConfigureAwait(false);
            }
            catch (NatsException failure) when (_created is not null && ArchiveErrors.ShowsBrokenStream(failure))
            {
                await DeleteIfUnusedAsync(jetStream, either.Token).ConfigureAwait(false);
                throw;
            }
        }
        catch (Exception exception) when (exception is not ArchiveException && !cancellationToken.IsCancellationRequested)
        {
            if (session is { HasReachedLimit: true } && ArchiveErrors.IsUnanswered(exception)) _transport.RetryInbox(session);
            throw ArchiveErrors.Explain(exception, what, _place, _subjects, _options, session, errors, hasAnswered: _maxFrameBytes > 0);
        }
    }

    /// <inheritdoc cref="HeaderLists.ReadAsync"/>
    private IAsyncEnumerable<ArchivedMessage> ReadHeadersAsync(
        INatsJSStream stream, string subjects, ulong? first, CancellationToken cancel) =>
        _headers.ReadAsync(stream, subjects, first, _requests, cancel);

    /// <summary>Deletes messages, and overwrites them in the server's files.</summary>
    private Task EraseAsync(NatsJSContext jetStream, IEnumerable<ulong> positions, CancellationToken cancellationToken) =>
        DeleteAsync(jetStream, positions, overwrites: true, cancellationToken);

    /// <summary>
    /// Deletes messages one by one. Purging needs a further permission, and never overwrites. No request can overwrite a message after it
    /// is deleted: its bytes stay until the server compacts or deletes their file.
    /// </summary>
    private Task DeleteAsync(NatsJSContext jetStream, IEnumerable<ulong> positions, bool overwrites, CancellationToken cancellationToken)
    {
        // A follower may have listed a message that was already deleted. Deleting it again would not show that the list is out of date.
        _headers.Clear();
        return Parallel.ForEachAsync(
            positions,
            new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = cancellationToken },
            async (position, cancel) =>
            {
                try
                {
                    var request = new StreamMsgDeleteRequest { Seq = position, NoErase = !overwrites };
                    await jetStream.DeleteMessageAsync(_subjects.Stream, request, cancel).ConfigureAwait(false);
                }
                catch (NatsJSApiException gone) when (ArchiveErrors.IsGone(gone.Error))
                {
                    // Another peer has deleted it.
                }
            });
    }

    private static int MaxFrameBytes(NatsSession session, StreamConfig config)
    {
        var most = Math.Min(MostFrameBytes, session.MaxFrameBytes);
        return (config.MaxMsgSize > 0 ? Math.Min(most, config.MaxMsgSize) : most) - HeaderBytes;
    }

    /// <summary>Opens the stream, and creates it if there is none.</summary>
    private async ValueTask<INatsJSStream> OpenAsync(NatsJSContext jetStream, CancellationToken cancellationToken)
    {
        try
        {
            return Check(await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancellationToken).ConfigureAwait(false));
        }
        catch (NatsJSApiException missing) when (missing.Error.ErrCode == ArchiveErrors.StreamNotFound)
        {
            if (_lastLook is not null) await Task.Delay(DeletionTime, cancellationToken).ConfigureAwait(false);
        }

        try
        {
            var stream = await jetStream.CreateStreamAsync(ArchiveStream.Describe(_subjects, _options), cancellationToken)
                .ConfigureAwait(false);

            // A cluster deletes and creates streams one after the other.
            _created = stream.Info.Cluster?.Name is null ? stream.Info.Created : null;
            return stream;
        }
        catch (NatsJSApiException exists) when (exists.Error.ErrCode == ArchiveErrors.StreamNameInUse)
        {
            // Another peer has created it a moment ago.
            return Check(await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancellationToken).ConfigureAwait(false));
        }
    }

    /// <summary>Deletes the stream if this peer has created it, and it never stored a message. The next look creates another.</summary>
    private async Task DeleteIfUnusedAsync(NatsJSContext jetStream, CancellationToken cancellationToken)
    {
        var info = (await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancellationToken).ConfigureAwait(false)).Info;
        if (info.Created == _created && info.State.LastSeq == 0)
            await jetStream.DeleteStreamAsync(_subjects.Stream, cancellationToken).ConfigureAwait(false);
        _created = null;
    }

    /// <summary>Checks a stream that this peer has not created itself.</summary>
    private INatsJSStream Check(INatsJSStream stream) => ArchiveStream.FindFault(stream.Info.Config, _subjects, _options) is { } fault
        ? throw new ArchiveException(ArchiveProblem.WrongSettings, $"The archive in {_place} cannot be used: {fault}")
        : stream;
}
