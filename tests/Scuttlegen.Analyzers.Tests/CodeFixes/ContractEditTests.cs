using Microsoft.CodeAnalysis.Text;
using Scuttlegen.CodeFixes;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>A code fix finds the lines of a contract, however it was saved.</summary>
public sealed class ContractEditTests
{
    [Fact]
    public void Lines_are_added_replaced_and_removed_as_in_the_clean_file() =>
        Assert.All(SavedContract.Neighbours(300).Where(static saved => !saved.IsOtherCodePage), static saved =>
        {
            var kind = $"\"{saved.Name}\"";
            ContractEdit[] edits = [new("\"A\"", "\"A\" Shop.A []"), new(kind, $"{kind} Shop.New []"), new("*STORE*\"shop\"", null)];
            var text = edits.Aggregate(SourceText.From(new MemoryStream(saved.Bytes)), static (text, edit) => edit.ApplyTo(text));

            var clean = saved.Clean.Split('\n');
            Assert.Equal(
                [clean[0], "\"A\" Shop.A []", clean[1], $"{kind} Shop.New []", clean[3]],
                text.Lines.Select(static line => line.ToString().Trim()).Where(static line => line.Length > 0));
        });
}
