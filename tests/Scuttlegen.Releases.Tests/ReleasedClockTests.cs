using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>Released peers and keepers beside a store that has been switched to the order of the clock.</summary>
public sealed class ReleasedClockTests : IDisposable
{
    private const ulong RaisedLead = 100_000UL << 30;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-clock-");
    private volatile ReleasedBoardPeer? _new, _old;

    /// <summary>Each release, and this version without the switch.</summary>
    public static TheoryData<string?> Builds => new(Release.Versions.Append(null));

    public static TheoryData<string> ReleasesWithTheSwitch => [.. Release.Versions.Except(Release.Before("0.3.0"))];

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Builds))]
    public async Task A_peer_without_the_switch_reports_the_new_times_and_takes_them_with_a_raised_lead(string? version)
    {
        var release = version is null ? null : new Release(version);
        await using var timed = await OpenTimedAsync();
        await using (var old = await OpenOldAsync(release, typeof(BoardStore)))
        {
            timed.Add("new");
            old.Add("old");
            await UntilAsync(() => IsTooFarAhead(old) && timed.Updates == 2);
            Assert.Equal(["old"], old.Titles);
        }

        await using var raised = await OpenOldAsync(release, typeof(BoardStore), RaisedLead);
        await UntilAsync(() => raised.Titles.Count() == 2);
        raised.Add("answer");
        await UntilAsync(() => timed.Titles.Count() == 3);
        Assert.Equal(["old", "new", "answer"], timed.Titles);
        Assert.Equal(timed.Titles, raised.Titles);
        Assert.Empty(raised.Refusals.Concat(timed.Refusals));
    }

    [Theory]
    [InlineData("0.2.0")]
    public async Task A_released_keeper_reports_the_new_times_and_takes_them_with_a_raised_lead(string version)
    {
        await using var timed = await OpenTimedAsync();
        await using (var keeper = await OpenOldAsync(new Release(version), typeof(StoreKeeper)))
        {
            timed.Add("new");
            await UntilAsync(() => IsTooFarAhead(keeper));
            Assert.Equal(0, keeper.Updates);
        }

        await using var raised = await OpenOldAsync(new Release(version), typeof(StoreKeeper), RaisedLead);
        await UntilAsync(() => raised.Updates == 1);
    }

    [Theory]
    [MemberData(nameof(ReleasesWithTheSwitch))]
    public async Task A_keeper_of_a_release_with_the_switch_takes_the_new_times_at_once(string version)
    {
        await using var timed = await OpenTimedAsync();
        await using var keeper = await OpenOldAsync(new Release(version), typeof(StoreKeeper));
        timed.Add("new");
        await UntilAsync(() => keeper.Updates == 1);
    }

    private static bool IsTooFarAhead(ReleasedBoardPeer peer) =>
        peer.Refusals.Any(static message => message.Contains("is more than 4294967296", StringComparison.Ordinal));

    private async Task<ReleasedBoardPeer> OpenTimedAsync()
    {
        var peer = new ReleasedBoardPeer(null, frame => _old?.Receive(frame));
        await peer.OpenAsync(typeof(TimedBoardStore), Path.Combine(_folder.FullName, "new.sqlite"));
        return _new = peer;
    }

    private async Task<ReleasedBoardPeer> OpenOldAsync(Release? release, Type store, ulong? maxClockLead = null)
    {
        var peer = new ReleasedBoardPeer(release, frame => _new?.Receive(frame));
        await peer.OpenAsync(store, Path.Combine(_folder.FullName, "old.sqlite"), maxClockLead);
        return _old = peer;
    }

    private Task UntilAsync(Func<bool> condition) =>
        Waiting.UntilAsync(condition, () => $"{_new!.Updates} and {_old!.Updates} updates; {string.Join("; ", _old.Refusals)}");
}
