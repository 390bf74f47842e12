using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Rules;

/// <summary>Rules on tables, and on who may dispatch an action.</summary>
internal static partial class Descriptors
{
    public static readonly DiagnosticDescriptor InvalidTable = Error(
        RuleIds.InvalidTable, Usage,
        "Row, index or table is not valid",
        "'{0}' cannot be {1}: {2}",
        "A row is a sealed partial record whose first member is its key. Tables with edits or rules are members of the root state.");

    public static readonly DiagnosticDescriptor UncheckedValidation = Warning(
        RuleIds.UncheckedValidation, Usage,
        "Validation attribute is not enforced by the store",
        "The store does not enforce {0} of '{1}', because {2}: write the rule as a [Guard]",
        "Most validation attributes of a row become guards. Any other rule can be passed by a device that does not use your form.");

    public static readonly DiagnosticDescriptor InvalidRights = Error(
        RuleIds.InvalidRights, Usage,
        "Rights of an action are missing or cannot be enforced",
        "'{0}' cannot check who dispatches '{1}': {2}",
        "[DispatchedBy] generates a guard that asks the state's AccessControl. RequireRights demands it of every action.");

    public static readonly DiagnosticDescriptor ChangedTableRules = Error(
        RuleIds.ChangedTableRules, Wire,
        "Rules of a released table have changed",
        "The table '{0}' was released with \"{1}\" and has \"{2}\" now, so logged updates would gain or lose their effect: restore the "
        + "rules and write the new one as a [Guard(Since = …)], or, if no logged update is concerned, remove the table's line from "
        + "WireContract.Shipped.txt",
        "A store without an authority judges all logged updates again by the rules of the running build.");
}
