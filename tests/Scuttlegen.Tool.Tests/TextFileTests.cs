using System.Text;
using ReleaseProgram;
using Scuttlegen.Tool.Values;

namespace Scuttlegen.Tool.Tests;

/// <summary>Text files are read as people and their programs save them, within limits.</summary>
public sealed class TextFileTests : IDisposable
{
    private static readonly Encoding[] Encodings =
        [new UTF8Encoding(false), new UTF8Encoding(true), Encoding.Unicode, Encoding.BigEndianUnicode, Encoding.UTF32];

    private readonly Workplace _place = new();

    private static string Invitation => Identities.Genesis.ToString();

    public void Dispose() => _place.Dispose();

    [Fact]
    public void Lines_and_their_numbers_are_the_same_in_each_encoding()
    {
        var longLine = string.Concat(Enumerable.Repeat("ü😀", 3000));
        var text = $"a\r\n\r\n \tb c\u00a0\r\ufeffd\n\n{longLine}\r\ne\r";
        Assert.All(Encodings, encoding => Assert.Equal(
            [(1, "a"), (3, "b c"), (4, "d"), (6, longLine), (7, "e")],
            TextFile.ReadLines(_place.Write("lines.txt", text, encoding), "The input")));
    }

    [Fact]
    public void Another_code_page_is_refused_also_after_a_byte_order_mark()
    {
        File.WriteAllBytes(_place["mixed.txt"], [.. Encoding.UTF8.Preamble, .. Encoding.Latin1.GetBytes("Küche")]);
        var refused = Assert.Throws<UsageException>(() => TextFile.ReadAll(_place["mixed.txt"], "The input"));
        Assert.Contains("Save the file as UTF-8", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_key_file_may_have_been_saved_by_an_editor()
    {
        var file = _place["ann.key"];
        var created = await Workplace.LinesOfAsync("keys", "create", file);
        var text = await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken);
        foreach (var encoding in Encodings)
        {
            _place.Write("ann.key", $"\n{text.ReplaceLineEndings(" \r\n").TrimEnd()}", encoding);
            Assert.Equal(created, await Workplace.LinesOfAsync("keys", "show", file));
        }

        _place.Write("ann.key", text + text);
        Assert.Contains("goes on after", await Workplace.ErrorOfAsync(ExitCode.Failure, "keys", "show", file), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invitation_is_found_in_a_mail_and_in_the_output_of_invite()
    {
        var wrapped = string.Join("\r\n> ", Invitation.Chunk(40).Select(static piece => new string(piece)));
        string[] texts =
        [
            $"Use it with scuttlegen: \r\n> {wrapped}\r\n> Regards",
            (await Workplace.RunAsync("genesis", "invite", Invitation, "--store", "board")).Output,
            (await Workplace.RunAsync("genesis", "invite", Invitation, "--store", "board", "--json")).Output,
        ];
        using var key = Identities.KeyOf(1);
        foreach (var text in texts)
        {
            Assert.Equal(Identities.Genesis, GenesisArgument.Read(text));
            Assert.Equal(Identities.Genesis, GenesisArgument.Read(_place.Write("mail.txt", text, Encoding.Unicode)));
            Assert.Equal(Identities.Genesis, new StoreOptions().UseEd25519(key).UseInvitation(_place["mail.txt"]).Genesis);
        }

        var other = Genesis.Create(Identities.Genesis.Owner).ToString();
        Assert.Contains("2 different", Assert.Throws<UsageException>(() => GenesisArgument.Read($"{Invitation}\n{other}")).Message);
        Assert.Contains("not a valid", Assert.Throws<UsageException>(() => GenesisArgument.Read($"{Invitation}\n{other[..^1]}")).Message);
    }

    [Fact]
    public void A_room_key_may_be_wrapped()
    {
        var digits = File.ReadAllText(_place.RoomKey(1));
        using var keys = RoomKeys.Read([_place.Write("wrapped.key", digits.Insert(60, "\r\n"), Encoding.Unicode)]);
        Assert.True(keys.Holds(RoomKeyId.Of(Convert.FromHexString(digits))));
    }

    [Fact]
    public void A_contract_may_begin_with_empty_lines_and_have_lines_of_a_later_format()
    {
        const string Text = "\n# wire contract 3\n*ENUM*Shop.Level (Low=1)\n*REMOVED**ENUM*Shop.Old ()\n \"a\" Shop.A [V:text]\n";
        Assert.NotNull(WireContract.Read([_place.Write("contract.txt", Text)]).Find("a"));
        var bare = Assert.Throws<UsageException>(() => WireContract.Read([_place.Write("contract.txt", Text + "*REMOVED*")]));
        Assert.Contains("line 6", bare.Message, StringComparison.Ordinal);
        Assert.Throws<UsageException>(() => WireContract.Read([_place.Write("contract.txt", "# notes\n\"a\" Shop.A [V:text]")]));
    }

    [Fact]
    public void A_contract_is_read_however_it_was_saved() => Assert.All(SavedContract.Neighbours(100), saved =>
    {
        var path = _place["contract.txt"];
        File.WriteAllBytes(path, saved.Bytes);
        if (saved.IsOtherCodePage)
        {
            var refused = Assert.Throws<UsageException>(() => WireContract.Read([path]));
            Assert.Contains("Save the file as UTF-8", refused.Message, StringComparison.Ordinal);
            return;
        }

        var contract = WireContract.Read([path]);
        Assert.Equal("[Text:text]", contract.Find(saved.Name)?.Root.Print());
        Assert.Equal("[Size:int32]", contract.Find(saved.Name + ".old")?.Root.Print());
    });

    [Theory]
    [InlineData("4,194,304 characters", "log", "import", "new.db", "--store", "board", "--unsigned", "--input")]
    [InlineData("16,777,216 characters", "serve", "--config")]
    [InlineData("65,536 characters", "log", "show", "new.db", "--room-key")]
    [InlineData("65,536 characters", "genesis", "show")]
    public async Task A_huge_file_is_refused_with_its_limit(string limit, params string[] arguments)
    {
        var file = _place.Write("huge.txt", new string('a', TextFile.LargeFile + 1));
        Assert.Contains(limit, await Workplace.ErrorOfAsync(ExitCode.Usage, [.. arguments, file]), StringComparison.Ordinal);
    }
}
