using System.Net;
using Microsoft.Extensions.Time.Testing;

namespace Scuttlegen.Streams.Tests;

/// <summary>A store is closed or flushed before it has connected.</summary>
public sealed class ShortLivedStoreTests
{
    private static readonly StreamTransportOptions Listening = new() { Listen = new IPEndPoint(IPAddress.Loopback, 0) };

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Closing_waits_for_the_first_connection()
    {
        await using var server = await Node.OpenAsync(Listening);

        // A busy machine may need more than the second that closing waits.
        await NatsServer.UntilAsync(async () =>
        {
            var greet = new TaskCompletionSource();
            await using var spy = new WaitSpy(new StreamTransport(Dialling(server, greet.Task)), greet.SetResult);
            await using var job = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(spy));
            await job.DispatchAsync(new Added(1), Stop);
            return server.Store.History.Count > 0;
        });
    }

    [Fact]
    public async Task Flushing_waits_for_the_first_connection()
    {
        await using var server = await Node.OpenAsync(Listening);
        var greet = new TaskCompletionSource();
        await using var job = await Node.OpenAsync(Dialling(server, greet.Task));
        var flushing = job.Store.FlushAsync(Stop);
        greet.SetResult();
        await flushing;
    }

    [Fact]
    public async Task Closing_waits_only_with_updates_and_once_for_each_transport_even_with_a_fake_clock()
    {
        await using var server = await Node.OpenAsync(Listening with { TimeProvider = new FakeTimeProvider() });
        await using var silent = new StreamTransport(Dialling(server, new TaskCompletionSource().Task));
        await (await OpenAsync()).DisposeAsync();
        Assert.False(silent.FirstAttempts.HasWaitedInVain);

        await using (var writer = await OpenAsync()) writer.Dispatch(new Added(1));
        var next = await Peer.JoinAsync(silent, Peer.Store);
        Assert.True(next.Link.IsConnecting);
        Assert.True(next.Link.WaitForFirstAttemptAsync(isClosing: true, Stop).IsCompleted);

        ValueTask<LedgerStore> OpenAsync() =>
            LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTcp(silent) with { TimeProvider = new FakeTimeProvider() });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_first_attempt_ends_if_it_fails_or_the_other_side_lacks_the_store(bool fails)
    {
        await using var server = await Node.OpenAsync(Listening with { TimeProvider = new FakeTimeProvider() });
        var greet = fails ? Task.FromException(new IOException("It is down.")) : Task.CompletedTask;
        await using var transport = new StreamTransport(Dialling(server, greet));
        var peer = await Peer.JoinAsync(transport, StoreId.Create("Other", ""));
        await Eventually.Holds(() => !peer.Link.IsConnecting);
    }

    private static StreamTransportOptions Dialling(Node server, Task greet) => new()
    {
        Dial = [server.Transport.ListensOn!],
        TimeProvider = new FakeTimeProvider(),
        Dialled = new()
        {
            Wrap = async (stream, stop) =>
            {
                await greet.WaitAsync(stop);
                return stream;
            },
        },
    };
}
