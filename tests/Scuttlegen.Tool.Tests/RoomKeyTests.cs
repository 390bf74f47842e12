using ReleaseProgram;

namespace Scuttlegen.Tool.Tests;

/// <summary>Closed logs of a room with keys. A release wrote two updates with key 1, and then one with key 2.</summary>
public sealed class RoomKeyTests : IDisposable
{
    private readonly Workplace _place = new();
    private readonly string _log;

    public RoomKeyTests() => _log = _place.CopyOfRelease("encrypted.sqlite");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _place.Dispose();

    [Theory]
    [InlineData("show")]
    [InlineData("tail")]
    [InlineData("export")]
    public async Task Updates_are_decrypted_with_the_keys_that_are_given(string command)
    {
        string[] read = ["log", command, _log, "--contract", Workplace.Contract, "--room-key", _place.RoomKey(1)];
        var some = await Workplace.RunAsync(read);
        Assert.Contains("Under the first key", some.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("Under the second key", some.Output, StringComparison.Ordinal);
        Assert.Contains($"room key {Identities.RoomKey(2).Id}", some.Error, StringComparison.Ordinal);
        var all = await Workplace.RunAsync([.. read, "--room-key", _place.RoomKey(2)]);
        Assert.Contains("Under the second key", all.Lines[2], StringComparison.Ordinal);
        Assert.Empty(all.Error);
    }

    [Fact]
    public async Task An_import_needs_a_key_of_the_room_and_encrypts_with_the_first()
    {
        var input = _place.Write("in.jsonl", """{"kind":"card.added","action":{"Title":"A secret","Priority":1}}""");
        var key = _place.CopyOfRelease("author.key");
        string[] import = ["log", "import", _log, "-i", input, "--store", "board", "--key", key, "--contract", Workplace.Contract];
        Assert.Contains("--room-key", await Workplace.ErrorOfAsync(ExitCode.Usage, import), StringComparison.Ordinal);
        var wrong = await Workplace.ErrorOfAsync(ExitCode.Usage, [.. import, "--room-key", _place.RoomKey(3)]);
        Assert.Contains($"{Identities.RoomKey(2).Id}", wrong, StringComparison.Ordinal);

        await Workplace.LinesOfAsync([.. import, "--room-key", _place.RoomKey(2), "--room-key", _place.RoomKey(1)]);
        Assert.Equal(-1, (await File.ReadAllBytesAsync(_log, Cancel)).AsSpan().IndexOf("A secret"u8));
        await using var board = await BoardStore.OpenAsync(
            o => o.UseEd25519(key).WithoutOwner().UseRoomKey(Identities.RoomKey(2)).UseSqlite(_log), Cancel);
        Assert.Equal(["Under the second key", "A secret"], board.State.Cards.Select(static card => card.Title));
    }

    [Fact]
    public async Task A_file_without_a_room_key_is_refused() => Assert.Contains(
        "holds no room key",
        await Workplace.ErrorOfAsync(ExitCode.Usage, "log", "show", _log, "--room-key", Workplace.Contract),
        StringComparison.Ordinal);
}
