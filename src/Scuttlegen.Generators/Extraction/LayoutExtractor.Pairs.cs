using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

internal sealed partial class LayoutExtractor
{
    /// <summary>
    /// Whether the type is <c>KeyValuePair&lt;K, V&gt;</c>, the one struct of the platform that is laid out by its members.
    /// </summary>
    public static bool IsPair(ITypeSymbol type) => type.OriginalDefinition.Is("System.Collections.Generic", "KeyValuePair`2");

    private ObjectType? LayOutPair(INamedTypeSymbol type)
    {
        var name = TypeNames.InCode(type);
        if (_laidOut.TryGetValue(KeyOf(name), out var known)) return (ObjectType)known;
        var helper = NewHelper("Pair");
        var slot = Objects.Count;
        Objects.Add(null!);
        if (ClassifyPart("Key", type.TypeArguments[0]) is not { } key || ClassifyPart("Value", type.TypeArguments[1]) is not { } value)
        {
            Objects.RemoveAt(slot);
            return null;
        }

        // Its value may hold pairs of the same type, and so have asked for the same helper.
        if (_laidOut.TryGetValue(KeyOf(name), out known))
        {
            Objects.RemoveAt(slot);
            return (ObjectType)known;
        }

        var members = new[] { Member("Key", "key", key), Member("Value", "item", value) };
        Objects[slot] = new ObjectModel(helper, name, IsValueType: true, members.ToEquatableArray());
        var laidOut = new ObjectType(name, $"{TypeNames.InText(type)}[Key:{key.Layout}, Value:{value.Layout}]", helper);
        _laidOut[KeyOf(name)] = laidOut;
        return laidOut;

        static MemberModel Member(string name, string local, WireType type) =>
            new(name, name, local, type, Missing: null, IsArgument: true, IsAssigned: false);
    }

    private WireType? ClassifyPart(string name, ITypeSymbol type)
    {
        var outerPath = _path;
        _path += "." + name;
        var wire = Classify(type);
        _path = outerPath;
        return wire;
    }
}
