using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Tables;

/// <summary>
/// The rules of a row as a store enforces them: those of Scuttlegen 0.4.0, and their corrections from the store's <c>AllRulesSince</c> on.
/// Their texts name members by position, so that renaming them changes nothing.
/// </summary>
internal sealed class TableRules
{
    /// <summary>Stands between the two parts in the text of a table's rules. The version follows.</summary>
    public const string Since = "; since version ";

    private readonly RowShape _shape;
    private readonly RowShape _formerShape;
    private readonly List<string> _former;

    public TableRules(INamedTypeSymbol row, Compilation compilation)
    {
        _shape = new RowShape(row, compilation);
        _formerShape = new RowShape(row, compilation, isFormer: true);
        _former = [.. TextsOf(_formerShape, [])];
        Corrections = RowCorrections.Generated(_shape);

        // A store of 0.4.0 that saw no rule in a library's row did not ask the row at all.
        if (_former.Count > 0) return;
        Corrections.AddRange(_shape.Members
            .SelectMany(
                (member, position) => ValidationRules.Former(row, member).Select(rule => new RowCorrection(position, member, rule.Text)))
            .Except(Corrections).ToList());
    }

    public List<RowCorrection> Corrections { get; }

    /// <summary>Whether a store of 0.4.0 checked the result of each action.</summary>
    public bool HasFormerChecks => _former.Count > 0;

    /// <summary>The former rules on the result of an action. The generator and the analyzer get the same texts.</summary>
    public IEnumerable<string> ResultTexts => TextsOf(_formerShape, _shape.IsOfOtherAssembly ? [] : Corrections);

    /// <summary>The same, as the analyzer of 0.4.0 listed them: with the rules whose constants its generator did not see.</summary>
    public IEnumerable<string> ListedTexts => _former;

    /// <summary>The former rules on added rows.</summary>
    public IEnumerable<string> InitialTexts =>
        Enumerable.Range(0, _formerShape.Members.Count).Where(_formerShape.MustBeginWithDefault)
            .Select(static i => $"{Place(i)} {RowCorrection.Lock}");

    public IEnumerable<string> CorrectionTexts =>
        Corrections.Select(static correction => $"{Place(correction.Position)} {correction.Text}");

    /// <summary>The guards that check the table after each action that may change it.</summary>
    public IEnumerable<GuardModel> ResultGuards(SliceModel slice, int since)
    {
        var isCorrected = since > 0 && Corrections.Exists(static correction => !correction.IsLock);
        if (HasFormerChecks && !(isCorrected && since == 1))
            yield return Guard(_former, "CheckResult", isCorrected ? new VersionRange(1, since - 1) : VersionRange.All);
        if (isCorrected) yield return Guard(_former.Concat(CorrectionTexts), "CheckAllRules", VersionRange.All with { Since = since });

        GuardModel Guard(IEnumerable<string> texts, string method, VersionRange versions) => GuardModel.Generated(
            string.Join("; ", texts), slice, "object", $"{TableTypes.Code}{method}(before.{slice.Access}, result.{slice.Access})") with
        {
            IsOnResult = true,
            Versions = versions,
        };
    }

    /// <summary>Reports each rule of the row that a store does not enforce, although this version of the generator could.</summary>
    /// <param name="store">The store.</param>
    /// <param name="isEdited">Whether the table has generated edits.</param>
    /// <param name="table">Where to report the members of a library's row.</param>
    /// <param name="problems">Takes the findings.</param>
    public void ReportUnenforced(StoreModel store, bool isEdited, Location? table, Problems problems)
    {
        var library = _shape.Row.ContainingAssembly;
        var owner = _shape.IsOfOtherAssembly ? _shape.Row.Name + "." : "";
        foreach (var missing in _shape.IsOfOtherAssembly ? FindMissingInLibrary() : [])
        {
            problems.Add(
                Descriptors.UncheckedValidation, PlaceOf(missing), $"[{missing.Name}]", owner + missing.Member.Symbol.Name,
                $"the build of '{library.Name}' has not followed it", "heed the warnings of that build");
        }

        if (store.AllRulesSince > 0) return;
        foreach (var kept in Corrections.Where(correction => isEdited || !correction.IsLock))
            problems.Add(UndatedRules.Describe(store, PlaceOf(kept), kept.Name, owner + kept.Member.Symbol.Name));

        Location? PlaceOf(RowCorrection rule) => rule.Member.Symbol.Locations.FirstOrDefault(static place => place.IsInSource) ?? table;
    }

    /// <summary>
    /// The declared rules that a library's generated code lacks. Its form lacks those with a constant that it did not see.
    /// </summary>
    private IEnumerable<RowCorrection> FindMissingInLibrary()
    {
        var marked = RowCorrections.Generated(_shape);
        var unseen =
            from position in Enumerable.Range(0, _shape.Members.Count)
            let member = _shape.Members[position]
            from property in _shape.Form?.GetMembers(member.Symbol.Name) ?? []
            let copied = property.GetAttributes().SelectMany(static attribute => attribute.AttributeClass.WithBases())
            from rule in ValidationRules.Former(_shape.Row, member)
            where rule.IsMet != "true" && !copied.Any(type => type.Name == rule.Name + "Attribute")
            select new RowCorrection(position, member, rule.Text);
        return RowCorrections.Declared(_shape).Union(unseen)
            .Where(missing => !marked.Exists(known => known.Position == missing.Position && known.Name == missing.Name));
    }

    /// <param name="shape">The row.</param>
    /// <param name="corrections">
    /// A correction with another text than the attribute's has a constant from another generator. Only the analyzer would see its value.
    /// </param>
    private static IEnumerable<string> TextsOf(RowShape shape, List<RowCorrection> corrections)
    {
        var names = shape.Members.Select(static member => member.Symbol.Name).ToList();
        var unique = shape.Indexes.Where(static index => index.IsUnique)
            .Select(index => $"Unique({string.Join(", ", index.Members.Select(name => Place(names.IndexOf(name))))})");
        return shape.Members
            .SelectMany((member, i) => ValidationRules.Former(shape.Row, member)
                .Where(rule => !corrections.Exists(late => late.Position == i && late.Name == rule.Name && late.Text != rule.Text))
                .Select(rule => $"{Place(i)} {rule.Text}"))
            .Concat(unique).OrderBy(static rule => rule, StringComparer.Ordinal);
    }

    private static string Place(int position) => "@" + Defaults.Literal(position);
}
