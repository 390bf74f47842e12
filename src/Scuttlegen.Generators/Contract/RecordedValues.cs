using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Values;

namespace Scuttlegen.Generators.Contract;

/// <summary>A contract's entry for a type argument of a CRDT: <c>Value0:generated(layout)</c> or <c>Value0:provided</c>.</summary>
internal static class RecordedValues
{
    private const string Generated = "generated";
    private const string Provided = "provided";
    private const string OtherBytes = "the two codecs have different bytes, so stored values and those of deployed peers cannot be read";

    // A generic value may hold a CRDT of itself, with ever larger type arguments.
    private const int MaxDepth = 6;

    public static string LabelOf(int argument) => "Value" + argument.ToString(CultureInfo.InvariantCulture);

    /// <param name="crdt">A CRDT, or a type that is nested in one.</param>
    /// <param name="actions">The actions of the compilation.</param>
    /// <param name="open">The values that contain the CRDT.</param>
    public static IEnumerable<LayoutMember> Of(INamedTypeSymbol crdt, DeclaredActions actions, IReadOnlyList<ITypeSymbol> open)
    {
        var values = LibraryCrdts.ValuesOf(crdt);
        for (var i = 0; i < values.Count; i++)
        {
            if (open.Count < MaxDepth && LibraryCrdts.NeedsCodec(values[i]))
                yield return new(LabelOf(i), Describe(values[i], actions, open));
        }
    }

    public static LayoutChange? FindSwitch(LayoutNode shipped, LayoutNode declared, string path) => (shipped, declared) switch
    {
        (AtomNode { Text: Provided }, GroupNode { Word: Generated }) => new(
            path, "was shipped with a provided codec for its values and has a generated one now", OtherBytes,
            "call ValueCodec.Provide as the release did, in this project"),
        (GroupNode { Word: Generated }, AtomNode { Text: Provided }) => new(
            path, "was shipped with a generated codec for its values and does not use it now", OtherBytes,
            "remove the call of ValueCodec.Provide, or correct what SCUT3031 reports"),
        _ => null,
    };

    private static LayoutNode Describe(ITypeSymbol value, DeclaredActions actions, IReadOnlyList<ITypeSymbol> open)
    {
        var compilation = actions.Compilation;
        var plain = RuntimeTypes.Of(value, compilation);
        if (ProjectUses.Of(compilation).Provides(plain, ValueRole.ProvidedCodec)) return new AtomNode(Provided);

        // A value that holds a CRDT of itself is known by its depth.
        var outer = open.ToList().FindIndex(other => SymbolEqualityComparer.Default.Equals(other, value));
        if (outer >= 0) return GeneratedAs(new AtomNode("outer" + (outer + 1).ToString(CultureInfo.InvariantCulture)));

        // The declared type, because the names of a tuple's elements show if two of them change places.
        var codec = ValueExtractor.Of(plain, compilation).Codec is null ? null : ValueExtractor.LayOut(value, compilation);
        if (codec is not null) return GeneratedAs(DeclaredLayout.OfValue(codec, value, actions, open));

        // Only the project that declares the type can lay it out.
        return ValueManifest.Of(plain, compilation).FirstOrDefault(static entry => entry.IsGenerated) is { } other
            ? GeneratedAs(Parse(other.Text))
            : new AtomNode(Provided);
    }

    private static LayoutNode Parse(string signature) =>
        LayoutParser.Parse(ValueModel.LayoutIn(signature), 0, out _) ?? new AtomNode("unknown");

    private static GroupNode GeneratedAs(LayoutNode layout) => new(Generated, '(', [new(null, layout)]);
}
