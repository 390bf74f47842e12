using System.Collections.Concurrent;
using System.Globalization;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Values;

/// <summary>Lays out a value of a CRDT as a state with <c>AllMembers</c>, whose rules are equal for source and metadata.</summary>
internal sealed class ValueExtractor
{
    private static readonly ConditionalWeakTable<Compilation, ConcurrentDictionary<ITypeSymbol, ValueModel>> Known = new();

    private readonly Compilation _compilation;
    private readonly LayoutExtractor _layout;
    private string? _problem;

    private ValueExtractor(ITypeSymbol type, Compilation compilation)
    {
        _compilation = compilation;
        _layout = new LayoutExtractor(NotNull(type), compilation, new Problems(Note), Insider(compilation), allMembers: true)
        {
            MemberRule = Descriptors.UnsupportedValuePart,
            LaysOutActions = true,
        };
    }

    /// <param name="type">A result of <see cref="RuntimeTypes"/>.</param>
    /// <param name="compilation">The compilation.</param>
    public static ValueModel Of(ITypeSymbol type, Compilation compilation) => Known
        .GetValue(compilation, static _ => new(SymbolEqualityComparer.Default))
        .GetOrAdd(type, key => new ValueExtractor(key, compilation).Extract(key));

    public static StateCodecModel? LayOut(ITypeSymbol type, Compilation compilation) => new ValueExtractor(type, compilation).LayOut();

    public static LayoutExtractor ExtractorOf(ITypeSymbol type, Compilation compilation) => new ValueExtractor(type, compilation)._layout;

    /// <summary>Stands for the generated class: a type of the project that has access to nothing private.</summary>
    public static INamedTypeSymbol Insider(Compilation compilation) => compilation.CreateAnonymousTypeSymbol([], []);

    /// <summary>CRDTs that allow null write it themselves.</summary>
    private static ITypeSymbol NotNull(ITypeSymbol type) =>
        type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable
            ? nullable.TypeArguments[0]
            : type.WithNullableAnnotation(NullableAnnotation.NotAnnotated);

    private ValueModel Extract(ITypeSymbol type)
    {
        var earlier = ValueManifest.Of(type, _compilation).Where(static entry => entry.IsGenerated).Select(static entry => entry.AnyType);
        var model = new ValueModel(RuntimeTypes.KeyOf(type), TypeNames.InCode(type), earlier.ToEquatableArray());
        var limits = new ValueLimits(_compilation);
        if (limits.FindUnnamed([type]) is { } unnamed) return model with { Refusal = unnamed };

        var codec = LayOut();
        var refusal = _problem ?? limits.FindUnnamed(_layout.Types) ?? limits.FindLoss(_layout.Shapes);
        if (codec is null || refusal is not null) return model with { Refusal = refusal };
        var records = _layout.Shapes.Select(static laidOut => laidOut.Type).ToList();
        return model with
        {
            Codec = codec,
            Signature = string.Join(ValueModel.DeclaredBy, DeclaredCodecNames().Prepend(codec.Layout)),
            MutablePart = FindMutableParts().FirstOrDefault(),
            BytesAscend = ByteOrder.FollowsValues(codec, records),
            ComparedParts = MemberOrder.PathsIn(codec, records),
            ForeignTypes = ForeignTypes().ToEquatableArray(),
        };
    }

    private StateCodecModel? LayOut() => _layout.ExtractState() is not { } root ? null : new StateCodecModel(
        "Parts", root, root.Layout, _layout.IsRecursive, CanBeSaved: true,
        _layout.Helpers.ToEquatableArray(), _layout.Objects.ToEquatableArray());

    private IEnumerable<string> DeclaredCodecNames() => _layout.Types
        .Select(type => DeclaredCodecs.In(_compilation).Find(type, out _)).OfType<INamedTypeSymbol>()
        .Select(RuntimeTypes.KeyOf).OrderBy(static name => name, StringComparer.Ordinal);

    private IEnumerable<string> FindMutableParts()
    {
        foreach (var (type, shape) in _layout.Shapes.Where(static laidOut => laidOut.Type.IsReferenceType))
        {
            foreach (var member in shape.Members.Where(static member => member.IsMutable))
                yield return $"'{type.Name}.{member.Symbol.Name}' can be set; make it a property with an init accessor";
        }

        foreach (var array in _layout.Types.OfType<IArrayTypeSymbol>())
        {
            var advice = $"use ImmutableArray<{RuntimeTypes.InMessage(array.ElementType)}>";
            yield return $"the items of an array can be set; {AdviceText.WithImports(advice)}";
        }
    }

    private IEnumerable<ForeignType> ForeignTypes() =>
        from laidOut in _layout.Shapes
        let type = laidOut.Type
        where type.IsReferenceType || !TypeNames.Assembly(type).IsPlatform
        where !SourceView.HierarchyOf(type).TrueForAll(new SourceView(_compilation.Assembly).IsOwn)
        select new ForeignType(
            TypeNames.InSignature(type), type.ContainingAssembly.Name, TypeNames.Metadata(type), laidOut.Shape.Members.Count);

    private void Note(Diagnostic problem)
    {
        if (problem.Severity >= DiagnosticSeverity.Warning) _problem ??= problem.GetMessage(CultureInfo.InvariantCulture);
    }
}
