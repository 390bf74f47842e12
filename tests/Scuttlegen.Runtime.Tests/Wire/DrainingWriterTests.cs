using System.Security.Cryptography;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Wire;

/// <summary>A state is hashed while it is written. The hash must be that of its canonical bytes.</summary>
public sealed class DrainingWriterTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_hash_is_that_of_the_bytes_in_a_plain_buffer(bool hasEqualKeys)
    {
        for (var seed = 0; seed < 40; seed++)
        {
            var value = DrawMap(new Random(seed), depth: 0, hasEqualKeys);
            using var buffer = new GrowingBuffer();
            var plain = new CborWriter(buffer);
            Write(ref plain, value);
            Assert.Equal(SHA256.HashData(plain.Written), Hash(value, out _));
        }
    }

    [Fact]
    public void Large_maps_and_lists_are_not_kept_in_memory()
    {
        var (random, text) = (new Random(1), new string('ä', 1000));
        var map = Enumerable.Range(0, 2000).Select(_ => KeyValuePair.Create<int, object>(random.Next(), new[] { text, "a" })).ToList();
        var list = Enumerable.Repeat<object>(text, 2000).ToList();
        Hash(new List<KeyValuePair<int, object>> { new(2, list), new(1, map) }, out var capacity);
        Assert.InRange(capacity, 1, 128 * 1024);
    }

    private static byte[] Hash(object value, out int capacity)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using var buffer = new GrowingBuffer { Drain = hash };
        var writer = new CborWriter(buffer);
        Write(ref writer, value);
        hash.AppendData(writer.Written);
        capacity = writer.Capacity;
        return hash.GetHashAndReset();
    }

    private static List<KeyValuePair<int, object>> DrawMap(Random random, int depth, bool hasEqualKeys) =>
    [
        .. Enumerable.Range(0, random.Next(30))
            .Select(_ => KeyValuePair.Create(random.Next(hasEqualKeys ? 100 : int.MaxValue), Draw(random, depth + 1, hasEqualKeys))),
    ];

    private static object Draw(Random random, int depth, bool hasEqualKeys) => random.Next(depth < 3 ? 4 : 2) switch
    {
        0 => DrawText(random),
        1 => Enumerable.Range(0, random.Next(4)).Select(_ => DrawText(random)).ToArray(),
        2 => Enumerable.Range(0, random.Next(20)).Select(_ => Draw(random, depth + 1, hasEqualKeys)).ToList(),
        _ => DrawMap(random, depth, hasEqualKeys),
    };

    // A text that is not ASCII is written twice.
    private static string DrawText(Random random) => new string('a', random.Next(3000)) + (random.Next(2) == 0 ? "ä" : "b");

    /// <summary>Writes texts, sets (arrays), lists and maps as generated code does.</summary>
    private static void Write(ref CborWriter writer, object value)
    {
        switch (value)
        {
            case string text:
                writer.WriteString(text);
                break;
            case string[] set:
                writer.WriteArrayHeader(set.Length);
                var starts = new int[set.Length];
                for (var i = 0; i < set.Length; i++)
                {
                    starts[i] = set.Length == 3 ? writer.Written.Length : writer.Length;
                    Write(ref writer, set[i]);
                }

                writer.SortEntries(starts);
                break;
            case List<object> list:
                writer.WriteArrayHeader(list.Count);
                foreach (var item in list) Write(ref writer, item);
                break;
            default:
                writer.WriteMap(
                    (List<KeyValuePair<int, object>>)value,
                    static (ref CborWriter keys, int key) => keys.WriteInt32(key),
                    static (ref CborWriter items, object item) => Write(ref items, item));
                break;
        }
    }
}
