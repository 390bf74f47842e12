using Scuttlegen.Crdt.CompilerServices;

namespace Scuttlegen.Crdt;

/// <summary>
/// Chooses the codec of a type that is not built in: the provided one, or else the generated one. The first use ends the choice, because
/// CRDTs keep their values by the hashes and in the order of that codec.
/// </summary>
internal static class CodecChoice<T>
{
    private static readonly Lock Gate = new();
    private static readonly List<GeneratedValueCodec<T>> Offered = [];
    private static volatile ValueCodec<T>? _chosen;

    public static ValueCodec<T> Use() => _chosen ?? UseFallback();

    public static void Offer(GeneratedValueCodec<T> codec)
    {
        lock (Gate)
        {
            if (_chosen is null) Offered.Add(codec);
        }
    }

    /// <returns>The type's codec, which is another one if the choice has ended.</returns>
    public static ValueCodec<T> Provide(ValueCodec<T> codec, bool isOfTypeItself)
    {
        lock (Gate)
        {
            var hasSameBytes = isOfTypeItself && _chosen is GeneratedValueCodec<T> { Signature: "" };
            if (_chosen is null || hasSameBytes) _chosen = codec;
            return _chosen;
        }
    }

    private static ValueCodec<T> UseFallback()
    {
        lock (Gate) return _chosen ??= FindFallback();
    }

    private static GeneratedValueCodec<T> FindFallback()
    {
        // A project offers its codec before the projects that refer to it, and it sees the most of its own types.
        var first = Offered.Find(static codec => codec.Fault is null)
            ?? throw new UnsupportedValueTypeException(typeof(T), Offered.FirstOrDefault()?.Fault);
        if (Offered.Find(codec => codec.Fault is null && codec.Signature != first.Signature) is not { } rival) return first;
        throw new UnsupportedValueTypeException(
            typeof(T), $"the projects {ProjectOf(first)} and {ProjectOf(rival)} have generated codecs with different bytes for it");
    }

    private static string? ProjectOf(ValueCodec<T> codec) => codec.GetType().Assembly.GetName().Name;
}
