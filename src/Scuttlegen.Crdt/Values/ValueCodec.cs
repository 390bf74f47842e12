using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>Registers hand-written codecs for the values of CRDTs. Most types need none, because the build generates one.</summary>
/// <remarks>
/// A provided codec takes the place of the generated one, and has other bytes. Provide it on every peer, before the first use of the
/// type in a CRDT. The best place is a method beside the type, marked with
/// <see cref="System.Runtime.CompilerServices.ModuleInitializerAttribute"/>.
/// </remarks>
public static class ValueCodec
{
    /// <summary>
    /// Registers the type's own codec, so that CRDTs can hold values of type <typeparamref name="T"/>. Values are ordered by their
    /// canonical bytes. A second call changes nothing.
    /// </summary>
    /// <exception cref="InvalidOperationException">Values of this type have another codec already.</exception>
    public static void Provide<T>()
        where T : ICborCodec<T> => ValueCodec<T>.Provide(new CborValueCodec<T>(), isOfTypeItself: true);

    /// <summary>
    /// Registers <paramref name="codec"/>, so that CRDTs can hold values of type <typeparamref name="T"/>. A second call with a codec of
    /// the same type changes nothing.
    /// </summary>
    /// <param name="codec">The codec. All peers must use the same.</param>
    /// <exception cref="ArgumentNullException"><paramref name="codec"/> is <see langword="null"/>.</exception>
    /// <exception cref="InvalidOperationException">Values of this type have another codec already, or the type is built in.</exception>
    public static void Provide<T>(ValueCodec<T> codec)
    {
        ArgumentNullException.ThrowIfNull(codec);
        ValueCodec<T>.Provide(codec);
    }
}
