using System.Collections.Concurrent;
using System.Globalization;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Tests;

namespace Scuttlegen.Nats.Tests;

/// <summary>Stores whose updates a real server keeps in JetStream.</summary>
public sealed class ArchiveTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_peer_gets_what_others_wrote_before_they_left(bool isSigned)
    {
        Func<StoreOptions, StoreOptions> configure = isSigned ? Archives.Sign : static options => options;
        await using var server = await Archives.StartAsync();
        Ledger written;
        await using (var author = await Archives.OpenAsync(server.Url, configure: configure))
        {
            for (var i = 0; i < 100; i++) author.Dispatch(new Noted(i.ToString(CultureInfo.InvariantCulture)));
            written = author.State;
        }

        await using var reader = await Archives.OpenAsync(server.Url, configure: configure);

        await Eventually.Holds(() => reader.State.SameAs(written), () => reader.State.ToString());
        Assert.Equal(0, reader.Statistics.Peers);
    }

    [Fact]
    public async Task A_peer_that_returns_gets_what_it_missed()
    {
        await using var server = await Archives.StartAsync();
        var disk = new InMemoryFeedStorage();
        await using (var reader = await Archives.OpenAsync(server.Url, configure: o => o with { StorageFactory = _ => disk }))
        {
            reader.Dispatch(new Noted("here"));
        }

        Ledger written;
        await using (var author = await Archives.OpenAsync(server.Url))
        {
            await Eventually.Holds(() => author.State.Notes.Count == 1);
            for (var i = 0; i < 20; i++)
            {
                // Each update is an entry of its own, because the archive confirms it before the next one.
                author.Dispatch(new Noted(i.ToString(CultureInfo.InvariantCulture)));
                await author.FlushAsync(TestContext.Current.CancellationToken);
            }

            written = author.State;
        }

        await using var again = await Archives.OpenAsync(server.Url, configure: o => o with { StorageFactory = _ => disk });

        await Eventually.Holds(() => again.State.SameAs(written), () => again.State.ToString());
    }

    [Fact]
    public async Task Updates_that_an_admission_has_put_off_are_read_again()
    {
        await using var server = await Archives.StartAsync();
        await using (var author = await Archives.OpenAsync(server.Url))
        {
            author.Dispatch(new Added(1));
            await Archives.ConfirmAsync(author);
        }

        var (time, questions) = (new FakeTimeProvider(DateTimeOffset.UtcNow), 0);
        await using var reader = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseNats(server.Url, static nats => nats with { Archive = new() }) with { TimeProvider = time },
            new LedgerTable { HashesStates = true, Admitting = (_, _, _) => new(Interlocked.Increment(ref questions) > 1) });

        await Eventually.Holds(() =>
        {
            time.Advance(TimeSpan.FromMilliseconds(200));
            return reader.History.Count == 1;
        });
    }

    [Fact]
    public async Task A_peer_with_several_media_uses_the_archive_of_one()
    {
        await using var server = await Archives.StartAsync();
        await using (var author = await Archives.OpenAsync(server.Url))
        {
            author.Dispatch(new Noted("for everybody"));
        }

        var direct = new InMemoryNetwork();
        await using var reader = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransports(
            media => media.UseTransport(direct.Connect()), media => media.UseNats(server.Url, new NatsArchiveOptions())));

        await Eventually.Holds(() => reader.State.Notes.Count == 1);
    }

    [Fact]
    public async Task Peers_add_what_an_author_did_not_add()
    {
        await using var server = await Archives.StartAsync();
        await using (var author = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseNats(server.Url)))
        await using (var other = await Archives.OpenAsync(
            server.Url, configure: o => o with { TimeProvider = new RunningClock { Speed = 30 } }))
        {
            author.Dispatch(new Noted("without an archive"));
            await Eventually.Holds(() => other.State.Notes.Count == 1);

            // At its first look after that, the other one only notes what is missing.
            await Archives.UntilArchivedAsync(server, other.StoreId);
        }

        await using var late = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => late.State.Notes.Count == 1);
    }

    [Fact]
    public async Task An_outage_is_told_once_and_made_up_for()
    {
        await using var server = await Archives.StartAsync();
        await using var author = await Archives.OpenAsync(server.Url, new NatsArchiveOptions { Timeout = TimeSpan.FromSeconds(2) });
        author.Dispatch(new Noted("before"));
        await Archives.ConfirmAsync(author);
        var events = new ConcurrentQueue<StoreEvent>();
        using var subscription = author.SubscribeToEvents(events.Enqueue);

        await server.StopAsync();
        author.Dispatch(new Noted("meanwhile"));
        await Eventually.Holds(() => author.Health.ArchiveFailure is { Problem: ArchiveProblem.Unreachable });
        await server.ComeUpAsync();
        await Archives.ConfirmAsync(author);

        await Eventually.Holds(() => author.Health.ArchiveFailure is null && events.OfType<ArchiveReached>().Any());
        Assert.Single(events.OfType<ArchiveFailed>());
        Assert.Single(events.OfType<ArchiveReached>());
        await author.DisposeAsync();
        await using var reader = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => reader.State.Notes.Count == 2);
    }
}
