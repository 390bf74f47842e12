using Scuttlegen.Crdt.Collections;

namespace Scuttlegen.Crdt;

/// <summary>What values are to each other, as their codec says.</summary>
internal readonly struct ElementOrder<T>(ValueCodec<T> codec) : IKeyHash<T, ElementOrder<T>>
{
    public static ElementOrder<T> Current => new(ValueCodec<T>.Default);

    public static ValueCodec<T>? ByteCodec => ValueCodec<T>.Default is { ComparesBytes: true } chosen ? chosen : null;

    /// <summary>References and numbers are small; of other value types one has many bytes.</summary>
    public static int BlockSize => !typeof(T).IsValueType || typeof(T).IsPrimitive || typeof(T).IsEnum ? 32 : 12;

    // Stored logs may hold a first key that a provided codec cannot write.
    public static void CheckFirst(T key) => _ = (ValueCodec<T>.Default as CompilerServices.GeneratedValueCodec<T>)?.Hash(key);

    public int Compare(T? x, T? y) => codec.Compare(x, y);

    public bool AreEqual(T x, T y) => codec.AreEqual(x, y);

    public ulong Hash(T key) => codec.Hash(key);
}
