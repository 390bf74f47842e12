using System.Globalization;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Keeps a value of any length in an <see cref="IKeyValueStorage"/>. Its key holds <c>[generation, number of parts]</c>, and the keys
/// <c>key/generation/index</c> hold the parts. The key is written last, so a crash leaves the old value or the new one.
/// </summary>
internal static class SplitValue
{
    /// <exception cref="InvalidDataException">A part is missing.</exception>
    /// <exception cref="WireFormatException">The key holds something else.</exception>
    public static async ValueTask<byte[]?> ReadAsync(IKeyValueStorage storage, string key, CancellationToken cancellationToken)
    {
        if (await storage.ReadValueAsync(key, cancellationToken).ConfigureAwait(false) is not { } head) return null;
        var (generation, count) = ReadHead(head);
        var whole = new List<byte>();
        for (var index = 0; index < count; index++)
        {
            whole.AddRange(await storage.ReadValueAsync(PartKey(key, generation, index), cancellationToken).ConfigureAwait(false)
                ?? throw new InvalidDataException($"Part {index} of the stored value '{key}' is missing."));
        }

        return [.. whole];
    }

    public static async ValueTask WriteAsync(IKeyValueStorage storage, string key, byte[] value, CancellationToken cancellationToken)
    {
        // Choose a generation that no stored part has, so that no part of the present value is overwritten.
        var old = await storage.ListKeysAsync(key + "/", cancellationToken).ConfigureAwait(false);
        var generation = 0;
        while (old.Contains(PartKey(key, generation, 0))) generation++;
        var written = new HashSet<string>(StringComparer.Ordinal);
        for (var start = 0; start < value.Length; start += IKeyValueStorage.MaxValueBytes)
        {
            var part = value.AsMemory(start, Math.Min(IKeyValueStorage.MaxValueBytes, value.Length - start));
            var partKey = PartKey(key, generation, written.Count);
            await storage.WriteValueAsync(partKey, part, cancellationToken).ConfigureAwait(false);
            written.Add(partKey);
        }

        await storage.WriteValueAsync(key, WriteHead(generation, written.Count), cancellationToken).ConfigureAwait(false);
        foreach (var unused in old.Except(written)) await storage.DeleteValueAsync(unused, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Deletes the values with a prefix. Keys are sorted, so a split value loses its key before its parts.</summary>
    public static async ValueTask DeleteAsync(IKeyValueStorage storage, string prefix, CancellationToken cancellationToken)
    {
        foreach (var key in await storage.ListKeysAsync(prefix, cancellationToken).ConfigureAwait(false))
            await storage.DeleteValueAsync(key, cancellationToken).ConfigureAwait(false);
    }

    private static string PartKey(string key, int generation, int index) =>
        string.Create(CultureInfo.InvariantCulture, $"{key}/{generation}/{index}");

    private static (int Generation, int Count) ReadHead(byte[] head)
    {
        var reader = new CborReader(head);
        reader.ReadArrayHeader(2);
        return (reader.ReadInt32(), reader.ReadInt32());
    }

    private static byte[] WriteHead(int generation, int count)
    {
        var writer = new CborWriter(stackalloc byte[FieldSize.Small + (2 * FieldSize.UInt32)]);
        writer.WriteArrayHeader(2);
        writer.WriteInt32(generation);
        writer.WriteInt32(count);
        return writer.Written.ToArray();
    }
}
