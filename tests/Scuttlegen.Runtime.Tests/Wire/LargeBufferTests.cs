using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Wire;

/// <summary>Values that are too large for pooled arrays, and maps that are sorted in several passes.</summary>
public sealed class LargeBufferTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    [InlineData(GrowingBuffer.MaxPooledBytes)]
    [InlineData(GrowingBuffer.MaxPooledBytes + 1)]
    [InlineData((3 * GrowingBuffer.MaxPooledBytes) + 7)]
    public void A_buffer_keeps_its_bytes_while_it_grows_and_is_moved(int length)
    {
        var bytes = new byte[length];
        new Random(length).NextBytes(bytes);
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        foreach (var piece in bytes.Chunk(70_001)) writer.WriteRaw(piece);
        Assert.True(writer.Written.SequenceEqual(bytes));
        Assert.True(buffer.MoveToArray(writer.Length).AsSpan().SequenceEqual(bytes));
    }

    [Fact]
    public void Entries_are_sorted_alike_with_any_scratch_buffer()
    {
        for (var seed = 0; seed < 300; seed++)
        {
            var random = new Random(seed);
            var longest = random.Next(2) == 0 ? 8 : 200;
            var values = Enumerable.Range(0, random.Next(1, 60))
                .Select(_ => random.GetItems<byte>([0, 1, 2], random.Next(1, longest)))
                .ToList();
            var original = values.SelectMany(static value => value).ToArray();
            var entries = values.Select((value, i) => (Start: values[..i].Sum(static earlier => earlier.Length), value.Length)).ToArray();
            var bytes = original.ToArray();
            EntrySorter.Sort(bytes, entries, minScratchBytes: random.Next(0, original.Length + 2));

            values.Sort(static (x, y) => x.AsSpan().SequenceCompareTo(y));
            Assert.Equal(values.SelectMany(static value => value), bytes);
            Assert.Equal(values, entries.Select(entry => original[entry.Start..(entry.Start + entry.Length)]));
        }
    }
}
