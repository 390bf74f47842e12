using System.Collections.Immutable;
using System.ComponentModel.DataAnnotations;
using Scuttlegen;
using Scuttlegen.Crdt;
using Scuttlegen.Extensions;
using Scuttlegen.Tables;

// This store has the mistakes that a release accepted, so that its log shows how they replay.
#pragma warning disable SCUT0033, SCUT0051, SCUT4027

namespace ReleaseProgram;

public abstract record Labelled
{
    [Required]
    public abstract string Name { get; init; }
}

[Row("kiosk.sweet")]
public sealed partial record Sweet(int Id, string Name) : Labelled;

public sealed record Portion(int Size)
{
    public int Size { get; init; } = Size > 0 ? Size : throw new ArgumentOutOfRangeException(nameof(Size));
}

[GossipAction("kiosk.stocked")]
public sealed partial record KioskStocked(Portion Portion);

[GossipAction("kiosk.sold")]
public sealed partial record KioskSold([Range(1, 99)] int Amount);

[GossipAction("kiosk.shared")]
public sealed partial record KioskShared(int People);

[GossipAction("kiosk.renamed")]
public sealed partial record KioskRenamed(string Name, DateTime Opens);

[GossipAction("kiosk.listed")]
public sealed partial record KioskListed(ImmutableArray<string> Lines);

[GossipAction("kiosk.paid")]
public sealed partial record KioskPaid(string Account, uint Amount, uint Fee);

public sealed record Kiosk(
    [EditedBy(AccessRole.Writer)] Table<int, Sweet> Sweets,
    ORMap<string, PNCounter> Accounts,
    ImmutableList<int> ListLengths,
    string Name = "",
    DateTime Opens = default,
    int Left = 0,
    int Sold = 0);

/// <summary>Has no owner, and does not order by the clock.</summary>
[GossipStore(typeof(Kiosk), Name = "kiosk", OrdersByClock = false)]
public sealed partial class KioskStore
{
    [Guard]
    public static bool HasEnough(Kiosk kiosk, KioskSold action) => action.Amount <= kiosk.Left;

    [Reducer]
    public static Kiosk Stock(Kiosk kiosk, KioskStocked action) => kiosk with { Left = kiosk.Left + action.Portion.Size };

    [Reducer]
    public static Kiosk Sell(Kiosk kiosk, KioskSold action) =>
        kiosk with { Left = kiosk.Left - action.Amount, Sold = kiosk.Sold + action.Amount };

    [Reducer]
    public static Kiosk Share(Kiosk kiosk, KioskShared action) => kiosk with { Left = kiosk.Left / action.People };

    [Reducer]
    public static Kiosk Rename(Kiosk kiosk, KioskRenamed action) => kiosk with { Name = action.Name, Opens = action.Opens };

    [Reducer]
    public static Kiosk List(Kiosk kiosk, KioskListed action) =>
        kiosk with { ListLengths = kiosk.ListLengths.Add(action.Lines.IsDefault ? -1 : action.Lines.Length) };

    [Reducer]
    public static Kiosk Pay(Kiosk kiosk, KioskPaid action, ReplayContext context) => kiosk with
    {
        // The map takes only the last step.
        Accounts = kiosk.Accounts.Update(action.Account, account =>
        {
            account = account.Increment(context, action.Amount);
            return account.Decrement(context, action.Fee);
        }),
    };
}
