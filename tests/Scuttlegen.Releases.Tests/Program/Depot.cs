using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.People;
using Scuttlegen.Sync;
using Scuttlegen.Tables;

namespace ReleaseProgram;

[Row("depot.part")]
public sealed partial record Part(int Id, string Name, int Left);

[Row("depot.reservation")]
public sealed partial record Reservation(string Name, int Count, int? Number = null, int Charges = 0);

[Row("depot.reminder")]
public sealed partial record Reminder(string Name, DateTimeOffset Time);

/// <summary>Reserves some of the part with the id 1. The database decides it.</summary>
[GossipAction("depot.reserved"), DispatchedBy(AccessRole.Writer)]
public sealed partial record Reserved(string Name, int Count);

/// <summary>The answer of the decision.</summary>
[GossipAction("depot.booked"), DispatchedBy(AccessRole.Owner)]
public sealed partial record Booked(string Name, int Number);

/// <summary>The answer of the effect. No guard keeps it from counting twice.</summary>
[GossipAction("depot.charged"), DispatchedBy(AccessRole.Owner)]
public sealed partial record Charged(string Name);

/// <summary>The action of the schedule.</summary>
[GossipAction("depot.reminded"), DispatchedBy(AccessRole.Owner)]
public sealed partial record Reminded(string Name);

/// <summary>Makes the log long. The state keeps only the first character, which may be a lone surrogate.</summary>
[GossipAction("depot.remarked")]
public sealed partial record Remarked(string Text);

[Reason("depot.noCount")]
public sealed partial record NoCount;

[Reason("depot.soldOut")]
public sealed partial record SoldOut(int Left);

/// <summary>The state of a room beside a database.</summary>
public sealed record Depot(
    AccessControl Access,
    [Mirrored] Table<int, Part> Parts,
    Table<string, Reservation> Reservations,
    [EditedBy(AccessRole.Writer)] Table<string, Reminder> Reminders,
    ImmutableList<string> Sent,
    string Initials)
{
    /// <summary>A room that is deleted. The others have the names in <see cref="Site.Rooms"/>.</summary>
    public const string DeletedRoom = "yard";

    public static Depot Initial { get; } = new(AccessControl.Initial, [], [], [], [], "");

    /// <summary>The same lines on a host and on a device. Each begins with the room's name.</summary>
    public IEnumerable<string> Describe(string room) =>
    [
        $"{room} parts: {Parts.Count}, the first is {Parts.FirstOrDefault()}, the last is {Parts.LastOrDefault()}",
        .. Reservations.Select(reservation => $"{room} {reservation}"),
        $"{room} reminders: {string.Join(", ", Reminders.Keys)}; sent: {string.Join(", ", Sent)}",
        $"{room} initials: {string.Join(' ', Initials.Select(static character => $"{(int)character:x4}"))}",
    ];
}

[GossipStore(typeof(Depot), Name = "depot", StateVersion = 1, HasAuthority = true)]
public sealed partial class DepotStore
{
    [Guard]
    public static IReason? HasCount(Depot depot, Reserved action) => action.Count < 1 ? new NoCount() : null;

    [Reducer]
    public static Depot Reserve(Depot depot, Reserved action) =>
        depot with { Reservations = depot.Reservations.Add(new Reservation(action.Name, action.Count)) };

    [Reducer]
    public static Depot Book(Depot depot, Booked action) =>
        depot with { Reservations = depot.Reservations.Update(action.Name, row => row with { Number = action.Number }) };

    [Reducer]
    public static Depot Charge(Depot depot, Charged action) =>
        depot with { Reservations = depot.Reservations.Update(action.Name, static row => row with { Charges = row.Charges + 1 }) };

    [Reducer]
    public static Depot Remind(Depot depot, Reminded action) =>
        depot with { Reminders = depot.Reminders.Remove(action.Name), Sent = depot.Sent.Add(action.Name) };

    [Reducer]
    public static Depot Remark(Depot depot, Remarked action) => depot with { Initials = depot.Initials + action.Text[..1] };
}
