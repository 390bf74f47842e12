using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Values;

/// <summary>A type that CRDTs hold, and its codec.</summary>
/// <param name="Key">The type's name in all projects.</param>
/// <param name="Type">The type as written in generated code.</param>
/// <param name="Earlier">One type of each referenced assembly that generates a codec for it too.</param>
internal sealed record ValueModel(string Key, string Type, EquatableArray<string> Earlier)
{
    /// <summary>Stands before the name of each declared codec in a <see cref="Signature"/>.</summary>
    public const string DeclaredBy = "; by ";

    /// <summary>The layout of the values that are not null; <see langword="null"/> if this project generates no codec.</summary>
    public StateCodecModel? Codec { get; init; }

    /// <summary>Why it generates none, and the way out; <see langword="null"/> if the compiler has said why.</summary>
    public string? Refusal { get; init; }

    /// <summary>Equal for codecs with equal bytes: the layout, and the declared codecs in it.</summary>
    public string Signature { get; init; } = "";

    /// <summary>How a value can change while a CRDT holds it, and the way out; <see langword="null"/> if it cannot.</summary>
    public string? MutablePart { get; init; }

    /// <summary>Whether its bytes sort as its values do.</summary>
    public bool BytesAscend { get; init; }

    /// <inheritdoc cref="MemberOrder.PathsIn"/>
    public EquatableArray<string> ComparedParts { get; init; }

    public bool HasOrder => BytesAscend || ComparedParts.Count > 0;

    public EquatableArray<ForeignType> ForeignTypes { get; init; }

    public bool HasOwnCodec => Codec?.Root is CodecType { Codec: null, Row: null };

    public static string LayoutIn(string signature) => signature.Split([DeclaredBy], StringSplitOptions.None)[0];
}

/// <summary>A type of another project. The generator cannot see what its private fields hold.</summary>
/// <param name="Members">How many of its members are written.</param>
internal sealed record ForeignType(string Type, string Assembly, string MetadataName, int Members);

internal sealed record ProvidedValue(string Key, ValueRole Role);

internal sealed record StoreValues(string Store, EquatableArray<ValueModel> Values);

/// <summary>An <c>ORMap</c> whose values violate its constraint.</summary>
internal sealed record InvalidMap(string Fault, string Advice, string Path, TextSpan Span, LinePositionSpan Lines)
{
    public Diagnostic ToDiagnostic() =>
        Diagnostic.Create(Rules.Descriptors.InvalidMapValue, Location.Create(Path, Span, Lines), Fault, Advice);
}

/// <summary>The types that a project or a file puts into CRDTs, and their codecs.</summary>
internal sealed record ProjectValues(
    EquatableArray<ValueModel> Values = default,
    EquatableArray<ProvidedValue> Provided = default,
    EquatableArray<InvalidMap> InvalidMaps = default,
    EquatableArray<StoreValues> Stores = default)
{
    public static readonly ProjectValues None = new();

    /// <summary>Generated layouts decide the order in a CRDT and the bytes of a saved state, so they are part of a store's rules.</summary>
    public string AddLayoutsTo(string rules, string store)
    {
        var signatures = Stores.Where(found => found.Store == store).SelectMany(static found => found.Values)
            .Where(value => value.Codec is not null && !Provided.Any(provided => provided.Key == value.Key))
            .Select(static value => value.Signature).ToList();
        return signatures.Count == 0 ? rules : StableHash.Of([rules, .. signatures]);
    }
}
