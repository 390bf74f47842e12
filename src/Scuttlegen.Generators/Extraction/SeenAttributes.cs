using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Extraction;

/// <summary>One attribute that decides what is generated for a declaration.</summary>
/// <param name="Owner">The type, member or method that has it.</param>
/// <param name="IsRepeated">Whether generated code repeats its arguments as text.</param>
internal sealed record SeenAttribute(ISymbol Owner, AttributeData Data, bool IsRepeated)
{
    public string Name => ValidationRules.NameOf(Data);

    /// <summary>Its entry if generated code repeats the arguments, whatever their values are.</summary>
    public string RepeatedEntry => $"{Owner.Name}[{Name}]";

    /// <summary>Its entry in the generator's record; <see langword="null"/> if the generator cannot follow it.</summary>
    public string? Entry
    {
        get
        {
            if (LateArguments.AreIn(Data)) return IsRepeated ? RepeatedEntry : null;
            var arguments = Data.ConstructorArguments.Select(AttributeCode.Of)
                .Concat(Data.NamedArguments.Select(static argument => argument.Key + AttributeCode.Of(argument.Value)));
            return RepeatedEntry + StableHash.Fnv1A(string.Join(",", arguments)).ToString("x8", CultureInfo.InvariantCulture);
        }
    }
}

/// <summary>
/// Lists the attributes that decide what is generated for a declaration. The generator records them, and
/// <see cref="LateDeclarationAnalyzer"/> compares that record with the finished compilation.
/// </summary>
internal static class SeenAttributes
{
    public static IEnumerable<string> EntriesOf(ISymbol declared, Compilation compilation)
    {
        var isAction = Attributes.Find(declared, Attributes.Action) is not null;
        return Of(declared, compilation).Select(static attribute => attribute.Entry).OfType<string>()
            .Concat(isAction ? ActionExtractor.Supertypes((INamedTypeSymbol)declared).Select(EntryOfSupertype) : [])
            .OrderBy(static entry => entry, StringComparer.Ordinal);
    }

    public static string EntryOfSupertype(string type) => ":" + StableHash.Fnv1A(type).ToString("x8", CultureInfo.InvariantCulture);

    public static IEnumerable<SeenAttribute> Of(ISymbol declared, Compilation compilation)
    {
        foreach (var data in declared.GetAttributes().Where(static data => IsOurs(data) && !Rights.IsRight(data)))
            yield return new(declared, data, IsRepeated: false);
        if (declared is not INamedTypeSymbol type) yield break;

        if (Attributes.Find(type, Attributes.Action) is not null)
        {
            foreach (var (owner, data) in Rights.DeclarationsOf(type)) yield return OfRight(owner, data, compilation);
        }

        if (SeenExtractor.StateOf(type) is { } state)
        {
            foreach (var slice in StoreSymbols.SlicesOf(state, type, compilation))
            {
                foreach (var data in Attributes.OfMember(slice).Where(IsOurs))
                    yield return Rights.IsRight(data) ? OfRight(slice, data, compilation) : new(slice, data, IsRepeated: false);
            }
        }

        foreach (var member in TableTypes.IsRow(type) ? new RowShape(type, compilation).Members : [])
        {
            foreach (var attribute in MemberAttributes.Of(type, member))
                yield return new(member.Symbol, attribute.Data, IsRepeated: attribute.Late is not null && !attribute.IsLockOfUnknownValue);
        }
    }

    private static SeenAttribute OfRight(ISymbol owner, AttributeData data, Compilation compilation) =>
        new(owner, data, IsRepeated: Rights.Read(data, owner, compilation).Late is not null);

    private static bool IsOurs(AttributeData data) => data.AttributeClass is { } type && TypeNames.IsOfScuttlegen(type);
}
