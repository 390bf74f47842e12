using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Extraction;

internal sealed partial class LayoutExtractor
{
    private const string Collections = "System.Collections.Immutable";
    private const string UseImmutableArray = "use ImmutableArray<T>";

    /// <summary>How the type goes over the wire, or <see langword="null"/> after the reason was reported.</summary>
    /// <param name="isMember">
    /// Whether it is the type of a member, which in code oblivious of nullability may be null. What collections hold there may not:
    /// their type arguments could not say so.
    /// </param>
    private WireType? Classify(ITypeSymbol type, bool isMember = false)
    {
        type = CrdtTypes.WithDeltaAsClass(type);
        if (type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable)
        {
            var inner = Classify(nullable.TypeArguments[0]);
            if (inner is SequenceType { Shape: SequenceShape.ImmutableArray } or BytesType { Shape: BytesShape.ImmutableArray })
            {
                FailMember(type, "its null and a default array would be one and the same on the wire", "use ImmutableArray<T> without '?'");
                return null;
            }

            return inner is null ? null : new NullableType(inner.Name + "?", inner, IsValueType: true);
        }

        if (ClassifyNotNull(type) is not { } wire) return null;
        return type.IsReferenceType
            && (type.NullableAnnotation == NullableAnnotation.Annotated || (isMember && type.NullableAnnotation == NullableAnnotation.None))
            ? new NullableType(wire.Name + "?", wire, IsValueType: false)
            : wire;
    }

    private WireType? ClassifyNotNull(ITypeSymbol type)
    {
        Types.Add(type);
        switch (type.TypeKind)
        {
            case TypeKind.Error when CrdtTypes.IsDelta(type):
                return ClassifyCodec((INamedTypeSymbol)type, out _);
            case TypeKind.Error:
            case TypeKind.Class when Values.MapValues.IsInvalid(type):
                _failed = true; // the compiler has said why
                return null;
            case TypeKind.Enum:
                var underlying = (ScalarType)ScalarTypes.Find(((INamedTypeSymbol)type).EnumUnderlyingType!)!;
                return new EnumType(TypeNames.InCode(type), underlying);
            case TypeKind.Array:
                return ClassifyArray((IArrayTypeSymbol)type);
        }

        if (type.SpecialType == SpecialType.System_String) return new TextType();
        if (ScalarTypes.Find(type) is { } scalar)
        {
            // Its kind and a hidden flag for the repeated hour of a clock change are part of a local time. A URI may be of a derived type, or have
            // been told to leave its path as it is.
            if (type.SpecialType == SpecialType.System_DateTime || scalar is MeasuredType { Method: "Uri" }) RoundTripsExactly = false;
            return scalar;
        }

        if (type is not INamedTypeSymbol named || type.TypeKind is not (TypeKind.Class or TypeKind.Struct or TypeKind.Interface))
        {
            var (reason, wayOut) = Refusals.Explain(type, isInState: store is not null);
            FailMember(type, reason, wayOut);
            return null;
        }

        if (TableTypes.IsTable(named) || TableTypes.IsPatch(named)) return ClassifyTableOrPatch(named);
        return ClassifyCollection(named, out var isCollection) is { } collection ? collection
            : isCollection ? null
            : ClassifyCodec(named, out var hasCodec) is { } codec ? codec
            : hasCodec ? null
            : FindQueueShape(named) is { } shape ? ClassifyQueue(named, shape)
            : store is null && KnownCollections.Of(named) is { OnWire: { } like } kind ? ClassifyActionCollection(named, like, kind)
            : ClassifyObject(named);
    }

    // A declared codec comes first, because stored actions hold these types through one.
    private HelperType? ClassifyActionCollection(INamedTypeSymbol type, string counterpart, CollectionKind kind)
    {
        RoundTripsExactly = false;
        var filled = kind.ReadAs is { } name ? new MutableClass(name, kind.IsWrapper) : null;
        if (type.TypeArguments is [var key, var value]) return Map(type, counterpart, key, value, filled);
        if (counterpart != "ImmutableList") return Set(type, counterpart, type.TypeArguments[0], filled);
        var mayBeSet = type.OriginalDefinition.SpecialType == SpecialType.System_Collections_Generic_ICollection_T;
        return Sequence(type, mayBeSet ? SequenceShape.ReadOnlyCollection : SequenceShape.List, "ListOf", type.TypeArguments[0], filled);
    }

    private WireType? ClassifyArray(IArrayTypeSymbol type)
    {
        RoundTripsExactly = false;
        if (type.Rank != 1)
        {
            FailMember(type, "it has more than one dimension", UseImmutableArray + " of ImmutableArray<T>");
            return null;
        }

        if (Block(type, type.ElementType, BytesShape.Array) is { } block) return block;
        return Sequence(type, SequenceShape.Array, "ArrayOf", type.ElementType);
    }

    private WireType? ClassifyCollection(INamedTypeSymbol type, out bool isCollection)
    {
        isCollection = type.TypeArguments.Length > 0;
        if (!isCollection) return null;
        var definition = type.OriginalDefinition;
        var argument = type.TypeArguments[0];
        if (definition.Is(Collections, "ImmutableArray`1"))
        {
            return Block(type, argument, BytesShape.ImmutableArray) is { } array
                ? array
                : Sequence(type, SequenceShape.ImmutableArray, "ImmutableArrayOf", argument);
        }

        if (definition.Is(Collections, "ImmutableList`1")) return Sequence(type, SequenceShape.List, "ImmutableListOf", argument);
        if (definition.Is("System", "ReadOnlyMemory`1") && Block(type, argument, BytesShape.Memory) is { } memory)
        {
            RoundTripsExactly = false;
            return memory;
        }

        if (FindReadOnly(type) is var (word, shape))
        {
            RoundTripsExactly = false;
            return Sequence(type, shape, word, argument);
        }

        foreach (var (name, factory) in new[] { ("ImmutableHashSet`1", "ImmutableHashSet"), ("ImmutableSortedSet`1", "ImmutableSortedSet") })
        {
            if (definition.Is(Collections, name)) return Set(type, factory, argument);
        }

        foreach (var (name, factory) in new[] { ("ImmutableDictionary`2", "ImmutableDictionary"), ("ImmutableSortedDictionary`2", "ImmutableSortedDictionary") })
        {
            if (definition.Is(Collections, name)) return Map(type, factory, argument, type.TypeArguments[1]);
        }

        isCollection = false;
        return null;
    }

    /// <summary>The interfaces through which nobody can change a sequence. Receivers get an array.</summary>
    private static (string Name, SequenceShape Shape)? FindReadOnly(INamedTypeSymbol type) =>
        type.OriginalDefinition.SpecialType switch
        {
            SpecialType.System_Collections_Generic_IReadOnlyList_T => ("ListOf", SequenceShape.ReadOnlyList),
            SpecialType.System_Collections_Generic_IReadOnlyCollection_T => ("CollectionOf", SequenceShape.ReadOnlyCollection),
            SpecialType.System_Collections_Generic_IEnumerable_T => ("SequenceOf", SequenceShape.Enumerable),
            _ => null,
        };

    private static BytesType? Block(ITypeSymbol type, ITypeSymbol element, BytesShape shape)
    {
        if (element.SpecialType == SpecialType.System_Byte) return new BytesType(TypeNames.InCode(type), shape);
        return ScalarTypes.FindBlockNumber(element) is { } number ? new BytesType(TypeNames.InCode(type), shape, number) : null;
    }

    private HelperType? Sequence(
        ITypeSymbol type, SequenceShape shape, string prefix, ITypeSymbol elementType, MutableClass? filled = null) =>
        Helper(type, prefix + WordFor(elementType), helper => Classify(elementType) is { } element
            ? new SequenceType(TypeNames.InCode(type), helper, shape, element) { Class = filled }
            : null);

    private HelperType? Set(INamedTypeSymbol type, string factory, ITypeSymbol elementType, MutableClass? filled = null)
    {
        // The comparer that a collection brings along is not on the wire.
        RoundTripsExactly = false;
        return Helper(type, "SetOf" + WordFor(elementType), helper => Classify(elementType) is { } element
            ? new SetType(TypeNames.InCode(type), helper, factory, SortOrders.ComparerFor(elementType, element, factory), element)
            {
                Class = filled,
            }
            : null);
    }

    private HelperType? Map(INamedTypeSymbol type, string factory, ITypeSymbol keyType, ITypeSymbol valueType, MutableClass? filled = null)
    {
        RoundTripsExactly = false;
        return Helper(type, "MapOf" + WordFor(keyType) + "To" + WordFor(valueType), helper =>
            Classify(keyType) is { } key && Classify(valueType) is { } value
                ? new MapType(TypeNames.InCode(type), helper, factory, SortOrders.ComparerFor(keyType, key, factory), key, value)
                {
                    Class = filled,
                }
                : null);
    }

    private HelperType? Helper(ITypeSymbol type, string name, Func<string, HelperType?> create)
    {
        var typeName = KeyOf(TypeNames.InCode(type));
        if (_helpersByType.TryGetValue(typeName, out var known)) return known;
        var slot = Helpers.Count;
        Helpers.Add(null!);
        if (create(NewHelper(name)) is not { } helper)
        {
            Helpers.RemoveAt(slot);
            return null;
        }

        // While its elements were laid out, a type that contains itself may have asked for the same helper.
        if (_helpersByType.TryGetValue(typeName, out known))
        {
            Helpers.RemoveAt(slot);
            return known;
        }

        return _helpersByType[typeName] = Helpers[slot] = helper;
    }

    private CodecType? ClassifyCodec(INamedTypeSymbol type, out bool hasCodec)
    {
        hasCodec = true;
        var name = TypeNames.InCode(type);
        if (!LaysOutActions && Attributes.FindKind(type) is not null)
        {
            if (NoteRecursion(name)) return new CodecType(name, "^" + TypeNames.InText(type), "ActionCodec");
            if (LayOutNestedAction(type) is { } layout) return new CodecType(name, layout, "ActionCodec");
            FailMember(type, "it is an action that has no codec", $"correct what is reported at '{type.Name}'");
            return null;
        }

        if (DeclaredCodecs.In(compilation).Find(type, out var rival) is { } codec)
        {
            RoundTripsExactly = false;
            if (rival is null) return new CodecType(name, "codec(" + TypeNames.InText(type) + ")", "DeclaredCodec", TypeNames.InCode(codec));
            FailMember(
                type, $"'{codec.ContainingAssembly.Name}' and '{rival.ContainingAssembly.Name}' declare different codecs for it",
                $"choose one in this project, [assembly: GossipCodec<{TypeNames.Short(type)}, {TypeNames.Short(codec)}>]");
            return null;
        }

        if (HasOwnCodec(type))
        {
            // What a codec of the user's own keeps of a value is not for us to know.
            RoundTripsExactly = false;
            return new CodecType(name, "codec(" + TypeNames.InText(type) + ")", "CborCodec");
        }

        hasCodec = false;
        return null;
    }

    public static bool HasOwnCodec(INamedTypeSymbol type) =>
        CrdtTypes.IsState(type) || CrdtTypes.IsDelta(type)
        || type.AllInterfaces.Any(i =>
            i.OriginalDefinition.Is("Scuttlegen.Wire", "ICborCodec`1") && SymbolEqualityComparer.Default.Equals(i.TypeArguments[0], type));

    /// <summary>Whether the type is always written in one way, so that no declared codec is used for it.</summary>
    public static bool HasFixedForm(ITypeSymbol type) =>
        type is IArrayTypeSymbol || type.TypeKind == TypeKind.Enum || type.SpecialType == SpecialType.System_String || ScalarTypes.Find(type) is not null
        || Attributes.FindKind(type) is not null || TableTypes.IsTable(type) || TableTypes.IsPatch(type)
        || (type is INamedTypeSymbol named && FindReadOnly(named) is not null)
        || IdentityExtractor.ImmutableCollections.Any(name => type.OriginalDefinition.Is(Collections, name));

    // Its own model has its helpers; here only its layout counts, and whether it leads back.
    private string? LayOutNestedAction(INamedTypeSymbol type)
    {
        if (!SymbolEqualityComparer.Default.Equals(type.ContainingAssembly, compilation.Assembly))
        {
            var external = ActionExtractor.ExtractExternal(type, compilation);
            RoundTripsExactly &= external?.RoundTripsExactly == true;
            return external?.Layout;
        }

        var nested = new LayoutExtractor(type, compilation, Problems.Ignored);
        nested._open.UnionWith(_open);
        if (!ActionExtractor.IsValid(type) || nested.ExtractRoot() is not { } root) return null;
        RoundTripsExactly &= nested.RoundTripsExactly;
        ReadingMayThrow |= nested.ReadingMayThrow;
        IsRecursive |= nested.IsRecursive;
        return TypeNames.InText(type) + root.Layout;
    }

    private HelperType? ClassifyObject(INamedTypeSymbol type)
    {
        if (IsPair(type)) return LayOutPair(type);
        var union = UnionShape.Of(type, _within, compilation);
        if (NoteRecursion(TypeNames.InCode(type)) || union is not null || !CannotBeLaidOut(type)) return LayOut(type, union);
        var (reason, wayOut) = Refusals.Explain(type, isInState: store is not null);
        FailMember(type, reason, wayOut);
        return null;
    }

    private static bool CannotBeLaidOut(INamedTypeSymbol type) =>
        type.IsAbstract || type.IsStatic || type.IsRefLikeType || KnownSyntax.IsNewer(type)
        || type.TypeKind == TypeKind.Interface
        || type.SpecialType != SpecialType.None
        || (!TypeNames.IsTuple(type) && TypeNames.Assembly(type).IsPlatform && type.DeclaringSyntaxReferences.Length == 0);

    private static string WordFor(ITypeSymbol type) => type switch
    {
        IArrayTypeSymbol array => "ArrayOf" + WordFor(array.ElementType),
        INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable => "Nullable" + WordFor(nullable.TypeArguments[0]),
        INamedTypeSymbol { TypeArguments.Length: > 0 } generic => generic.Name + "Of" + string.Concat(generic.TypeArguments.Select(WordFor)),
        { IsReferenceType: true, NullableAnnotation: NullableAnnotation.Annotated } => "Nullable" + type.Name,
        _ => type.Name,
    };
}
