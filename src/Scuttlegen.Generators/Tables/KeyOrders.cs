using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Tables;

/// <summary>
/// The order of keys and of indexed members. It follows from the written values alone, so no culture or <c>CompareTo</c> can change it.
/// </summary>
internal sealed class KeyOrders(IReadOnlyList<ObjectModel> objects)
{
    /// <summary>The comparisons as in <see cref="IndexColumn.Order"/>; <see langword="null"/> if the type has no order.</summary>
    public EquatableArray<string>? Of(WireType type) => Of(type, "{0}", "{1}")?.ToEquatableArray();

    private List<string>? Of(WireType type, string x, string y) => type switch
    {
        TextType => [$"string.CompareOrdinal({x}, {y})"],
        EnumType { Underlying.Name: var number } => [$"(({number}){x}).CompareTo(({number}){y})"],
        ScalarType { Layout: not "complex" } or MeasuredType { Layout: "integer" } or CodecType { Layout: "codec(Scuttlegen.Crdt.Dot)" } =>
            [$"{x}.CompareTo({y})"],
        CodecType { Row: null, Holder: "DeclaredCodec" or "CborCodec" } codec
            when !codec.Layout.StartsWith("codec(Scuttlegen.Crdt.", StringComparison.Ordinal) =>
            [$"{TableTypes.Code}CompareWritten<{codec.Name}>({x}, {y}, global::Scuttlegen.Wire.{codec.Holder}.Write<{codec.Arguments}>)"],
        NullableType nullable => OfNullable(nullable, x, y),

        // A type that holds itself has such a mark.
        ObjectType record when record.Layout.IndexOf('^') < 0 => OfMembers(objects.First(model => model.Helper == record.Helper), x, y),
        _ => null,
    };

    private List<string>? OfNullable(NullableType type, string x, string y)
    {
        var value = type.IsValueType ? ".Value" : "";
        return Of(type.Inner, x + value, y + value) is { } inner
            ? [$"({x} is not null).CompareTo({y} is not null)", .. inner.Select(step => $"({x} is null ? 0 : {step})")]
            : null;
    }

    private List<string>? OfMembers(ObjectModel model, string x, string y)
    {
        var steps = new List<string>();
        foreach (var member in model.Encoded)
        {
            if (member.ReadsField || Of(member.Type, $"{x}.{member.Access}", $"{y}.{member.Access}") is not { } inner) return null;
            steps.AddRange(inner);
        }

        return steps.Count == 0 ? null : steps;
    }
}
