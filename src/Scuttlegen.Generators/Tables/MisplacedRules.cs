using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Tables;

/// <summary>
/// Reports the rules on fields, and on parameters that do not have a property's exact name. Released logs were judged without them, so
/// they do not become guards.
/// </summary>
internal static class MisplacedRules
{
    /// <param name="types">The types of the row's members, and of their parts.</param>
    public static void Report(RowShape shape, IEnumerable<ITypeSymbol> types, Problems problems)
    {
        var row = shape.Row;
        foreach (var (owner, rule) in RulesIn(row).Where(found => !IsFollowed(shape, found.Owner, found.Rule)))
        {
            var place = owner is IFieldSymbol ? "a field" : "a parameter that does not have the exact name of a member";
            Add(owner, rule, $"it is on {place}", "move it to the property, or, if the table is released, write a [Guard(Since = …)]");
        }

        var parts = types.Where(static type => !TableTypes.IsRow(type) && !TypeNames.Assembly(type).IsPlatform);
        foreach (var (owner, rule) in parts.SelectMany(RulesIn).Where(static found => ValidationRules.Decides(found.Rule)))
            Add(owner, rule, ValidationRules.OnlyOwnMembers, ValidationRules.WriteGuard);

        void Add(ISymbol owner, AttributeData rule, string reason, string wayOut) => problems.Add(
            Descriptors.UncheckedValidation,
            SymbolEqualityComparer.Default.Equals(owner.ContainingType, row) ? Attributes.LocationOf(rule) : row.Locations[0],
            $"[{ValidationRules.NameOf(rule)}]", NameOf(owner), reason, wayOut);
    }

    private static IEnumerable<(ISymbol Owner, AttributeData Rule)> RulesIn(ITypeSymbol type) =>
        from part in type.WithBases()
        from owner in part.InstanceConstructors.SelectMany(static constructor => constructor.Parameters)
            .Concat<ISymbol>(part.GetMembers().OfType<IFieldSymbol>())
        from rule in owner.GetAttributes()
        where ValidationRules.Decides(rule) || new MemberAttribute(rule).IsLock

        // ValidationRules enforces or reports the rules of positional parameters.
        where !part.GetMembers(owner.Name).OfType<IPropertySymbol>().SelectMany(Attributes.OfMember).Contains(rule)
        select (owner, rule);

    /// <summary>Whether the member has that rule anyway. A parameter that is named like no member may fill any.</summary>
    private static bool IsFollowed(RowShape shape, ISymbol owner, AttributeData rule)
    {
        var named = shape.Members.Where(member => member.Symbol.Name.Equals(NameOf(owner), StringComparison.OrdinalIgnoreCase)).ToList();
        return named.Exists(member => member.Symbol.Name == owner.Name)
            || (named.Count > 0 ? named : shape.Members).SelectMany(member => MemberAttributes.Of(shape.Row, member))
                .Any(known => ValidationRules.Describe(known) == ValidationRules.Describe(new(rule)));
    }

    private static string NameOf(ISymbol owner) => ((owner as IFieldSymbol)?.AssociatedSymbol ?? owner).Name;
}
