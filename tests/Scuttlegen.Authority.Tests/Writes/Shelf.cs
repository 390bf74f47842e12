using System.Collections.Immutable;
using System.ComponentModel.DataAnnotations;
using Scuttlegen.Tables;

namespace Scuttlegen.Authority.Tests.Writes;

/// <summary>Says which method refuses an action.</summary>
public enum Objector
{
    Nobody,
    Guard,
    ThrowingGuard,
    Reducer,
    Verifier,
    Signer,
}

public sealed record Weight(int Grams)
{
    public int Grams { get; init; } = Grams > 0 ? Grams : throw new ArgumentOutOfRangeException(nameof(Grams));
}

public sealed record Label(ImmutableArray<string> Lines, DateTime? Printed);

[GossipAction]
public sealed partial record Shelved(
    [Range(1, 99)] int Count, Objector Objector, Weight Weight, ImmutableArray<int> Slots, DateTime Due, ImmutableList<Label> Labels)
{
    public static Shelved Valid { get; } = new(1, Objector.Nobody, new(1), [], new DateTime(2030, 1, 1, 0, 0, 0, DateTimeKind.Utc), []);
}

public sealed record Shelf(int Count = 0);

public static class ShelfRules
{
    [Signer]
    public static Shelved Sign(Shelved action, SignerContext context) =>
        action.Objector == Objector.Signer ? throw new InvalidOperationException("No key.") : action;

    [Verifier]
    public static bool IsGenuine(Shelved action, Update update) => action.Objector != Objector.Verifier;

    [Guard]
    public static bool Fits(Shelf shelf, Shelved action) =>
        action.Objector == Objector.ThrowingGuard ? throw new InvalidOperationException("No ruler.") : action.Objector != Objector.Guard;

    [Reducer]
    public static Shelf Shelve(Shelf shelf, Shelved action) =>
        action.Objector == Objector.Reducer ? throw new InvalidOperationException("No space.") : new(shelf.Count + action.Count);
}

[GossipStore(typeof(Shelf))]
public sealed partial class ShelfStore;

[GossipStore(typeof(Shelf), StateVersion = 1, HasAuthority = true)]
public sealed partial class JudgedShelfStore;

[Row]
public sealed partial record Parcel(int Id, DateTime Due);

public sealed record Parcels([EditedBy(AccessRole.Writer)] Table<int, Parcel> All);

[GossipStore(typeof(Parcels), StateVersion = 1, HasAuthority = true)]
public sealed partial class ParcelStore;

[GossipAction]
public sealed partial record Tallied(int By);

public readonly record struct Tally(int Sum);

[GossipStore(typeof(Tally))]
public sealed partial class TallyStore
{
    [Guard]
    public static bool IsPositive(Tally tally, Tallied action) => action.By >= 0;

    [Reducer]
    public static Tally Add(Tally tally, Tallied action) => new(tally.Sum + action.By);
}
