using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Extraction;

/// <summary>The mark that chooses <see cref="MemberRules.All"/> for all types in an action, a row or a version of a state.</summary>
internal static class AllMembers
{
    /// <summary>Whether an action, a row, or the row of a table's edit has the mark.</summary>
    public static bool IsSetOn(ITypeSymbol type) =>
        (Attributes.FindKind(type) ?? Attributes.Find(TableTypes.RowOf(type) ?? type, Attributes.Row)).Named("AllMembers") is true;

    public static bool IsSetFor(INamedTypeSymbol store, int stateVersion) =>
        Attributes.Find(store, Attributes.Store).Named("AllMembersSince") is int since and > 0 && Math.Max(stateVersion, 1) >= since;

    /// <summary>Says how to set the mark on the action, row or store that holds a codec.</summary>
    public static string AdviceFor(INamedTypeSymbol owner)
    {
        if (Attributes.Find(owner, Attributes.Store) is not { } store)
        {
            return $"set AllMembers = true in the attribute of '{owner.Name}'. If it is released, keep it for the old updates, "
                + $"and set that on a copy with a new {(TableTypes.IsRow(owner) ? "name" : "kind")}";
        }

        return store.Named("StateVersion") is int version and > 0
            ? FormattableString.Invariant(
                $"set StateVersion = {version + 1} and AllMembersSince = {version + 1} on '{owner.Name}', and add a [StateMigration]")
            : $"set AllMembersSince = 1 on '{owner.Name}'";
    }
}
