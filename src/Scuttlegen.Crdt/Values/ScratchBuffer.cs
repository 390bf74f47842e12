using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>The thread's buffer for bytes that are only measured, hashed or compared.</summary>
internal sealed class ScratchBuffer : IDisposable
{
    [ThreadStatic]
    private static ScratchBuffer? _ofThread;

    private readonly GrowingBuffer _buffer = new();
    private bool _isRented;

    // A value may hold a CRDT, which compares its own values while it is written.
    private ScratchBuffer? _inner;

    public static ScratchBuffer Rent()
    {
        var scratch = _ofThread ??= new();
        while (scratch._isRented) scratch = scratch._inner ??= new();
        scratch._isRented = true;
        return scratch;
    }

    /// <summary>The writer accepts what a state can hold, such as a string that ends in half of a surrogate pair.</summary>
    public CborWriter CreateWriter(bool isState = true) => new(_buffer, _buffer.Pooled) { IsState = isState };

    public void Dispose()
    {
        if (_buffer.Pooled.Length != GrowingBuffer.FirstBytes) _buffer.Dispose();
        _isRented = false;
    }
}
