using System;
using System.Linq;
using System.Threading.Tasks;
using JasperFx.Events;
using Marten;
using Marten.Events.Aggregation;
using Marten.Events.Projections;
using Orleans;
using Orleans.EventSourcing;

namespace Shop;

public sealed record Placed;

public sealed record Paid;

public sealed record Shipped;

public sealed class Order
{
    public Guid Id { get; set; }

    public DateTimeOffset At { get; set; }

    public static Order Create(Placed placed) => new() { Id = Guid.NewGuid() }; // SCUT1002

    public static Task<Order> LoadAsync(IQuerySession session, Guid id) => session.Events.AggregateStreamAsync<Order>(id);

    public void Apply(Paid paid) => At = DateTimeOffset.UtcNow; // SCUT1001

    public void Apply(IEvent<Shipped> shipped) => At = shipped.Timestamp;
}

public sealed record Receipt(Guid Id, string Till);

public sealed partial class Receipts : SingleStreamProjection<Receipt, Guid>
{
    public static Receipt Create(IEvent<Placed> placed) => new(placed.StreamId, "");

    public static Receipt Apply(Paid paid, Receipt receipt) => receipt with { Till = Environment.MachineName }; // SCUT1005
}

public sealed partial class Tills : EventProjection
{
    public Receipt Transform(IEvent<Placed> placed) => new(Guid.NewGuid(), ""); // SCUT1002

    public async Task Project(IEvent<Paid> paid, IDocumentOperations operations)
    {
        var orders = await operations.Query<Order>().Where(order => order.At.ToString().StartsWith("2")).ToListAsync(); // SCUT1003
        var first = await operations.LoadAsync<Order>(paid.StreamId); // SCUT1003
        var own = await operations.LoadAsync<Receipt>(paid.StreamId);
        operations.Store(own with { Id = orders.Count > 1 ? first.Id : own.Id });
    }
}

public sealed class Account
{
    public Guid Number { get; set; } = Guid.NewGuid(); // SCUT1002

    public string Key { get; set; }

    public DateTime At { get; set; }

    public void Apply(Paid paid) => At = DateTime.UtcNow; // SCUT1001
}

public sealed class AccountGrain : JournaledGrain<Account>;

public sealed class ShippingGrain : JournaledGrain<Account, Shipped>
{
    protected override void TransitionState(Account state, Shipped shipped)
    {
        state.Key = this.GetPrimaryKeyString();
        state.At = DateTime.UtcNow; // SCUT1001
    }
}

public sealed class Discount
{
    public DateTime Apply(Order order) => DateTime.UtcNow;
}
