namespace Scuttlegen.Inspector;

/// <summary>Finds the parts that the page asks for.</summary>
internal static class ValuePaths
{
    /// <summary>Follows the keys of parts; <see langword="null"/> if there is no such part.</summary>
    public static Value? Find(this Value value, IEnumerable<string> path) => path.Aggregate<string, Value?>(
        value,
        static (outer, key) => outer is CborValue { Form: ValueForm.Map } map
            ? map.FindEntry(key)
            : outer?.Parts.FirstOrDefault(part => part.Key == key).Value);

    /// <summary>The parts that the keys lead through, as far as there are such parts.</summary>
    public static IEnumerable<Part> Follow(this Value value, IEnumerable<string> path)
    {
        foreach (var key in path)
        {
            if (value.Parts.FirstOrDefault(part => part.Key == key) is not { Value: not null } part) yield break;
            yield return part;
            value = part.Value;
        }
    }

    /// <summary>The full name of a value's type and its bytes, if the type has a codec of its own. Otherwise the name is empty.</summary>
    public static (string Type, ReadOnlyMemory<byte> Bytes) GetCodec(this Value value) => value switch
    {
        CborValue encoded => (encoded.CodecType, encoded.Bytes),
        ObjectValue shown => (shown.CodecType, shown.Bytes),
        _ => ("", default),
    };
}
