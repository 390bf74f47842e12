using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Values;

/// <summary>Says why a CRDT cannot hold a type.</summary>
internal sealed class ValueFindings(Compilation compilation, AnalyzerOptions options)
{
    private const string Unordered = "the register knows no order of its values; "
        + "hold a number, string, time or Version, or a tuple or record of these without IComparable, "
        + "or pass a codec with the right order to ValueCodec.Provide";

    private readonly PrivateFields _privateFields = new(compilation, options);
    private readonly Lazy<ILookup<string, string>> _generated = new(() =>
        ValueManifest.Read(compilation.Assembly).ToLookup(static entry => entry.Key, static entry => entry.Text, StringComparer.Ordinal));

    // The types that add to a base type, by the name of that.
    private readonly Lazy<ILookup<string, string>> _derived = new(() => (
        from type in compilation.GetSymbolsWithName(static _ => true, SymbolFilter.Type).OfType<INamedTypeSymbol>()
        where type.BaseType is { SpecialType: SpecialType.None, IsAbstract: false }
        select type).ToLookup(static type => TypeNames.InCode(type.BaseType!), static type => type.Name, StringComparer.Ordinal));

    private ProjectUses Uses => ProjectUses.Of(compilation);

    public IEnumerable<Diagnostic> In(SyntaxTree file) => Report(Uses.In(file), FindRefusal)
        .Concat(Report(Uses.In(file), use => ValueExtractor.Of(use.Type, compilation).MutablePart, Descriptors.MutableValue));

    public IEnumerable<Diagnostic> OfStore(INamedTypeSymbol store)
    {
        var place = Attributes.LocationOf(Attributes.Find(store, Attributes.Store));
        var unplaced = HeldValues.OfStore(store, compilation)
            .Where(use => FindRefusal(use) is not null && !Uses.Of(use.Type, use.Role).Any());
        return Report(unplaced.Select(use => new PlacedUse(use, place, IsDirect: false)), FindRefusal);
    }

    /// <summary>The findings that need the finished project. While one types, the generated code may be stale.</summary>
    public IEnumerable<Diagnostic> AtEnd() =>
        Report(Uses.All, use => FindRefusal(use) is null ? FindUnseen(use.Type) ?? FindDerived(use.Type) : null);

    /// <summary>Reports each type once, and at its CRDT if the project names that.</summary>
    private IEnumerable<Diagnostic> Report(
        IEnumerable<PlacedUse> uses, Func<ValueUse, string?> findReason, DiagnosticDescriptor? rule = null) =>
        from placed in uses
        where placed.Use.IsHeld
        let reason = findReason(placed.Use)
        where reason is not null && !IsProvided(placed.Use.Type)
        where placed.IsDirect || !Uses.Of(placed.Use.Type, placed.Use.Role).Any(static other => other.IsDirect)
        group placed.Place by (Type: RuntimeTypes.InMessage(placed.Use.Type), Reason: reason) into same
        select Diagnostic.Create(rule ?? Descriptors.UnsupportedValue, same.First(), same.Key.Type, same.Key.Reason);

    private bool IsProvided(ITypeSymbol type) =>
        Uses.Provides(type, ValueRole.ProvidedItself) || Uses.Provides(type, ValueRole.ProvidedCodec);

    private string? FindRefusal(ValueUse use)
    {
        var model = ValueExtractor.Of(use.Type, compilation);
        var refusal = model.Earlier.Count > 0 ? FindRival(use.Type, model) : model.Refusal ?? FindPrivateData(model);
        if (refusal is not null) return refusal;
        return use.Role == ValueRole.Ordered && !model.HasOrder ? Unordered : null;
    }

    private string? FindPrivateData(ValueModel model) =>
        model.ForeignTypes.Select(_privateFields.FindLoss).FirstOrDefault(static loss => loss is not null);

    private string? FindRival(ITypeSymbol type, ValueModel model)
    {
        var entries = ValueManifest.Of(type, compilation).Where(static entry => entry.IsGenerated).ToList();
        if (model.Codec is not null) entries.Add(new ManifestEntry(compilation.Assembly.Name, model.Type, model.Signature));
        if (entries.Find(entry => entry.Text != entries[0].Text) is not { } rival) return null;
        return $"'{entries[0].Assembly}' writes it as {entries[0].Text}, and '{rival.Assembly}' as {rival.Text}; "
            + "build both against one version of it, and declare its [GossipCodec] in a project that both refer to";
    }

    private string? FindUnseen(ITypeSymbol type)
    {
        var model = ValueExtractor.Of(type, compilation);
        if (model.Codec is null || _generated.Value[model.Key].Contains(model.Signature, StringComparer.Ordinal)) return null;
        return "the type or this use depends on generated code, which Scuttlegen's generator does not see; if another generator adds "
            + $"members, {CodecAdvice.For(type)}, and otherwise write typeof(GSet<{RuntimeTypes.InMessage(type)}>) in a C# file";
    }

    private string? FindDerived(ITypeSymbol type) => (
        from part in ValueExtractor.Of(type, compilation).Codec?.Objects ?? default
        where part.MayBeDerived
        from derived in _derived.Value[part.Type].OrderBy(static name => name, StringComparer.Ordinal)
        select $"a codec of '{TypeNames.InContract(part.Type)}' refuses the derived type '{derived}'; "
            + "make the base type abstract, and name its cases with [GossipUnion]").FirstOrDefault();
}
