using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Rooms.Tests.Duties;

namespace Scuttlegen.Rooms.Tests.Supervision;

/// <summary>The jobs of an open room rest until they have work. These tests never ask the host, because that could do the work.</summary>
public sealed class RestingRoomTests : AccountRig
{
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);

    [Fact]
    public async Task Stuck_work_is_stored_and_is_deleted_when_it_ends()
    {
        var isBroken = true;
        using var use = await StartAsync(
            rooms => rooms.OnConfirmed<Remarked>("mail", _ => isBroken ? throw new FormatException() : Task.CompletedTask));
        await Host.DispatchAsync(Room, new Remarked("rust"), Soon);
        await AdvanceUntilAsync(async () => await ReadStuckAsync() is [_]);

        isBroken = false;
        await AdvanceUntilAsync(async () => await ReadStuckAsync() is []);
    }

    [Fact]
    public async Task A_store_that_stays_locked_is_stored_as_stuck()
    {
        using var use = await StartAsync(static _ => { });
        using var mayEnd = new ManualResetEventSlim();
        var slow = Task.Factory.StartNew(() => HostStore.Dispatch(Prepare), Soon, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await AdvanceUntilAsync(async () => await ReadStuckAsync() is ["busy"]);
        mayEnd.Set();
        await slow;

        IGossipAction[] Prepare(Account account)
        {
            mayEnd.Wait(Soon);
            return [new Remarked("rust")];
        }
    }

    [Fact]
    public async Task New_decisions_are_noted_as_checked_and_a_later_cut_is_recorded()
    {
        using var use = await StartAsync(static rooms => rooms.Decide<Account, Placed, Warehouse>(Warehouse.DecideAsync));
        await Host.DispatchAsync(Room, new Placed("a"), Soon);
        await Host.ReadAsync(Room, Soon);
        await AdvanceUntilAsync(async () => await ReadCheckedAsync() == HostStore.Sync.DecidedCount);

        Assert.NotNull(await use.Room.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, Soon));
        await AdvanceUntilAsync(async () => await QueryAsync<string>("SELECT Room FROM RoomClaim WHERE Room LIKE '/%'") is [_]);
    }

    private Task<List<string>> ReadStuckAsync() =>
        Host.Parts.Database.QueryAsync("SELECT consumer FROM backlog WHERE room = @0", static row => row.GetString(0), Room);

    /// <summary>Reads the position in <c>decisions/checked</c>, which CBOR writes as one byte while it is small.</summary>
    private async Task<int> ReadCheckedAsync()
    {
        var file = Directory.GetFiles(PathOf("accounts"), $"room-{Room}.db", SearchOption.AllDirectories).Single();

        // The open room has locked its file.
        foreach (var suffix in (string[])["", "-wal"]) File.Copy(file + suffix, PathOf($"copy.db{suffix}"), overwrite: true);
        await using var copy = new SqliteConnection($"Data Source={PathOf("copy.db")};Pooling=false");
        await copy.OpenAsync(Soon);
        await using var select = new SqliteCommand("SELECT value FROM key_value WHERE key = 'decisions/checked'", copy);
        return ((byte[])(await select.ExecuteScalarAsync(Soon))!)[1];
    }

    private async Task<OpenRooms<Account>.Use> StartAsync(Action<RoomsBuilder<Account>> configure)
    {
        Time = _time;
        await DeployAsync(configure);
        return await Host.Rooms.UseAsync(Room, isVisit: true, Soon);
    }

    private Task AdvanceUntilAsync(Func<Task<bool>> condition) => Waiting.UntilAsync(() =>
    {
        _time.Advance(HostProgress<Account>.Interval);
        return condition();
    });
}
