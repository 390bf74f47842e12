using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

/// <summary>Devices return their rooms to a host that was restored from a backup.</summary>
public sealed class ReturnTests : IAsyncDisposable
{
    private readonly Company _company = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Theory, Slow]
    [InlineData(AccessRole.Writer, false)]
    [InlineData(AccessRole.Reader, false)]
    [InlineData(AccessRole.Reader, true)]
    public async Task The_operator_sees_when_a_closed_room_is_back(AccessRole role, bool isCut)
    {
        _company.Access[("ann", "mill")] = () => new RoomAccess(role, "ann");
        await _company.StartAsync("mill");
        await VisitAsync("bob-phone", "mill");
        Assert.Empty(await _company.Host.ListReturnsAsync(Soon));
        await BackUpAsync();
        await Task.WhenAll(Enumerable.Range(0, 100).Select(_ => _company.Host.DispatchAsync("mill", new Found(new('x', 20_000)), Soon)));
        if (isCut) await _company.Host.CutAsync("mill", new CutOptions { OlderThan = TimeSpan.Zero }, Soon);
        await _company.Host.CreateAsync("later", Soon);
        await VisitAsync("ann-laptop", "mill", "later");
        await RestoreAsync();

        await using var ann = _company.Device("ann-laptop");
        await ann.FollowAsync(["mill"], Soon);
        var returns = await WhenReturnedAsync();
        Assert.Equal(["ann True later", "bob False "], returns.Order(StringComparer.Ordinal));
        await ann.DisposeAsync();
        await _company.Host.ResumeAsync(Soon);
        Assert.Equal(100, (await _company.Host.ReadAsync("mill", Soon)).Findings.Count);
    }

    [Fact]
    public async Task A_reader_that_connects_after_the_host_was_resumed_still_returns_its_rooms()
    {
        _company.Access[("ann", "mill")] = () => new RoomAccess(AccessRole.Reader, "ann");
        await _company.StartAsync("mill");
        await VisitAsync("ann-laptop", "mill");
        await BackUpAsync();
        await _company.Host.DispatchAsync("mill", new Found("rust"), Soon);
        await VisitAsync("ann-laptop", "mill");
        await RestoreAsync();
        await _company.Host.ResumeAsync(Soon);
        await Waiting.UntilAsync(() => !_company.Host.Parts.Restores.AwaitsDevices);

        await using var ann = _company.Device("ann-laptop");
        await ann.ListAsync(Soon);
        await WhenReturnedAsync();
        await Waiting.UntilAsync(async () => (await _company.Host.ReadAsync("mill", Soon)).Findings.Count == 1);
    }

    [Fact]
    public async Task The_rate_spares_what_a_device_returns()
    {
        await _company.StartAsync("mill");
        await BackUpAsync();
        await using var ann = _company.Device("ann-laptop");
        await using (var mill = await ann.OpenAsync("mill", Soon))
        {
            for (var i = 0; i < 4; i++) await mill.Store.DecideAsync(new Found(new('x', 20_000)));
        }

        _company.Configure = static (rooms, _) => rooms.Configure(static o => o with { BytesPerSecondPerPerson = 1 });
        await RestoreAsync();
        Assert.Equal(["ann True "], await WhenReturnedAsync());
    }

    [Fact]
    public async Task A_device_returns_its_rooms_before_it_signs_out()
    {
        await _company.StartAsync("mill");
        await VisitAsync("ann-laptop", "mill");
        await BackUpAsync();
        await _company.Host.DispatchAsync("mill", new Found("rust"), Soon);
        await VisitAsync("ann-laptop", "mill");
        await RestoreAsync();

        await using var ann = _company.Device("ann-laptop");
        Assert.True(await ann.SignOutAsync(UnsentWork.Send, Soon));
        await _company.Host.ResumeAsync(Soon);
        await Waiting.UntilAsync(async () => (await _company.Host.ReadAsync("mill", Soon)).Findings.Count == 1);
    }

    [Fact]
    public async Task A_device_that_was_asked_keeps_its_rooms_through_a_restart_and_a_sign_out_until_it_has_returned_them()
    {
        await _company.StartAsync("mill");
        await VisitAsync("ann-laptop", "mill");
        await BackUpAsync();
        await _company.Host.DispatchAsync("mill", new Found("rust"), Soon);
        await VisitAsync("ann-laptop", "mill");
        await RestoreAsync();
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using (var failing = _company.Device<SiteStore>(FailToOpen, "ann-laptop"))
        {
            await failing.ListAsync(Soon);
            await asked.Task.WaitAsync(Soon);
        }

        Assert.False(await _company.Device("ann-laptop").SignOutAsync(UnsentWork.Keep, Soon));

        await using (var ann = _company.Device("ann-laptop"))
        {
            await ann.ListAsync(Soon);
            await WhenReturnedAsync();
        }

        Assert.True(await _company.Device("ann-laptop").SignOutAsync(UnsentWork.Keep, Soon));
        await _company.Host.ResumeAsync(Soon);
        await Waiting.UntilAsync(async () => (await _company.Host.ReadAsync("mill", Soon)).Findings.Count == 1);

        ValueTask<SiteStore> FailToOpen(Func<StoreOptions, StoreOptions> configure, CancellationToken cancellationToken)
        {
            asked.TrySetResult();
            throw new IOException("The disk is busy.");
        }
    }

    [Fact]
    public async Task A_returned_room_deletes_a_user_whom_the_restore_has_brought_back()
    {
        await _company.StartAsync("mill", "harbour");
        await VisitAsync("ann-laptop", "mill", "harbour");
        await BackUpAsync();
        var person = Assert.Single(await _company.Host.DeleteUserAsync("ann", Soon)).Person;
        await VisitAsync("bob-phone", "mill");
        await RestoreAsync();
        Assert.Single(await _company.Host.FindUserAsync("ann", Soon));

        await using var bob = _company.Device("bob-phone");
        await bob.ListAsync(Soon);
        await WhenReturnedAsync();
        await _company.Host.ResumeAsync(Soon);
        await Waiting.UntilAsync(async () => (await _company.Host.ReadAsync("harbour", Soon)).Access.PersonOf(person).Name is "");
        Assert.Empty(await _company.Host.FindUserAsync("ann", Soon));
        Assert.Single(await _company.Host.FindUserAsync("bob", Soon));
    }

    private async Task<IEnumerable<string>> WhenReturnedAsync()
    {
        await Waiting.UntilAsync(async () => (await _company.Host.ListReturnsAsync(Soon)).Any(static device => device.HasReturned));
        return (await _company.Host.ListReturnsAsync(Soon))
            .Select(static device => $"{device.User} {device.HasReturned} {string.Join(' ', device.RefusedRooms)}");
    }

    private async Task VisitAsync(string name, params string[] rooms)
    {
        await using var device = _company.Device(name);
        foreach (var room in rooms) await (await device.OpenAsync(room, Soon)).Store.Sync.WhenUpToDateAsync(Soon);
    }

    private async Task BackUpAsync()
    {
        await _company.StopAsync();
        _company.Copy("sites", "backup");
        await _company.StartAsync();
    }

    private async Task RestoreAsync()
    {
        await _company.StopAsync();
        Directory.Delete(Path.Combine(_company.Folder, "sites"), recursive: true);
        _company.Copy("backup", "sites");
        await File.WriteAllTextAsync(Path.Combine(_company.Folder, "sites", "restored"), "", Soon);
        await _company.StartAsync();
    }
}
