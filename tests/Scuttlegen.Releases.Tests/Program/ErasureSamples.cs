using Scuttlegen;
using Scuttlegen.Crdt;

namespace ReleaseProgram;

/// <summary>Maps in which keys were erased, and their deltas.</summary>
public static class ErasureSamples
{
    public static IReadOnlyList<Sample> All { get; } = Create();

    private static Sample[] Create()
    {
        var author = WireSamples.Author;
        var settings = LWWMap<string, int>.Empty.Set("kept", 1, new Stamp(1, author)).Value.Remove("gone", new Stamp(2, author)).Value;
        var counts = PNCounterMap<string>.Empty.Increment("kept", author).Value.Increment("gone", author).Value.Remove("gone").Value;
        var nested = ORMap<string, ORMap<string, ResettableCounter>>.Empty;
        foreach (var key in new[] { "kept", "gone" })
            nested = nested.Update("outer", inner => inner.Update(key, counter => counter.Increment(author)));
        nested = nested.Update("outer", static inner => inner.Remove("gone"));
        return
        [
            .. Sample.OfValue("LWWMap", settings.EraseHidden().Value),
            .. Sample.OfValue("PNCounterMap", counts.EraseHidden().Value),
            .. Sample.OfValue("PNCounterMap.Erasure", counts.EraseHidden().Delta),
            .. Sample.OfValue("PNCounterMap.LaterDelta", counts.EraseHidden().Value.Increment("new", author).Delta),
            .. Sample.OfValue("ORMap.Nested", nested.EraseHidden().Value),
            .. Sample.OfValue("ORMap.Nested.Erasure", nested.EraseHidden().Delta),
        ];
    }
}
