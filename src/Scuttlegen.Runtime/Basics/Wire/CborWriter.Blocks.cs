namespace Scuttlegen.Wire;

/// <content>Blocks: values inside a byte string, which a reader can skip without parsing them.</content>
public ref partial struct CborWriter
{
    /// <summary>Whether canonical bytes from a state may be copied, instead of writing their values again.</summary>
    internal readonly bool TakesStateBytes => (IsState || IsCompact) && _growing?.Objects is null;

    /// <summary>Counts the bytes of a value by writing it.</summary>
    internal static int Measure<T>(T value, PartWriter<T> write)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsState = true };
        write(ref writer, value);
        return writer.Length;
    }

    internal void WriteBlock<T>(scoped ReadOnlySpan<T> items, PartWriter<T> write)
    {
        using var buffer = new GrowingBuffer();
        var block = new CborWriter(buffer) { IsCompact = IsCompact, ChecksCodecs = ChecksCodecs, Check = Check };
        foreach (var item in items) write(ref block, item);
        Loss ??= block.Loss;
        WriteBytes(block.Written);
    }
}
