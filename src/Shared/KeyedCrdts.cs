using Microsoft.CodeAnalysis;

namespace Scuttlegen;

/// <summary>Names the CRDT that holds one CRDT of the library for each key, and keeps its rule for conflicts.</summary>
internal static class KeyedCrdts
{
    /// <summary>Returns <see langword="null"/> if the library has no such type.</summary>
    /// <param name="key">The type of the keys, as a message names it.</param>
    /// <param name="crdt">A CRDT of the library.</param>
    /// <param name="nameOf">Names a type for a message.</param>
    public static string? For(string key, INamedTypeSymbol crdt, Func<ITypeSymbol, string> nameOf)
    {
        var arguments = crdt.TypeArguments.Select(nameOf).ToList();
        return crdt.Name switch
        {
            "GCounter" or "PNCounter" => $"PNCounterMap<{key}>",
            "LWWRegister" => $"LWWMap<{key}, {arguments[0]}>",
            "ORSet" => $"ORMultiMap<{key}, {arguments[0]}>",
            "EWFlag" => $"ORMap<{key}, EWFlag>",

            // A set holds the keys whose flag is on. In an RWSet, a removal wins.
            "DWFlag" => $"RWSet<{key}>",
            "OneWayFlag" => $"GSet<{key}>",
            "GSet" or "TwoPhaseSet" or "RWSet" or "PNCounterMap" => $"{crdt.Name}<({key}, {arguments[0]})>",
            "LWWMap" or "ORMultiMap" => $"{crdt.Name}<({key}, {arguments[0]}), {arguments[1]}>",
            _ => null,
        };
    }
}
