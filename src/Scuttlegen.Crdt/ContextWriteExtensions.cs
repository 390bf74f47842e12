namespace Scuttlegen.Crdt;

/// <summary>Writes to last-writer-wins types in a reducer. If one update writes a value several times, its last write wins.</summary>
/// <remarks>
/// All writes of an update have its stamp, and each replaces the previous one, also through <c>With</c> and <c>MergeDelta</c>. Bytes and
/// <c>Merge</c> do not keep that order. So if you send or keep deltas, take only that of the last write to each register, key or node.
/// </remarks>
public static class ContextWriteExtensions
{
    // The receivers are interfaces so that an application's own extension method of the same shape is the better overload.

    /// <summary>Writes a value. If the register already holds the write of a later update, nothing changes.</summary>
    /// <param name="register">The register.</param>
    /// <param name="value">The value.</param>
    /// <param name="context">The reducer's context.</param>
    /// <exception cref="ArgumentNullException">The register or the context is <see langword="null"/>.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public static Mutation<LWWRegister<T>, LWWRegister<T>> Set<T>(this ICrdt<LWWRegister<T>> register, T value, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(register);
        ArgumentNullException.ThrowIfNull(context);
        return ((LWWRegister<T>)register).Put(value, context.Stamp, TieRule.Later);
    }

    /// <summary>Writes the value of a key. If a later update has already written or removed the key, nothing changes.</summary>
    /// <param name="map">The map.</param>
    /// <param name="key">The key.</param>
    /// <param name="value">The value.</param>
    /// <param name="context">The reducer's context.</param>
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    /// <exception cref="UnsupportedValueTypeException">The keys or the values have no codec.</exception>
    public static Mutation<LWWMap<TKey, TValue>, LWWMap<TKey, TValue>> Set<TKey, TValue>(
        this ICrdt<LWWMap<TKey, TValue>> map, TKey key, TValue value, ReplayContext context)
        where TKey : notnull
        where TValue : notnull
    {
        ArgumentNullException.ThrowIfNull(map);
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(value);
        ArgumentNullException.ThrowIfNull(context);
        return ((LWWMap<TKey, TValue>)map).Put(key, context.Stamp, isRemoval: false, value, TieRule.Later);
    }

    /// <summary>Removes a key, even if it is not in the map. If a later update has already written the key, nothing changes.</summary>
    /// <param name="map">The map.</param>
    /// <param name="key">The key.</param>
    /// <param name="context">The reducer's context.</param>
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    /// <exception cref="UnsupportedValueTypeException">The keys or the values have no codec.</exception>
    public static Mutation<LWWMap<TKey, TValue>, LWWMap<TKey, TValue>> Remove<TKey, TValue>(
        this ICrdt<LWWMap<TKey, TValue>> map, TKey key, ReplayContext context)
        where TKey : notnull
        where TValue : notnull
    {
        ArgumentNullException.ThrowIfNull(map);
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(context);
        return ((LWWMap<TKey, TValue>)map).Put(key, context.Stamp, isRemoval: true, default!, TieRule.Later);
    }

    /// <summary>Writes a node's value. If a later update has already written it, nothing changes.</summary>
    /// <param name="tree">The tree.</param>
    /// <param name="node">The node. It may be removed, and its creation need not have arrived yet.</param>
    /// <param name="value">The value.</param>
    /// <param name="context">The reducer's context.</param>
    /// <exception cref="ArgumentNullException">The tree or the context is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentException"><paramref name="node"/> is the root or the trash.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public static Mutation<ReplicatedTree<T>, ReplicatedTree<T>> SetValue<T>(
        this ICrdt<ReplicatedTree<T>> tree, TreeNodeId node, T value, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(tree);
        ArgumentNullException.ThrowIfNull(context);
        return ((ReplicatedTree<T>)tree).PutValue(node, value, context.Stamp, TieRule.Later);
    }
}
