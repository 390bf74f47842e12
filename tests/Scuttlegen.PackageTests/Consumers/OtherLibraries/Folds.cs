using System;
using System.Threading.Tasks;
using JasperFx.Events;
using Marten;
using Marten.Events.Aggregation;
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

public sealed class Account
{
    public DateTime At { get; set; }

    public void Apply(Paid paid) => At = DateTime.UtcNow; // SCUT1001
}

public sealed class AccountGrain : JournaledGrain<Account>;

public sealed class ShippingGrain : JournaledGrain<Account, Shipped>
{
    protected override void TransitionState(Account state, Shipped shipped) => state.At = DateTime.UtcNow; // SCUT1001
}

public sealed class Discount
{
    public DateTime Apply(Order order) => DateTime.UtcNow;
}
