using NATS.Client.Core;
using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;

namespace Scuttlegen.Nats;

/// <content>
/// Finds the last message of each subject, and adds messages after it. Servers of version 2.9 lose track of a subject whose last message is
/// deleted: until the subject gets a new message, they treat it as empty. They cause that themselves when an account reaches its limit,
/// because they store the message first and then delete it.
/// </content>
internal sealed partial class NatsArchive
{
    /// <summary>Reads the headers of the last message of each subject.</summary>
    private async ValueTask<ICollection<ArchivedMessage>> ReadEndsAsync(INatsJSStream stream, CancellationToken cancel)
    {
        // Ask only for the last messages, unless the server would wait for one that is deleted, or leaves out a subject.
        var state = stream.Info.State;
        if (state.Messages == 0) return [];
        if ((state.LastSeq == (ulong)state.Messages
                || await SubjectAtAsync(stream, state.LastSeq, cancel).ConfigureAwait(false) is not null)
            && await ReadFromAsync(first: null).ConfigureAwait(false) is var ends
            && ends.Count >= state.NumSubjects) return ends;
        return await ReadFromAsync(first: 1).ConfigureAwait(false);

        async ValueTask<ICollection<ArchivedMessage>> ReadFromAsync(ulong? first)
        {
            var last = new Dictionary<string, ArchivedMessage>(StringComparer.Ordinal);
            await foreach (var message in ReadHeadersAsync(stream, _subjects.All, first, cancel).ConfigureAwait(false))
                last[message.Subject] = message;
            return last.Values;
        }
    }

    /// <summary>Reads the headers of the last entry of each feed that has entries after a position.</summary>
    /// <returns>
    /// <see langword="null"/> if more has happened since the last look than new entries: messages were deleted or lost, a cut is being
    /// written, or this is another stream of the same name.
    /// </returns>
    private async ValueTask<ICollection<ArchivedMessage>?> ReadNewEndsAsync(INatsJSStream stream, ulong after, CancellationToken cancel)
    {
        if (_lastLook is not { Position: > 0 } last || after < last.Position || after > stream.Info.State.LastSeq) return null;
        if (!last.HasSameDeletions(stream.Info)) return null;
        if (last.HasSameEnd(stream.Info)) return [];
        var messages = await ListAsync(stream, _subjects.All, last.Position, cancel).ConfigureAwait(false);
        if (!last.IsContinuedBy(messages)) return null;
        var ends = EndsOf(messages.Skip(1)).Values;
        return ends.All(end => _subjects.Read(end) is not null) ? ends : null;
    }

    /// <summary>Reads the headers of the messages from a position on.</summary>
    private ValueTask<List<ArchivedMessage>> ListAsync(INatsJSStream stream, string subjects, ulong first, CancellationToken cancel) =>
        ReadHeadersAsync(stream, subjects, first, cancel).ToListAsync(cancel);

    /// <summary>The last message of each subject.</summary>
    private static Dictionary<string, ArchivedMessage> EndsOf(IEnumerable<ArchivedMessage> messages)
    {
        var ends = new Dictionary<string, ArchivedMessage>(StringComparer.Ordinal);
        foreach (var message in messages) ends[message.Subject] = message;
        return ends;
    }

    /// <summary>Adds a message if its subject still ends at <paramref name="previous"/>.</summary>
    /// <returns>The position of the message; 0 if the subject ends elsewhere, or if another stream has answered.</returns>
    private async ValueTask<ulong> PublishAsync(
        NatsJSContext jetStream, string subject, ReadOnlyMemory<byte> data, NatsHeaders? headers, ulong previous, CancellationToken cancel)
    {
        // Only a peer that writes probes for a second stream: now, and at each look. A reader may lack the permission.
        if (!_secondStream.HasStarted) _secondStream.Start(jetStream.Connection);
        var options = new NatsJSPubOpts { ExpectedLastSubjectSequence = previous };
        var answer = await _requests.PublishAsync(subject, data, options, headers, cancel).ConfigureAwait(false);
        if (answer.Error is not { } conflict || !ArchiveErrors.IsLostRace(conflict))
        {
            answer.EnsureSuccess();
            if (_options.Domain is not null && answer.Domain != _options.Domain) return 0;
            _lastLook?.Written.Add(subject);
            return answer.Seq;
        }

        // If the server treats the subject as empty although the previous message is there, it takes only a first message.
        if (previous == 0 || conflict.Description != ArchiveErrors.SubjectIsEmpty) return 0;
        var stream = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel).ConfigureAwait(false);
        if (await SubjectAtAsync(stream, previous, cancel).ConfigureAwait(false) != subject) return 0;

        // The client has added to the headers, which cannot be changed once they are sent.
        var copy = headers is null ? null : new NatsHeaders(headers.ToDictionary());
        return await PublishAsync(jetStream, subject, data, copy, previous: 0, cancel).ConfigureAwait(false);
    }

    /// <summary>The subject of the message at a position; <see langword="null"/> if there is no such message.</summary>
    private async ValueTask<string?> SubjectAtAsync(INatsJSStream stream, ulong position, CancellationToken cancel) =>
        (await GetAsync(stream, new StreamMsgGetRequest { Seq = position }, cancel).ConfigureAwait(false))?.Subject;

    /// <summary>Asks the leader for a message, because a replica may be behind. Returns <see langword="null"/> if there is none.</summary>
    private ValueTask<StoredMessage?> GetAsync(INatsJSStream stream, StreamMsgGetRequest request, CancellationToken cancel) =>
        _requests.GetFromLeaderAsync(stream, request, cancel);
}
