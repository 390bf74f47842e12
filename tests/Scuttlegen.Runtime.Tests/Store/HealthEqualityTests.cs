using System.Reflection;
using Scuttlegen.Monitoring;

namespace Scuttlegen.Tests;

/// <summary>A program may poll the health, and alert if it has changed. So the passing of time must not change it.</summary>
public sealed class HealthEqualityTests
{
    private readonly RunningClock _clock = new();

    public static TheoryData<string> Times =>
    [
        .. typeof(StoreHealth).GetProperties(BindingFlags.Instance | BindingFlags.Public)
            .Where(static property => SampleOf(property) is not null)
            .Select(static property => property.Name),
    ];

    [Theory]
    [AllCases]
    [MemberData(nameof(Times))]
    public void A_time_is_no_part_of_the_equality(string name)
    {
        var (property, health) = (typeof(StoreHealth).GetProperty(name)!, new StoreHealth());
        property.SetValue(health, SampleOf(property));
        Assert.Equal(SampleOf(property), property.GetValue(health with { }));
        AssertAlike(new StoreHealth(), health);
        Assert.NotEqual(health, health with { CutFailure = "The disk is full." });
    }

    [Fact]
    public void A_successful_backup_changes_nothing() => AssertAlike(
        new StoreHealth { Backups = new BackupHealth(new(DateTimeOffset.UnixEpoch), Failure: null) },
        new StoreHealth { Backups = new BackupHealth(new(DateTimeOffset.MaxValue), Failure: null) });

    [Theory]
    [AllCases]
    [InlineData("the archive is down")]
    [InlineData("the transport is disconnected")]
    [InlineData("the disk hangs")]
    [InlineData("the disk has failed")]
    public async Task The_health_stays_equal_while_a_problem_lasts(string problem)
    {
        await using var archive = new MemoryArchive { IsDown = problem == "the archive is down" };
        var (transport, disk, write) = (new MemoryArchiveTransport(archive), new SideStorage(), new TaskCompletionSource());
        await using var store = await LedgerStore.OpenAsync(o =>
            o.AllowUnsigned().UseTransport(transport) with { StorageFactory = _ => disk, TimeProvider = _clock });
        if (problem == "the transport is disconnected") transport.Inner.Disconnect();
        if (problem == "the disk hangs") disk.Appending = () => write.Task;
        if (problem == "the disk has failed") disk.Appending = static () => throw new IOException("The disk is gone.");
        store.Dispatch(new Added(1));
        await Eventually.Holds(() => problem == "the disk hangs" ? store.Health.StoringFor > TimeSpan.Zero : store.Health.Problems is [_]);

        try
        {
            var first = store.Health;
            for (var poll = 0; poll < 20; poll++)
            {
                _clock.Jump(TimeSpan.FromMinutes(1));
                AssertAlike(first, store.Health);
            }
        }
        finally
        {
            write.SetResult();
        }

        if (problem == "the disk has failed") await Assert.ThrowsAsync<StoreFaultedException>(() => store.DisposeAsync().AsTask());
    }

    private static object? SampleOf(PropertyInfo property) => Array.Find<object>(
        [TimeSpan.FromSeconds(5), DateTimeOffset.MaxValue, DateTime.MaxValue], property.PropertyType.IsInstanceOfType);

    private static void AssertAlike(StoreHealth one, StoreHealth other)
    {
        Assert.Equal(one, other);
        Assert.Equal(one.GetHashCode(), other.GetHashCode());
    }
}
