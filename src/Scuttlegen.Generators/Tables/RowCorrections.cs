using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Tables;

/// <summary>A rule of a row that Scuttlegen 0.4.0 missed or misread. A store follows it from its <c>AllRulesSince</c> on.</summary>
/// <param name="Text">The attribute with the arguments that decide.</param>
internal sealed record RowCorrection(int Position, ShapeMember Member, string Text)
{
    public const string Lock = "Editable(false)";

    public string Name => Text.Substring(0, Text.IndexOf('('));

    public bool IsLock => Text == Lock;
}

/// <summary>Finds where the rules of a row differ from those by which Scuttlegen 0.4.0 has judged released logs.</summary>
internal static class RowCorrections
{
    /// <summary>The generated form marks each corrected member with this attribute.</summary>
    public const string Mark = "CorrectedRulesAttribute";

    /// <summary>The corrections that follow from the declaration, as this compilation shows it.</summary>
    public static List<RowCorrection> Declared(RowShape shape) => [.. shape.Members.SelectMany((member, position) =>
    {
        var former = ValidationRules.Former(shape.Row, member);
        var texts = ValidationRules.Of(shape.Row, member, Problems.Ignored)
            .Where(rule => rule.IsMet != "true" && !former.Contains(rule)).Select(static rule => rule.Text);
        return (shape.FindMissedLock(position) is null ? texts : texts.Append(RowCorrection.Lock))
            .Select(text => new RowCorrection(position, member, text));
    })];

    /// <summary>
    /// The corrections that the row's generated code has. Only its marks show which constants the generator could not see. Before the code
    /// is generated, the declaration shows that.
    /// </summary>
    public static List<RowCorrection> Generated(RowShape shape) => shape.Form is not { } form ? Declared(shape) :
    [
        .. from position in Enumerable.Range(0, shape.Members.Count)
           from property in form.GetMembers(shape.Members[position].Symbol.Name)
           from mark in property.GetAttributes()
           where mark.AttributeClass.Is("Scuttlegen.Runtime", Mark)
           from text in mark.Strings()
           select new RowCorrection(position, shape.Members[position], text),
    ];
}
