using Microsoft.Extensions.Logging;
using Scuttlegen.AspNetCore.Tests.Sync;
using Scuttlegen.Extensions;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.WebApi;

/// <summary>How a store answers the actions that requests bring.</summary>
public sealed class RequestTests : SyncTest
{
    [Fact]
    public async Task Of_several_requests_for_one_seat_only_one_succeeds_and_is_logged()
    {
        const int Seats = 300, Clients = 4;
        await using var store = await OpenAsync(transport: null);
        using var together = new Barrier(Clients);
        var clients = Enumerable.Range(0, Clients)
            .Select(_ => Task.Factory.StartNew(Book, Cancel, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        var answers = await Task.WhenAll((await Task.WhenAll(clients)).SelectMany(static requests => requests));

        Assert.Equal(Seats, answers.Count(static refusal => refusal is null));
        Assert.All(answers.OfType<UnappliedCause>(), static refusal => Assert.Equal("SeatRules.IsFree", refusal.DecidedBy));
        Assert.Equal((Seats, 0L), (store.History.Count, store.Statistics.PendingBytes));

        List<Task<UnappliedCause?>> Book() => [.. Enumerable.Range(0, Seats).Select(seat =>
        {
            together.SignalAndWait(Cancel);
            return store.TryDispatchAsync(new SeatTaken(seat), Cancel);
        })];
    }

    [Fact]
    public async Task Several_actions_are_logged_only_if_all_take_effect()
    {
        await using var store = await OpenAsync(transport: null);
        Assert.Null(await store.TryDispatchAsync([new SeatTaken(1), new SeatTaken(2)], Cancel));

        var refusal = await store.TryDispatchAsync([new SeatTaken(3), new SeatTaken(2)], Cancel);
        Assert.Equal("SeatRules.IsFree", refusal?.DecidedBy);
        Assert.Single(store.History);
        Assert.Null(await store.TryDispatchAsync(new SeatTaken(3), Cancel));
    }

    [Fact]
    public async Task An_action_with_a_default_array_is_refused_with_the_name_of_the_member()
    {
        await using var store = await ClubStore.OpenAsync(cancellationToken: Cancel);
        var inRow = await store.TryDispatchAsync(new Posted(new Post(1, default), []), Cancel);
        var ofBytes = await store.TryDispatchAsync(new Posted(new Post(1, []), default), Cancel);

        Assert.Contains("'Tags' is missing: it is a default ImmutableArray. Pass []", inRow?.Message, StringComparison.Ordinal);
        Assert.Contains("'Picture' is missing", ofBytes?.Message, StringComparison.Ordinal);
        Assert.Empty(store.History);
        Assert.Null(await store.TryDispatchAsync(new Posted(new Post(1, []), []), Cancel));
    }
}
