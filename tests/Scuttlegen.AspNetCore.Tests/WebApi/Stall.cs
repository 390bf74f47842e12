using System.Collections.Immutable;
using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Mvc;
using Scuttlegen.People;
using Scuttlegen.Sync;
using Scuttlegen.Tables;

namespace Scuttlegen.AspNetCore.Tests.WebApi;

public sealed record Crate(ImmutableArray<int> Sizes);

[Row, SortedBy(nameof(Name), IsUnique = true)]
public sealed partial record Fruit(
    int Id,
    string Name,
    [Range(0, 99, ErrorMessage = "A price is from 0 to 99.")] int Price,
    ImmutableArray<string> Tags,
    ImmutableArray<byte> Picture,
    Crate Crate,
    ImmutableArray<int> Optional = default);

public sealed record Stall([EditedBy(AccessRole.Writer)] Table<int, Fruit> Fruits, AccessControl Access);

[Reason("stall.closed")]
public sealed partial record StallClosed(int OpensAt);

/// <summary>An order whose text chooses who refuses it.</summary>
[GossipAction]
public sealed partial record FruitOrdered(string Text, ImmutableList<string> Notes, Crate Crate);

[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record StallSold;

/// <summary>It only has to compile: each type of result that a controller may declare takes a refusal.</summary>
internal sealed class Orders(StallStore store) : ControllerBase
{
    public IActionResult Plain(UnappliedCause? refusal) => refusal is null ? Ok() : refusal.ToProblem(store);

    public ActionResult<int> Typed(UnappliedCause? refusal) => refusal is null ? 1 : refusal.ToProblem(store);
}

[GossipStore(typeof(Stall), OrdersByClock = true)]
public sealed partial class StallStore
{
    [Signer]
    public static FruitOrdered Sign(FruitOrdered action, SignerContext context) =>
        action.Text == "signer" ? throw new InvalidOperationException("secret") : action;

    [Verifier]
    public static bool Verify(FruitOrdered action, Update update) => action.Text != "verifier";

    [Guard]
    public static IReason? IsOpen(Stall stall, FruitOrdered action) => action.Text == "reason" ? new StallClosed(OpensAt: 9) : null;

    [Guard]
    public static bool IsWanted(Stall stall, FruitOrdered action) => action.Text != "guard";

    [Reducer]
    public static Stall Order(Stall stall, FruitOrdered action) =>
        action.Text == "reducer" ? throw new InvalidOperationException("secret") : stall;

    [Reducer]
    public static Stall Sell(Stall stall, StallSold action) => stall with { Fruits = [] };
}
