using Scuttlegen;
using Scuttlegen.Testing;

namespace ServerPeer.Tests;

public sealed class ScheduleRulesTests
{
    private static readonly RoomBooked Tea = new(Guid.NewGuid(), "Blue", new DateOnly(2030, 5, 1), 10, "Tea");

    private readonly Func<ReplayContext> _next = ReplayContextFactory.CreateSequence();

    private Schedule Book(Schedule state, RoomBooked action) => ScheduleRules.Book(state, action, _next());

    [Fact]
    public void The_first_booking_of_an_hour_gets_the_room()
    {
        var second = Tea with { Id = Guid.NewGuid() };
        var state = Book(Book(Schedule.Initial, Tea), second);
        Assert.Equal(BookingStatus.Requested, state.Bookings[Tea.Id].Status);
        Assert.Equal(BookingStatus.Refused, state.Bookings[second.Id].Status);
    }

    [Fact]
    public void A_cancelled_hour_is_free_again()
    {
        var second = Tea with { Id = Guid.NewGuid() };
        var state = ScheduleRules.Cancel(Book(Schedule.Initial, Tea), new BookingCancelled(Tea.Id));
        Assert.Equal(BookingStatus.Requested, Book(state, second).Bookings[second.Id].Status);
    }

    [Fact]
    public void A_confirmation_names_its_author()
    {
        var author = new Source(PeerId.NewRandom(), 1);
        var context = ReplayContextFactory.Create(new TestUpdate { Source = author });
        var state = ScheduleRules.Confirm(Book(Schedule.Initial, Tea), new BookingConfirmed(Tea.Id), context);
        Assert.Equal((BookingStatus.Confirmed, author.Peer), (state.Bookings[Tea.Id].Status, state.Bookings[Tea.Id].ConfirmedBy));
    }

    [Fact]
    public void An_action_counts_once()
    {
        var booked = Book(Schedule.Initial, Tea);
        Assert.True(ScheduleRules.IsNew(Schedule.Initial, Tea));
        Assert.False(ScheduleRules.IsNew(booked, Tea));

        var confirmed = ScheduleRules.Confirm(booked, new BookingConfirmed(Tea.Id), _next());
        Assert.True(ScheduleRules.IsOpen(booked, new BookingConfirmed(Tea.Id)));
        Assert.False(ScheduleRules.IsOpen(confirmed, new BookingConfirmed(Tea.Id)));

        var cancelled = ScheduleRules.Cancel(confirmed, new BookingCancelled(Tea.Id));
        Assert.True(ScheduleRules.Stands(confirmed, new BookingCancelled(Tea.Id)));
        Assert.False(ScheduleRules.Stands(cancelled, new BookingCancelled(Tea.Id)));
        Assert.False(ScheduleRules.IsOpen(cancelled, new BookingConfirmed(Tea.Id)));
    }

    [Theory]
    [InlineData("Blue", 10, "Tea 🍵", true)]
    [InlineData("", 10, "Tea", false)]
    [InlineData("Blue", 24, "Tea", false)]
    [InlineData("Blue", 10, "a\0b", false)]
    [InlineData("Blue", 10, "half a pair: \ud83c", false)]
    public void Only_values_that_a_database_can_hold_count(string room, int hour, string title, bool isValid) =>
        Assert.Equal(isValid, ScheduleRules.IsValid(Schedule.Initial, Tea with { Room = room, Hour = hour, Title = title }));
}
