using System.Buffers;
using NATS.Client.Core;
using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;

namespace Scuttlegen.Nats;

/// <summary>The requests that carry a whole message of an archive, over one connection. Their time limit allows for slow links.</summary>
internal sealed class ArchiveRequests(NatsJSContext jetStream)
{
    /// <summary>Archives that releases up to 0.8.0 have written hold messages of up to this size.</summary>
    public const int LargestMessage = 256 * 1024;

    // The status of a direct get that finds no message.
    private const int NotFound = 404;

    public TimeSpan Timeout => jetStream.Opts.RequestTimeout;

    // The client's own limit must not end a request before its AnswerWatch does.
    private TimeSpan LongestWait => (2 * Timeout) + AnswerWatch.TransferTimeOf(LargestMessage);

    /// <summary>Whether followers may answer for a stream. They do so even while they are behind its leader.</summary>
    public static bool IsReplicated(INatsJSStream stream) => stream.Info.Config.NumReplicas > 1;

    /// <summary>Limits the wait for messages of a stream.</summary>
    public AnswerWatch Watch(INatsJSStream stream, bool hasData, CancellationToken cancel) =>
        new(jetStream.Connection, Timeout, hasData ? LargestOf(stream) : 0, cancel);

    public Task<PubAckResponse> PublishAsync(
        string subject, ReadOnlyMemory<byte> data, NatsJSPubOpts options, NatsHeaders? headers, CancellationToken cancel) =>
        AskAsync(
            data.Length,
            token => CreatePatientContext()
                .PublishAsync(subject, data, NatsRawSerializer<ReadOnlyMemory<byte>>.Default, options, headers, token),
            cancel);

    /// <summary>Gets the first message of a subject from a position on, or <see langword="null"/> if there is none.</summary>
    /// <remarks>Any server of the stream may answer. A follower may be behind, so if it finds no message, the leader is asked.</remarks>
    public async ValueTask<ArchivedMessage?> GetNextAsync(INatsJSStream stream, string subject, ulong first, CancellationToken cancel)
    {
        var request = new StreamMsgGetRequest { Seq = first, NextBySubj = subject };
        var answer = await AskAsync(LargestOf(stream), GetDirectAsync, cancel).ConfigureAwait(false);
        if (answer.Headers?.Code != NotFound) return ArchiveSubjects.ToMessage(answer);
        if (!IsReplicated(stream)) return null;
        return await GetFromLeaderAsync(stream, request, cancel).ConfigureAwait(false) is { } stored ? ToMessage(stored) : null;

        ValueTask<NatsMsg<byte[]>> GetDirectAsync(CancellationToken token) => jetStream.Connection.RequestAsync(
            $"{jetStream.Opts.Prefix}.DIRECT.GET.{stream.Info.Config.Name}",
            request,
            requestSerializer: NatsJSJsonSerializer<StreamMsgGetRequest>.Default,
            replySerializer: NatsRawSerializer<byte[]>.Default,
            replyOpts: new NatsSubOpts { Timeout = LongestWait },
            cancellationToken: token);
    }

    /// <summary>Gets a message from the leader of the stream, or <see langword="null"/> if the stream lacks it.</summary>
    public async ValueTask<StoredMessage?> GetFromLeaderAsync(INatsJSStream stream, StreamMsgGetRequest request, CancellationToken cancel)
    {
        try
        {
            return (await AskAsync(LargestOf(stream), GetAsync, cancel).ConfigureAwait(false)).Message;
        }
        catch (NatsJSApiException gone) when (ArchiveErrors.IsGone(gone.Error))
        {
            return null;
        }

        ValueTask<StreamMsgGetResponse> GetAsync(CancellationToken token) =>
            CreatePatientContext().JSRequestResponseAsync<StreamMsgGetRequest, StreamMsgGetResponse>(
                $"{jetStream.Opts.Prefix}.STREAM.MSG.GET.{stream.Info.Config.Name}", request, token);
    }

    private static int LargestOf(INatsJSStream stream) => (int)Math.Min(stream.Info.State.Bytes, LargestMessage);

    private NatsJSContext CreatePatientContext() =>
        new(jetStream.Connection, new NatsJSOpts(jetStream.Connection.Opts, domain: jetStream.Opts.Domain, requestTimeout: LongestWait));

    private async Task<T> AskAsync<T>(int bytes, Func<CancellationToken, ValueTask<T>> ask, CancellationToken cancel)
    {
        var watch = new AnswerWatch(jetStream.Connection, Timeout, bytes, cancel);
        try
        {
            return await ask(watch.Token).ConfigureAwait(false);
        }
        catch (Exception) when (watch.Token.IsCancellationRequested && !cancel.IsCancellationRequested)
        {
            throw new NatsNoReplyException();
        }
        finally
        {
            await watch.DisposeAsync().ConfigureAwait(false);
        }
    }

    private ArchivedMessage ToMessage(StoredMessage stored)
    {
        var headers = new NatsHeaders();
        var bytes = new ReadOnlySequence<byte>(Convert.FromBase64String(stored.Hdrs ?? ""));
        var hasHeaders = !bytes.IsEmpty && jetStream.Connection.HeaderParser.ParseHeaders(new SequenceReader<byte>(bytes), headers);
        return new ArchivedMessage(stored.Subject, hasHeaders ? headers : null, stored.Seq, stored.Data.ToArray());
    }
}
