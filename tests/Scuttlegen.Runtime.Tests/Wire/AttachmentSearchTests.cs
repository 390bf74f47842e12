using System.Text;
using System.Text.Json;
using Scuttlegen.Attachments;

namespace Scuttlegen.Tests;

/// <summary>A file is kept for as long as its reference is found in the bytes of a state.</summary>
public sealed class AttachmentSearchTests
{
    [Theory]
    [InlineData("FILE")]
    [InlineData("![photo](files/FILE) and 100000 more")]
    [InlineData("100000 files%2FFILEabc")]
    public void References_are_found_as_text(string text)
    {
        var plain = new Attachment([.. Enumerable.Repeat((byte)0xAB, 32)], Attachment.MaxLength, null, default);
        var encrypted = new Attachment(new byte[32], 3, new RoomKeyId(new byte[RoomKeyId.Size]), "sixteen bytes..."u8);
        foreach (var file in new[] { plain, encrypted })
        {
            Assert.Contains(file, Find(text.Replace("FILE", file.ToString(), StringComparison.Ordinal)));
            Assert.Contains(file, Find(JsonSerializer.Serialize(new[] { plain, encrypted })));
        }
    }

    [Fact]
    public void Long_hexadecimal_text_gives_few_false_matches() =>
        Assert.InRange(Find(string.Concat(Enumerable.Range(0, 10_000).Select(number => $"{number:x16}"))).Count, 0, 18);

    private static HashSet<Attachment> Find(string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var found = new HashSet<Attachment>();
        if (Attachment.MayBeIn(bytes)) Attachment.FindAll(bytes, found);
        return found;
    }
}
