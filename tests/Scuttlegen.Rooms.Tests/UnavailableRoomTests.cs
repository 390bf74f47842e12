using System.Collections.Concurrent;
using Scuttlegen.Encryption;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class UnavailableRoomTests
{
    private readonly RunningClock _clock = new();
    private readonly Delays _delays = new();

    [Theory]
    [InlineData("cannot check what the user may do", SyncCause.ServerFailure)]
    [InlineData("too many rooms", SyncCause.ServerFull)]
    [InlineData("room's storage", SyncCause.ServerFailure)]
    [InlineData("host's storage", SyncCause.ServerFailure)]
    public async Task A_first_opening_says_why_it_waits_and_fails_after_five_minutes(string reason, SyncCause cause)
    {
        await using var company = new Company { Configure = static (rooms, _) => rooms.Configure(o => o with { MaxOpenRooms = 1 }) };
        await company.StartAsync("mill", "dock");
        await (reason switch
        {
            "too many rooms" => company.Host.Rooms.UseAsync("dock", isVisit: true, Soon),
            "room's storage" => Task.FromResult(Directory.CreateDirectory(company.PathOf("mill"))),
            "host's storage" => company.Host.Parts.Database.ExecuteAsync("PRAGMA query_only = ON"),
            _ => (Task)Task.FromResult(company.Access[("ann", "mill")] = static () => throw new FormatException("secret")),
        });
        await using var ann = company.Device("ann-laptop", configure: o => o with { TimeProvider = _clock });
        var opening = ann.OpenAsync("mill", progress: null, _delays, Soon);
        await _delays.SayAsync(cause, reason);

        _clock.Jump(TimeSpan.FromMinutes(5));
        var failure = await Assert.ThrowsAsync<TransportUnavailableException>(() => opening);
        Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Voll.", 1, true)]
    [InlineData("It has too many rooms in use.", 0, false)]
    [InlineData("It has too many rooms in use.", 7, false)]
    public void The_code_says_whether_a_host_is_full(string sentence, int code, bool isFull)
    {
        var writer = new Wire.CborWriter(new byte[100]);
        writer.WriteArrayHeader(3);
        writer.WriteUInt32((uint)RoomMessageType.Unavailable);
        writer.WriteString("mill");
        writer.WriteBytes(System.Text.Encoding.UTF8.GetBytes(sentence));
        writer.WriteInt32(code);
        Assert.Equal(isFull, RoomMessage.TryRead(writer.Written)!.Value.Code == UnavailableCode.HostIsFull);
    }

    [Fact]
    public async Task A_first_opening_outlasts_an_outage()
    {
        await using var company = new Company();
        await company.StartAsync("mill");
        await company.StopAsync();
        var calls = 0;
        company.Access[("ann", "mill")] = () =>
            Interlocked.Increment(ref calls) <= 3 ? throw new IOException() : new RoomAccess(AccessRole.Writer, "ann");

        // The device asks every five seconds of its clock.
        await using var ann = company.Device("ann-laptop", configure: o => o with { TimeProvider = new RunningClock { Speed = 4 } });
        var opening = ann.OpenAsync("mill", progress: null, _delays, Soon);
        await _delays.SayAsync(SyncCause.None, "");
        await company.StartAsync();
        await _delays.SayAsync(SyncCause.ServerFailure, "cannot check");
        Assert.Null(await (await opening).Store.DecideAsync(new Found("rust")));
    }

    [Fact]
    public async Task An_opening_waits_for_the_first_sync_of_a_room_whose_genesis_has_arrived()
    {
        await using var company = new Company();
        await company.StartAsync("mill", "dock");
        var (isDown, openings) = (true, 0);
        await using var ann = company.Device<SiteStore>(OpenAsync, "ann-laptop");
        await ann.OpenAsync("dock", Soon);
        await Assert.ThrowsAsync<FormatException>(() => ann.OpenAsync("mill", Soon));

        var opening = HasSyncedWhenOpenAsync();
        await _delays.SayAsync(SyncCause.ServerFailure, "cannot check");
        isDown = false;
        await company.Host.RecheckRoomAsync("mill", Soon);
        Assert.True(await opening);

        async Task<bool> HasSyncedWhenOpenAsync() =>
            (await ann.OpenAsync("mill", progress: null, _delays, Soon)).Store.Sync.Status.HasSynced;

        ValueTask<SiteStore> OpenAsync(Func<StoreOptions, StoreOptions> configure, CancellationToken cancellationToken)
        {
            if (Interlocked.Increment(ref openings) != 2) return SiteStore.OpenAsync(configure, cancellationToken);
            company.Access[("ann", "mill")] = () => isDown ? throw new IOException() : new RoomAccess(AccessRole.Writer, "ann");
            throw new FormatException();
        }
    }

    [Fact]
    public async Task A_host_that_lacks_a_writers_room_key_says_so_until_it_has_it()
    {
        var key = RoomKey.Create();
        await using var company = new Company { ConfigureDevices = options => options.UseRoomKey(key) };
        await company.StartAsync("mill");
        await using var ann = company.Device("ann-laptop");
        var store = (await ann.OpenAsync("mill", Soon)).Store;
        await store.Sync.WhenFirstSyncedAsync(Soon);
        var verdict = store.DecideAsync(new Found("rust"));
        await company.HealthSaysAsync("lacks their room key");

        await company.StopAsync();
        company.ConfigureRooms = company.ConfigureDevices;
        await company.StartAsync();
        Assert.Null(await verdict);
        await company.HealthSaysAsync("Healthy");
    }

    private sealed class Delays : IProgress<(SyncCause Cause, string Detail)>
    {
        private readonly ConcurrentQueue<(SyncCause Cause, string Detail)> _reported = [];

        public void Report((SyncCause Cause, string Detail) value) => _reported.Enqueue(value);

        public Task SayAsync(SyncCause cause, string part) => Waiting.UntilAsync(
            () => _reported.Any(delay => delay.Cause == cause && delay.Detail.Contains(part, StringComparison.Ordinal)),
            () => string.Join(' ', _reported));
    }
}
