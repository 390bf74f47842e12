using System.Text;
using Scuttlegen.Sqlite;
using Scuttlegen.Tool.Logs;

namespace Scuttlegen.Tool.Tests;

/// <summary>An import reads its input once, and checks all of it before it writes.</summary>
public sealed class ImportTests : IDisposable
{
    private const string Note = """{"kind":"noted","action":{"Text":"Grüße"}}""";

    private readonly Workplace _place = new();

    public static TheoryData<string, string> WrongLines => new()
    {
        { "1 to 255 bytes", $$"""{"kind":"{{new string('ü', 128)}}","cbor":"80"}""" },
        { "1 to 255 bytes", $$"""{"kind":"$group","actions":[{{Note}},{"kind":"{{new string('k', 256)}}","cbor":"80"}]}""" },
        { "at most 31744", NoteOf(40_000) },
        { "at most 31744", $$"""{"kind":"$group","actions":[{{NoteOf(20_000)}},{{NoteOf(20_000)}}]}""" },
        { "at least two", $$"""{"kind":"$group","actions":[{{Note}}]}""" },
        { "has the kind '$group'", $$"""{"kind":"noted","actions":[{{Note}},{{Note}}]}""" },
        { "cannot hold", $$"""{"kind":"$group","actions":[{{Note}},{"kind":"$group","actions":[{{Note}},{{Note}}]}]}""" },
        { "only one of", """{"kind":"noted","cbor":"816161","action":{"Text":"b"}}""" },
        { "'kind' must be a text", """{"kind":5}""" },
        { "'cbor' must be", """{"kind":"noted","cbor":"xy"}""" },
        { "Duplicate property 'Text'", """{"kind":"noted","action":{"Text":"a","Text":"b"}}""" },
        { "There is no member 'Typo'. The members are Text.", """{"kind":"noted","action":{"Text":"a","Typo":1}}""" },
        { "Text: Expected a value of the type text, but found null.", """{"kind":"noted","action":{"Text":null}}""" },
        { "is not in the wire contract", """{"kind":"Noted","action":{"Text":"a"}}""" },
        { "invalid start of a value. Correct", "// a comment" },
    };

    public void Dispose() => _place.Dispose();

    [Theory]
    [MemberData(nameof(WrongLines), DisableDiscoveryEnumeration = true)]
    [InlineData("a JSON array", " [")]
    [InlineData("goes on in the next line", "{")]
    public async Task A_wrong_second_line_is_named_and_the_first_is_not_written(string expected, string line)
    {
        var error = await Workplace.ErrorOfAsync(ExitCode.Usage, Import(_place.Write("in.jsonl", $"{Note}\n{line}\n")));
        Assert.Contains("line 2", error, StringComparison.Ordinal);
        Assert.Contains(expected, error, StringComparison.Ordinal);
        Assert.False(File.Exists(_place["new.db"]));
    }

    [Fact]
    public async Task The_largest_kind_and_the_largest_action_are_imported()
    {
        var line = $$"""{"kind":"{{new string('k', 255)}}","cbor":"797bfd{{new string('6', 2 * 31_741)}}"}""";
        await Workplace.LinesOfAsync(Import(_place.Write("in.jsonl", $"{line}\n{{\"kind\":\"$group\",\"actions\":[{Note},{Note}]}}")));
        await Workplace.LinesOfAsync("log", "verify", _place["new.db"]);
        Assert.Equal(2, (await Workplace.LinesOfAsync("log", "show", _place["new.db"])).Length);
    }

    [Fact]
    public async Task A_file_in_an_old_code_page_is_refused()
    {
        var error = await Workplace.ErrorOfAsync(ExitCode.Usage, Import(_place.Write("in.jsonl", $"\n{Note}", Encoding.Latin1)));
        Assert.Matches("line 2.*UTF-8", error);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public async Task A_file_may_begin_with_a_byte_order_mark(string encoding)
    {
        await Workplace.LinesOfAsync(Import(_place.Write("in.jsonl", $"{Note}\r\n\r\n", Encoding.GetEncoding(encoding))));
        var shown = await Workplace.LinesOfAsync("log", "show", _place["new.db"]);
        Assert.Contains("Grüße", Assert.Single(shown), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_input_is_a_mistake_of_the_command_line() => Assert.Contains(
        "missing.jsonl", await Workplace.ErrorOfAsync(ExitCode.Usage, Import(_place["missing.jsonl"])), StringComparison.Ordinal);

    [Fact]
    public async Task Actions_are_imported_from_a_pipe()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The input has no path there.");
        var tool = Path.Combine(AppContext.BaseDirectory, "Scuttlegen.Tool.dll");
        await using var process = SampleProcess.Start("dotnet", [tool, .. Import("/dev/stdin")]);
        await process.SayAsync($"{NoteOf(1)}\n{NoteOf(2)}");
        process.EndInput();
        Assert.Equal(ExitCode.Success, await process.ExitAsync());
        Assert.Equal(2, (await Workplace.LinesOfAsync("log", "show", _place["new.db"])).Length);
    }

    [Fact]
    public async Task One_kind_too_many_is_refused()
    {
        var lines = Enumerable.Range(0, ActionLines.MaxKinds + 1).Select(static kind => $$"""{"kind":"k{{kind}}","cbor":"80"}""");
        var error = await Workplace.ErrorOfAsync(ExitCode.Usage, Import(_place.Write("in.jsonl", string.Join('\n', lines))));
        Assert.Contains("line 65535: An import has at most 65534 different kinds", error, StringComparison.Ordinal);
    }

    /// <summary>Closing the store appends its update, but nobody commits. The next import keeps the source.</summary>
    [Fact]
    public async Task An_import_that_ends_early_leaves_neither_updates_nor_marks()
    {
        var (input, cancel) = (_place.Write("in.jsonl", Note), TestContext.Current.CancellationToken);
        await Workplace.LinesOfAsync(Import(input));
        var transaction = new ImportTransaction(new SqliteFeedStorage(_place["new.db"]), keyMarks: null);
        await using (var store = await ImportedStore.OpenAsync(
            "notebook", ["noted"], o => o.AllowUnsigned() with { StorageFactory = _ => transaction }, cancel))
        {
            await store.DispatchAsync("noted", [0x80], cancel);
        }

        await Workplace.LinesOfAsync(Import(input));
        var feeds = (await Workplace.RunAsync("log", "verify", _place["new.db"], "--json")).Json.GetProperty("feeds");
        Assert.Equal(2, Assert.Single(feeds.EnumerateArray()).GetProperty("updates").GetInt32());
    }

    [Fact]
    public async Task A_stopped_import_says_that_nothing_was_imported()
    {
        using var error = new StringWriter();
        var arguments = Import(_place.Write("in.jsonl", Note));
        Assert.Equal(ExitCode.Interrupted, await ToolApplication.RunAsync(arguments, new(TextWriter.Null, error), new(canceled: true)));
        Assert.Contains("Nothing was imported", error.ToString(), StringComparison.Ordinal);
    }

    private static string NoteOf(int length) => $$$"""{"kind":"noted","action":{"Text":"{{{new string('x', length)}}}"}}""";

    private string[] Import(string input) =>
        ["log", "import", _place["new.db"], "--input", input, "--store", "notebook", "--unsigned", "--contract", Workplace.Contract];
}
