using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms;

namespace Scuttlegen.Simulation.Host;

internal enum Outage
{
    None,
    Fails,
    Hangs,
}

/// <summary>The services that the host's application calls. They outlive the host, and remember what has reached them.</summary>
internal sealed class BackOffice(Action<string> fail)
{
    public const string Bill = "bill", Mail = "mail", Table = "table", SignIn = "sign-in";

    /// <summary>Whether the mail for some orders needs a <see cref="LostPhoto"/>.</summary>
    public bool LosesPhotos { get; init; }

    public Dictionary<string, Outage> Outages { get; } = [];

    /// <summary>The key with which each effect has got each order.</summary>
    public Dictionary<(string Effect, int Order), string> Keys { get; } = [];

    /// <summary>The keys of the calls that have succeeded.</summary>
    public HashSet<string> Done { get; } = [];

    /// <summary>The keys of the calls that the operator has skipped.</summary>
    public HashSet<string> Skipped { get; } = [];

    public Dictionary<string, (ImmutableList<int> Orders, long Updates)> Tables { get; } = [];

    public async Task CallAsync(string service, SimulatedProcess caller)
    {
        await caller.WorkAsync();
        if (Outages.GetValueOrDefault(service) == Outage.Fails) throw new IOException($"The service '{service}' is down.");
        if (Outages.GetValueOrDefault(service) == Outage.Hangs) await new TaskCompletionSource().Task;
    }

    /// <summary>The handler of both effects. That for bills answers before it can fail.</summary>
    public async Task HandleAsync<TAction, TState>(
        string effect, Confirmed<TAction, TState> call, int order, ImmutableList<int> ordersAfter, SimulatedProcess caller)
    {
        if (!Shop.Accepts(order)) fail($"The effect '{effect}' got the rejected order {order}.");
        if (ordersAfter.LastOrDefault() != order) fail($"The state after order {order} ends with {ordersAfter.LastOrDefault()}.");
        if (!Keys.TryAdd((effect, order), call.Key)) caller.World.See("a repeated call");
        if (Keys[(effect, order)] != call.Key) fail($"The effect '{effect}' got order {order} with two keys.");
        if (effect == Bill && await call.DispatchAsync(new Billed(order)) is { } cause) fail($"A bill was rejected: {cause}");
        if (LosesPhotos && effect == Mail && order % 4 == 0 && call is Confirmed<Ordered, Shop> ordered)
            await LostPhoto.ReadAsync(call.Services.GetRequiredService<RoomHost<Shop>>(), ordered, caller, fail);
        await CallAsync(effect, caller);
        Done.Add(call.Key);
    }

    internal IRoomProjection<TState> Project<TState>(string room, Func<TState, ImmutableList<int>> ordersOf, SimulatedProcess caller) =>
        new Projection<TState>(async (state, updates, isResumed) =>
        {
            await CallAsync(Table, caller);
            var before = Tables.GetValueOrDefault(room, ([], 0));
            if (updates < before.Updates && !isResumed) throw new InvalidOperationException("The room is behind its table.");
            if (!isResumed && before.Orders.Except(ordersOf(state)).Any()) fail($"The table of '{room}' has lost rows.");
            Tables[room] = (ordersOf(state), updates);
        });

    private sealed class Projection<TState>(Func<TState, long, bool, Task> write) : IRoomProjection<TState>
    {
        public Task WriteAsync(TState state, ProjectionPoint point, IServiceProvider services, CancellationToken token) =>
            write(state, point.Updates, point.IsResumed);
    }
}
