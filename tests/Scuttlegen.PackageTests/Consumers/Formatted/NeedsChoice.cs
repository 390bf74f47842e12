using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;

namespace Formatted;

// Each fix in this file can change stored data, or cannot be taken back.
[GossipAction] public sealed partial record Ticked(string Text, double Price, int Units, Source By);
[GossipAction] public sealed partial record Dropped(int Index);
[GossipAction] public sealed partial record Approved;

public sealed record Note(Guid Id, string Text);

public sealed record Desk(
    string Text, DateTime At, double Price, int Total, ImmutableList<Note> Notes, ImmutableHashSet<int> Seen, HashSet<int> Marks);

public static class DeskRules
{
    [Reducer] public static Desk Stamp(Desk desk, Ticked action) => desk with { At = DateTime.UtcNow };

    [Reducer] public static Desk Draw(Desk desk, Ticked action) => desk with { Total = Roll() };

    [Reducer] public static Desk Shout(Desk desk, Ticked action) => desk with { Text = action.Text.ToUpper() };

    [Reducer] public static Desk Pick(Desk desk, Ticked action) => desk with { Total = desk.Seen.First() };

    [Reducer] public static Desk Round(Desk desk, Ticked action) => desk with { Price = Math.Round(action.Price, 2) };

    [Reducer] public static Desk Sum(Desk desk, Ticked action) => desk with { Total = desk.Total + action.Units };

    [Reducer] public static Desk Drop(Desk desk, Dropped action) => desk with { Notes = desk.Notes.RemoveAt(action.Index) };

    [Reducer]
    public static Desk Compare(Desk desk, Ticked action) => ReferenceEquals(desk.Text, action.Text) ? desk with { Total = 0 } : desk;

    [Reducer]
    public static Desk Sort(Desk desk, Ticked action) =>
        desk with { Notes = desk.Notes.Sort((a, b) => a.Text.Length.CompareTo(b.Text.Length)) };

    [Reducer]
    public static Desk Clear(Desk desk, Approved action)
    {
        desk.Notes.Clear();
        return desk;
    }

    private static int Roll() => Random.Shared.Next(6);
}

[CrdtState]
public sealed partial record Poll(GCounter Votes, LWWMap<int, int> Stock, LWWRegister<string> Status)
{
    public GSet<string> Options { get; init; } = GSet<string>.Empty.Add("yes");
}

[GossipStore(typeof(Poll), OrdersByClock = true)]
public sealed partial class PollStore
{
    [Reducer] public static Poll Vote(Poll poll, Ticked action) => poll with { Votes = poll.Votes.Increment(action.By) };

    [Reducer]
    public static Poll Fill(Poll poll, Approved action, ReplayContext context) =>
        poll.With(stock: poll.Stock.Set(1, 1, context).Value.Set(2, 2, context));

    [Reducer]
    public static Poll Close(Poll poll, Dropped action, ReplayContext context)
    {
        LWWRegister<string> status = poll.Status.Set("closing", context.Stamp);
        return poll with { Status = status.Set("closed", context.Stamp) };
    }
}

public sealed record Shop(AccessControl Access, PeerId Manager, DateTimeOffset Deadline)
{
    public static Shop Initial { get; } = new(AccessControl.Initial, default, default);
}

[GossipStore(typeof(Shop), HasAuthority = true)]
public sealed partial class ShopStore
{
    [Reducer] public static Shop Reset(Shop shop, Approved action) => Shop.Initial;

    [Guard] public static bool ByManager(Shop shop, Approved action, ReplayContext context) => context.Source.Peer == shop.Manager;

    [Guard] public static bool InTime(Shop shop, Approved action, ReplayContext context) => context.Timestamp <= shop.Deadline;
}

public sealed record Game(int Lives = 0)
{
    public static Game Initial() => new(3);
}

[GossipStore(typeof(Game))]
public sealed partial class GameStore
{
    [Reducer] public static Game Keep(Game state, Approved action) => state;
}

public readonly record struct Match(int Lives = 3);

[GossipStore(typeof(Match))]
public sealed partial class MatchStore
{
    [Reducer] public static Match Keep(Match state, Approved action) => state;
}

public abstract record Shape;

public sealed record Circle(int Radius) : Shape;

public sealed record Drawing(Shape? Shape = null);

[GossipStore(typeof(Drawing))]
public sealed partial class DrawingStore
{
    [Reducer] public static Drawing Keep(Drawing state, Approved action) => state;
}

public sealed record Map(System.Drawing.Point Center = default);

[GossipStore(typeof(Map))]
public sealed partial class MapStore
{
    [Reducer] public static Map Keep(Map state, Approved action) => state;
}

public static class Setup
{
    public static StoreOptions Configure(StoreOptions options, ITransport office, ITransport ships)
    {
        options.AllowUnsigned();
        return options.UseTransport(office).UseTransport(ships);
    }
}
