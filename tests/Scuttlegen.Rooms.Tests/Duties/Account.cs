using System.Collections.Immutable;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Scuttlegen.People;
using Scuttlegen.Sync;
using Scuttlegen.Tables;

namespace Scuttlegen.Rooms.Tests.Duties;

[Row("article"), SortedBy(nameof(Name))]
public sealed partial record Article(int Id, [Required] string Name, decimal Price, int Stock);

[Row("spare")]
public sealed partial record Spare(int Id, [Range(0, 99)] int Stock);

[Row("invoice")]
public sealed partial record Invoice(int Number, string Order, int Notes);

[Row("fee")]
public sealed partial record Fee(int Id, DateTimeOffset Due, bool IsDisputed = false, int Cancels = 0);

[GossipAction]
public sealed partial record Planned(ImmutableArray<Fee> Fees);

[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record Charged(int Id);

[GossipAction]
public sealed partial record Placed(string Order, int Count = 1);

[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record Booked(string Order, int Number, DateTime? At = null);

[GossipAction]
public sealed partial record Remarked(string Text);

[GossipAction]
public sealed partial record Quoted(string Name, DateTimeOffset Ends);

[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record Expired(string Name);

[Reason]
public sealed partial record OutOfStock(int Left);

[Reason("too-few")]
public sealed partial record TooFew(int Least);

public sealed record Account(
    AccessControl Access,
    ImmutableList<string> Lines,
    ImmutableList<Quoted> Quotes,
    [Mirrored, EditedBy(AccessRole.Writer)] Table<int, Article> Articles,
    [Mirrored] Table<int, Invoice> Invoices,
    Table<int, Fee> Fees,
    DateTimeOffset Changed,
    [Mirrored(AllowsMissingRows = true), EditedBy(AccessRole.Writer)] Table<int, Spare> Spares)
{
    public static Account Initial { get; } = new(AccessControl.Initial, [], [], [], [], [], default, []);

    public Account Add(string line, ReplayContext context) => this with { Lines = Lines.Add(line), Changed = context.ServerTime };
}

[GossipStore(typeof(Account), Name = "account", StateVersion = 1, HasAuthority = true)]
public sealed partial class AccountStore
{
    [Guard]
    public static IReason? HasItems(Account account, Placed action) => action.Count < 1 ? new TooFew(Least: 1) : null;

    [Guard]
    public static bool HasNumber(Account account, Booked action) => action.Number > 0;

    [Guard]
    public static bool IsUndisputed(Account account, Charged action) => account.Fees.Find(action.Id)?.IsDisputed != true;

    [Reducer]
    public static Account Plan(Account account, Planned action) =>
        account with { Fees = action.Fees.Aggregate(account.Fees, static (fees, fee) => fees.Set(fee)) };

    [Reducer]
    public static Account Charge(Account account, Charged action) => account with
    {
        Lines = account.Lines.Add(action.Id.ToString(CultureInfo.InvariantCulture)),
        Fees = account.Fees.Remove(action.Id).Remove(account.Fees.Find(action.Id)?.Cancels ?? 0),
    };

    [Reducer]
    public static Account Place(Account account, Placed action, ReplayContext context) => account.Add(action.Order, context);

    [Reducer]
    public static Account Book(Account account, Booked action, ReplayContext context) => account.Add(action.Order + " booked", context);

    [Reducer]
    public static Account Remark(Account account, Remarked action, ReplayContext context) => account.Add(action.Text, context);

    [Reducer]
    public static Account Quote(Account account, Quoted action) => account with { Quotes = account.Quotes.Add(action) };

    [Reducer]
    public static Account Expire(Account account, Expired action, ReplayContext context) =>
        account.Add(action.Name + " expired", context) with { Quotes = account.Quotes.RemoveAll(quote => quote.Name == action.Name) };
}
