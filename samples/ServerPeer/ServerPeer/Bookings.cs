using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Serialization;
using Scuttlegen;
using Slot = (string Room, System.DateOnly Day, int Hour);

namespace ServerPeer;

// The whole domain: people book rooms by the hour. Replace this file with your own.

/// <summary>Everything that can happen. The attributes name the actions in JSON Lines.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(RoomBooked), "room.booked")]
[JsonDerivedType(typeof(BookingConfirmed), "booking.confirmed")]
[JsonDerivedType(typeof(BookingCancelled), "booking.cancelled")]
public interface IBookingAction : IGossipAction;

/// <summary>Somebody wants a room for an hour.</summary>
/// <param name="Id">Chosen by the author. An action with a known id changes nothing, so it may be imported twice.</param>
[GossipAction("room.booked")]
public sealed partial record RoomBooked(Guid Id, string Room, DateOnly Day, int Hour, string Title) : IBookingAction;

[GossipAction("booking.confirmed")]
public sealed partial record BookingConfirmed(Guid Id) : IBookingAction;

[GossipAction("booking.cancelled")]
public sealed partial record BookingCancelled(Guid Id) : IBookingAction;

[JsonConverter(typeof(JsonStringEnumConverter<BookingStatus>))]
public enum BookingStatus
{
    Requested,
    Confirmed,
    Cancelled,

    /// <summary>The room was taken already.</summary>
    Refused,
}

/// <summary>One booking, and one row of the table.</summary>
public sealed record Booking(
    Guid Id, string Room, DateOnly Day, int Hour, string Title, BookingStatus Status, PeerId BookedBy, PeerId? ConfirmedBy)
{
    /// <summary>Whether new actions can turn this booking into <paramref name="next"/>. Other changes come from late updates.</summary>
    public bool CanBecome(Booking next) => (Status, next.Status) switch
    {
        (BookingStatus.Requested, BookingStatus.Confirmed or BookingStatus.Cancelled) =>
            next == this with { Status = next.Status, ConfirmedBy = next.ConfirmedBy },
        (BookingStatus.Confirmed, BookingStatus.Cancelled) => next == this with { Status = next.Status },
        _ => false,
    };
}

/// <param name="Bookings">All bookings that there ever were. Their status only moves on, and none disappears.</param>
/// <param name="Taken">Which booking has which hour.</param>
public sealed record Schedule(ImmutableSortedDictionary<Guid, Booking> Bookings, ImmutableSortedDictionary<Slot, Guid> Taken)
{
    public static Schedule Initial { get; } = new(
        ImmutableSortedDictionary<Guid, Booking>.Empty, ImmutableSortedDictionary.Create<Slot, Guid>(SortOrder<Slot>.Instance));
}

public static class ScheduleRules
{
    public const int MaxTextLength = 100;

    [Guard]
    public static bool IsNew(Schedule state, RoomBooked action) => !state.Bookings.ContainsKey(action.Id);

    [Guard]
    public static bool IsValid(Schedule state, RoomBooked action) =>
        action.Hour is >= 0 and < 24 && IsText(action.Room) && IsText(action.Title);

    [Guard]
    public static bool IsOpen(Schedule state, BookingConfirmed action) =>
        state.Bookings.TryGetValue(action.Id, out var booking) && booking.Status == BookingStatus.Requested;

    [Guard]
    public static bool Stands(Schedule state, BookingCancelled action) =>
        state.Bookings.TryGetValue(action.Id, out var booking) && booking.Status is BookingStatus.Requested or BookingStatus.Confirmed;

    /// <summary>The first booking of an hour gets the room. If an earlier one arrives late, all peers decide anew.</summary>
    [Reducer]
    public static Schedule Book(Schedule state, RoomBooked action, ReplayContext context)
    {
        Slot slot = (action.Room, action.Day, action.Hour);
        var isFree = !state.Taken.ContainsKey(slot);
        var status = isFree ? BookingStatus.Requested : BookingStatus.Refused;
        var booking = new Booking(action.Id, action.Room, action.Day, action.Hour, action.Title, status, context.Source.Peer, null);
        return new Schedule(state.Bookings.Add(action.Id, booking), isFree ? state.Taken.Add(slot, action.Id) : state.Taken);
    }

    [Reducer]
    public static Schedule Confirm(Schedule state, BookingConfirmed action, ReplayContext context)
    {
        var booking = state.Bookings[action.Id] with { Status = BookingStatus.Confirmed, ConfirmedBy = context.Source.Peer };
        return state with { Bookings = state.Bookings.SetItem(action.Id, booking) };
    }

    [Reducer]
    public static Schedule Cancel(Schedule state, BookingCancelled action)
    {
        var booking = state.Bookings[action.Id] with { Status = BookingStatus.Cancelled };
        return new Schedule(state.Bookings.SetItem(action.Id, booking), state.Taken.Remove((booking.Room, booking.Day, booking.Hour)));
    }

    /// <summary>Databases refuse some characters that a string can hold, such as U+0000. No peer may write these.</summary>
    private static bool IsText(string text)
    {
        if (text.Length is 0 or > MaxTextLength) return false;
        foreach (var rune in text.EnumerateRunes())
        {
            if (Rune.IsControl(rune) || rune == Rune.ReplacementChar) return false;
        }

        return true;
    }
}

[GossipStore(typeof(Schedule), Name = "bookings", StateVersion = 1)]
public sealed partial class BookingStore;
