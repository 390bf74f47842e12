using System.Text;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Contract;
using Scuttlegen.Tests;

namespace Scuttlegen.Generators.Tests.Contract;

/// <summary>However a contract was saved, a build and a release treat it like the clean file, or refuse it.</summary>
public sealed class SavedContractTests
{
    private static readonly string[] Listing = ["\"new\" Shop.New []"];

    [Fact]
    public void A_build_reads_the_same_lines() => Assert.All(SavedContract.Neighbours(300), static saved =>
    {
        var file = Read(saved);
        if (saved.IsOtherCodePage)
        {
            Assert.Equal([ContractFile.OtherCodePage, ContractFile.OtherCodePage], file.Errors.Select(static error => error.Message));
            return;
        }

        var clean = Read(saved.Clean);
        Assert.Empty(file.Errors);
        Assert.Equal(clean.Format, file.Format);
        Assert.Equal([(saved.Name, false), (saved.Name + ".old", true)], file.Lines.Select(static line => (line.Kind, line.IsRemoved)));
        Assert.Equal(clean.Lines.Select(line => clean.Text.ToString(line.Span)), file.Lines.Select(line => file.Text.ToString(line.Span)));
        Assert.True(file.HasStore("shop"));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_release_writes_the_same_files(bool isShipped) => Assert.All(SavedContract.Neighbours(300), saved =>
    {
        List<string> Ship(ContractFile file) => ContractRelease.Steps(isShipped ? new(file, null) : new(null, file), Listing, "app");

        var steps = Ship(Read(saved));
        if (saved.IsOtherCodePage)
        {
            AssertRefused(steps);
            return;
        }

        var newline = saved.Text.Contains('\r', StringComparison.Ordinal) ? "\r\n" : "\n";
        var expected = ContractReleaseTests.Written(Ship(Read(saved.Clean)));
        Assert.Contains($"# About {saved.Name}\n\"{saved.Name}\"", expected[0], StringComparison.Ordinal);
        Assert.Equal(expected.Select(text => text.ReplaceLineEndings(newline)), ContractReleaseTests.Written(steps));
    });

    [Fact]
    public void A_comment_in_another_code_page_stops_a_release_but_no_build()
    {
        var file = Read(SavedContract.Neighbours(1).Single() with { Text = "# wire contract 3\n# café\n", Encoding = Encoding.Latin1 });
        Assert.Empty(file.Errors);
        AssertRefused(ContractRelease.Steps(new(file, null), Listing, "app"));
    }

    private static void AssertRefused(List<string> steps)
    {
        Assert.NotEmpty(steps);
        Assert.All(steps, static step => Assert.Matches(@"^saved\.txt\(\d\): error SCUT3015: .*save the file as UTF-8$", step));
    }

    private static ContractFile Read(string text) => new("saved.txt", SourceText.From(text));

    // As the compiler does: strict UTF-8, or else the default of the machine, which is a code page only on Windows.
    private static ContractFile Read(SavedContract saved)
    {
        var fallback = saved.Seed % 2 == 0 ? Encoding.Latin1 : Encoding.UTF8;
        var encoding = saved.IsOtherCodePage ? fallback : new UTF8Encoding(false, throwOnInvalidBytes: true);
        return new("saved.txt", SourceText.From(new MemoryStream(saved.Bytes), encoding));
    }
}
