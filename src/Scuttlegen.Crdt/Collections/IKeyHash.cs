namespace Scuttlegen.Crdt.Collections;

/// <summary>Keys that can be hashed: where their order finds them equal, so are their hashes. Equal hashes of different keys cost time and nothing else.</summary>
internal interface IKeyHash<TKey, TSelf> : IKeyOrder<TKey, TSelf>
    where TSelf : struct, IKeyHash<TKey, TSelf>
{
    /// <summary>The codec of the keys, if their order is that of its bytes.</summary>
    static virtual ValueCodec<TKey>? ByteCodec => null;

    ulong Hash(TKey key);

    /// <summary>Whether the order finds them equal.</summary>
    bool AreEqual(TKey x, TKey y);

    /// <summary>Throws if the key cannot be compared. A first key meets no other, and would else make each later change fail.</summary>
    static virtual void CheckFirst(TKey key)
    {
    }
}
