using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen.Rooms.Tests;

public sealed class HostOptionsTests
{
    [Fact]
    public void Configuration_changes_only_the_options_that_it_names() => Assert.Equal(
        new RoomHostOptions { MaxOpenRooms = 7, StuckAfter = TimeSpan.FromSeconds(90), KeepRemovedFiles = TimeSpan.FromDays(30) },
        Read("stuckAfter=00:01:30", "KeepRemovedFiles=30.00:00:00"));

    [Theory]
    [InlineData("MaxOpenRoom", "5")]
    [InlineData("MaxOpenRooms", "0")]
    [InlineData("MaxFileBytes", "10 MB")]
    [InlineData("IdleTimeout", "60")]
    [InlineData("StuckAfter", "05:00")]
    [InlineData("KeepRemovedFiles", "48:00:00")]
    public void A_wrong_or_ambiguous_setting_is_named(string key, string value) =>
        Assert.Contains(key, Assert.ThrowsAny<ArgumentException>(() => Read($"{key}={value}")).Message, StringComparison.Ordinal);

    [Fact]
    public void A_rate_that_is_set_has_no_reserve()
    {
        Assert.True(Read("MaxOpenRooms=5").ReserveBytesPerDay > 50 << 20);
        Assert.Equal(0, Read("BytesPerSecondPerPerson=262144").ReserveBytesPerDay);
    }

    private static RoomHostOptions Read(params string[] settings) =>
        new ServiceCollection().AddRooms<SiteStore, Site>(SiteStore.OpenAsync, static options => options)
            .Limit(maxOpen: 7)
            .Configure(new ConfigurationBuilder().AddCommandLine(settings).Build())
            .Settings.Options;
}
