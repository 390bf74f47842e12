using Scuttlegen.Wire;

namespace Scuttlegen.Tables.Tests;

internal static class Samples
{
    [ThreadStatic]
    private static byte[]? _buffer;

    public static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static Product NewProduct(Random random, int id) =>
        new(id, $"n{random.Next(3)}", random.Next(5), random.Next(40)) { Tags = [$"t{random.Next(2)}"] };

    public static Table<int, Product> Products(int count)
    {
        var random = new Random(count);
        return [.. Enumerable.Range(0, count).Select(id => NewProduct(random, id))];
    }

    /// <summary>A record compares its lists by reference.</summary>
    public static string? Show(Product? row) =>
        row is null ? null : $"{row.Id} {row.Name} {row.Group} {row.Price} {string.Concat(row.Tags)}";

    public static byte[] Encode<T>(T value, bool isCompact = false)
        where T : ICborCodec<T>
    {
        var writer = new CborWriter(_buffer ??= new byte[4 << 20]) { IsCompact = isCompact };
        T.Write(ref writer, value);
        return writer.Written.ToArray();
    }

    public static T Decode<T>(byte[] bytes, bool isCompact = true)
        where T : ICborCodec<T>
    {
        var reader = new CborReader(bytes) { IsCompact = isCompact };
        var value = T.Read(ref reader);
        reader.EnsureEnd();
        return value;
    }

    public static T Reload<T>(T value)
        where T : ICborCodec<T> => Decode<T>(Encode(value, isCompact: true));

    public static long Allocated(Action work)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        work();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
