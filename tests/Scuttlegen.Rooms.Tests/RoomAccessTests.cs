namespace Scuttlegen.Rooms.Tests;

public sealed class RoomAccessTests
{
    private static readonly RoomAccess Ann = new(AccessRole.Writer, "Ann", "Inspector", "Driver");

    [Fact]
    public void Values_with_the_same_roles_in_any_order_are_equal()
    {
        var same = new RoomAccess(AccessRole.Writer, "Ann", "Driver", "Inspector", "Driver");
        Assert.True(Ann == same);
        Assert.Equal(Ann.GetHashCode(), same.GetHashCode());
    }

    [Fact]
    public void Each_member_makes_a_difference()
    {
        Assert.NotEqual(Ann, new RoomAccess(AccessRole.Reader, "Ann", "Inspector", "Driver"));
        Assert.NotEqual(Ann, new RoomAccess(AccessRole.Writer, "Bob", "Inspector", "Driver"));
        Assert.NotEqual(Ann, new RoomAccess(AccessRole.Writer, "Ann", "Inspector", "driver"));
        Assert.False(Ann.Equals(null));
    }

    [Fact]
    public void The_text_names_the_roles() =>
        Assert.Equal("RoomAccess { Role = Writer, Name = Ann, Roles = [Driver, Inspector] }", Ann.ToString());
}
