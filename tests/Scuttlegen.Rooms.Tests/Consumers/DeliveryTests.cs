using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Rooms.Tests.Consumers;

/// <summary>Which actions and states an effect gets.</summary>
public sealed class DeliveryTests : HostWithClock
{
    private readonly ConcurrentQueue<string> _calls = [];

    [Fact]
    public async Task An_old_action_arrives_through_its_upcasts_also_beside_an_effect_for_all_actions()
    {
        await DeployAsync(rooms => Mail(rooms).OnConfirmed<IGossipAction>("audit", any => Note($"audit {any.Update.Kind}")));
        await AcceptAsync(new Jotted('a'), new Noted("b"), new Found("c"));
        await WhenDoneAsync();
        Assert.Equal(["a", "audit found", "audit found", "audit found", "b", "c"], _calls.Order());
    }

    [Fact]
    public async Task An_action_with_an_effect_for_its_old_type_is_not_handled_twice()
    {
        await DeployAsync(rooms => Mail(rooms).OnConfirmed<Noted>("old-mail", noted => Note($"old {noted.Action.Text}")));
        await AcceptAsync(new Jotted('a'), new Noted("b"), new Found("c"));
        await WhenDoneAsync();
        Assert.Equal(["c", "old a", "old b"], _calls.Order());
        Assert.Equal(1, Company.Log.Count(LogLevel.Warning, "The effect 'mail' does not get the old action 'Noted'"));
    }

    [Fact]
    public async Task Each_action_of_a_group_has_its_own_state()
    {
        await DeployAsync(rooms => rooms.OnConfirmed<Found>("receipt", found =>
            Note($"{found.StateAfterAction.Findings.Count} of {found.State.Findings.Count}")));
        (await OpenStoreAsync()).Dispatch([new Found("a"), new Noted("b"), new Dropped("a"), new Found("c"), new Found("d")]);
        await AcceptAsync(new Found("e"));
        await WhenDoneAsync();
        Assert.Equal(["1 of 3", "2 of 3", "2 of 3", "3 of 3", "4 of 4"], _calls);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(1100)] // Closing saves the state.
    public async Task An_effect_that_comes_back_gets_what_it_has_missed_without_a_visitor(int missed)
    {
        await DeployAsync(rooms => Mail(rooms));
        await OpenStoreAsync();
        await DeployAsync();
        await Task.WhenAll(Enumerable.Range(0, missed).Select(number => AcceptAsync(new Found($"{number}"))));
        await DeployAsync(rooms => Mail(rooms));
        await WhenDoneAsync();
        Assert.Equal(missed, _calls.Count);
        await AssertHealthAsync("Healthy");
    }

    [Fact]
    public async Task Updates_that_a_cut_took_from_an_absent_effect_are_reported_until_an_operator_accepts_that()
    {
        await DeployAsync(rooms => Mail(rooms));
        await OpenStoreAsync();
        await DeployAsync();
        await AcceptAsync(new Found("a"), new Found("b"));
        Assert.NotNull(await Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero }, Soon));
        await DeployAsync(rooms => Mail(rooms));
        await WhenDoneAsync();
        await AcceptAsync(new Found("c"));
        await WhenDoneAsync();

        await DeployAsync(rooms => Mail(rooms));
        var gap = Assert.Single(await Host.ListStuckAsync(Soon));
        Assert.Equal("mail", gap.Effect);
        Assert.Contains("has missed 2 updates", gap.Problem, StringComparison.Ordinal);
        Assert.True(await Host.SkipAsync(Room, gap.Key!, Soon));
        await DeployAsync(rooms => Mail(rooms));
        await OpenStoreAsync();
        await AssertHealthAsync("Healthy");
        Assert.Equal(["c"], _calls);
    }

    [Fact]
    public async Task A_handler_for_no_action_of_the_store_is_reported_at_the_start()
    {
        await DeployAsync(rooms => Mail(rooms).OnConfirmed<Finding>("row", _ => Note("")).OnConfirmed<Painted>("other", _ => Note("")));
        Assert.Equal(2, Company.Log.Count(LogLevel.Error, "never runs"));
        await AssertHealthAsync("Degraded: The effect 'row' never runs");
        await AcceptAsync(new Found("a"));
        await WhenDoneAsync();
        Assert.Equal(["a"], _calls);
    }

    private RoomsBuilder<Site> Mail(RoomsBuilder<Site> rooms) => rooms.OnConfirmed<Found>("mail", found => Note(found.Action.Text));

    private Task Note(string call)
    {
        _calls.Enqueue(call);
        return Task.CompletedTask;
    }
}
