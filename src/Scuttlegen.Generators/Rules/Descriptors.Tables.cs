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

    public static readonly DiagnosticDescriptor UncheckedValidation = Error(
        RuleIds.UncheckedValidation, Usage,
        "Validation attribute or right is not enforced by the store",
        "The store does not enforce {0} of '{1}', because {2}: {3}",
        "Most validation attributes of a row become guards. Any other rule can be passed by a device that does not use your form.");

    public static readonly DiagnosticDescriptor ActionValidation = Warning(
        RuleIds.ActionValidation, Usage,
        "Validation attribute on an action is not enforced",
        "The store cannot enforce {0} of '{1}' in the action '{2}', because {3}: write a [Guard], and remove the attribute",
        "A store checks the validation attributes of an action when it is dispatched, and an authority checks them again.");

    public static readonly DiagnosticDescriptor HiddenIndex = ErrorOf(
        InvalidTable,
        "The index '{0}' of '{1}' is named like a method of Table, which runs instead if the arguments fit: set another Name");

    public static readonly DiagnosticDescriptor InvalidRights = Error(
        RuleIds.InvalidRights, Usage,
        "Rights of an action are missing or cannot be enforced",
        "'{0}' cannot check who dispatches '{1}': {2}",
        "[DispatchedBy] generates a guard that asks the state's AccessControl. RequireRights demands it of every action.");

    public static readonly DiagnosticDescriptor UnseenAttribute = Error(
        RuleIds.UnseenAttribute, Usage,
        "Attribute from another source generator is not followed",
        "Generated code does not follow {0} of '{1}', because another source generator adds it or a part of it: {2}",
        "The source generators of one build do not see each other's output.");

    public static readonly DiagnosticDescriptor SharedReasonKind = Error(
        RuleIds.SharedReasonKind, Wire,
        "Two reasons have the same kind",
        "The reasons '{0}' and '{1}' both have the kind \"{2}\", so As<T>() reads one as the other: give the newer one its own, "
        + "as in [Reason(\"…\")]",
        "A reason is stored and sent with its kind, which is the simple name of its type by default.");

    public static readonly DiagnosticDescriptor ChangedTableRules = Error(
        RuleIds.ChangedTableRules, Wire,
        "Rules of a released table have changed",
        "The table '{0}' was released with \"{1}\" and has \"{2}\" now, so logged updates would gain or lose their effect: restore the "
        + "rules and write the new one as a [Guard(Since = …)], or, if no logged update is concerned, remove the table's line from "
        + "WireContract.Shipped.txt",
        "A store without an authority judges all logged updates again by the rules of the running build.");
}
