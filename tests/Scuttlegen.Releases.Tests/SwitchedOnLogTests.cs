using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>An authority opens a copy of a log that a release wrote without one.</summary>
public sealed class SwitchedOnLogTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-switched-on-");

    public static TheoryData<string, string> Plain => With("plain");

    public static TheoryData<string, string> Signed => With("signed");

    public static TheoryData<string, string> Workshops =>
        With("groups", "versions", "places", "saved", "saved-encrypted", "cut", "cut-forgotten", "cut-encrypted", "cut-migrated");

    public static TheoryData<string, string> Chores => With("cut-appended");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>The log has late updates, a refused one, one whose reducer throws, and one of an unknown kind.</summary>
    [Theory]
    [MemberData(nameof(Plain))]
    public async Task A_board_keeps_its_state_and_rejects_the_update_that_it_cannot_read(string version, string name)
    {
        await using var store = await SwitchOnAsync<Board>(version, name, async path =>
            await ConfirmedBoardStore.OpenAsync(o => Log.Unsigned(o with { IsAuthority = true }).UseSqlite(path), Cancel));
        Assert.Equal(16, store.History.Count);
        Assert.Equal(
            [UnappliedReason.UnknownKind, UnappliedReason.Guard, UnappliedReason.Exception],
            store.History.Unapplied().Select(static unapplied => unapplied.Cause.Reason));
        Assert.Null(store.Health.UpgradeNeeded);
    }

    [Theory]
    [MemberData(nameof(Workshops))]
    public async Task A_workshop_keeps_its_state(string version, string name)
    {
        var room = new WorkshopRoom { IsEncrypted = name.EndsWith("encrypted", StringComparison.Ordinal) };
        await using var store = await SwitchOnAsync<Workshop>(version, name, async path =>
            await ConfirmedWorkshopStore.OpenAsync(o => room.Alone(o with { IsAuthority = true }, 1, path), Cancel));
        Assert.Null(store.Health.UpgradeNeeded);
    }

    [Theory]
    [MemberData(nameof(Chores))]
    public async Task Chores_keep_their_state(string version, string name)
    {
        await using var store = await SwitchOnAsync<Chores>(version, name, async path =>
            await ConfirmedChoreStore.OpenAsync(o => new WorkshopRoom().Alone(o with { IsAuthority = true }, 1, path), Cancel));
        Assert.Equal(["Covered", "After the cut", "With minutes"], store.ConfirmedState.Items.Select(static chore => chore.Title));
    }

    [Theory]
    [MemberData(nameof(Signed))]
    public async Task A_signed_log_without_a_genesis_cannot_get_an_authority(string version, string name)
    {
        var path = Copy(new Release(version), name);
        var refusal = await Assert.ThrowsAsync<ArgumentException>(async () =>
            await ConfirmedBoardStore.OpenAsync(o => Log.Signed(o with { IsAuthority = true }).UseSqlite(path), Cancel));
        Assert.Contains("genesis", refusal.Message, StringComparison.Ordinal);
    }

    private static TheoryData<string, string> With(params string[] names) =>
        Release.With(names.Select(static name => (name, name + ".sqlite")));

    /// <summary>Checks the state before the log is confirmed, afterwards, and after a restart.</summary>
    /// <returns>The restarted store.</returns>
    private async Task<Store<TState>> SwitchOnAsync<TState>(string version, string name, Func<string, Task<Store<TState>>> open)
    {
        var release = new Release(version);
        var path = Copy(release, name);
        var hash = release.Read(name + ".log.txt").Single(static line => line.Split(' ') is ["hash", _])["hash ".Length..];
        await using (var store = await open(path))
        {
            Assert.Equal((hash, 0), (store.ComputeStateHash(), store.History.ConfirmedCount));

            // The log is a copy, so the authority waits to be resumed.
            await store.Sync.ResumeAsync(Cancel);
            await Waiting.UntilAsync(() => store.History.ConfirmedCount == store.History.Count, () => $"{store.Sync.Status}");
            Assert.Equal(hash, store.ComputeStateHash());
        }

        var restarted = await open(path);
        Assert.Equal((hash, restarted.History.Count), (restarted.ComputeStateHash(), restarted.History.ConfirmedCount));
        return restarted;
    }

    /// <summary>Copies a log, with the saved state beside it.</summary>
    private string Copy(Release release, string name)
    {
        foreach (var file in Directory.GetFiles(release.PathOf(""), name + ".sqlite*"))
            File.Copy(file, Path.Combine(_folder.FullName, Path.GetFileName(file)));
        return Path.Combine(_folder.FullName, name + ".sqlite");
    }
}
