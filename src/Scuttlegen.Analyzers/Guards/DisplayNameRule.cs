using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Guards;

/// <summary>SCUT0041: a guard identifies a person by display name.</summary>
internal sealed class DisplayNameRule() : GuardRule(Descriptor)
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.GuardTrustsName,
        "Guard identifies a person by display name",
        "{0} identifies a person by '{1}' ({2}), which is not unique and can change; "
            + "compare 'Person.Id', or ask 'IsInRole'",
        RuleDescriptor.Usage,
        DiagnosticSeverity.Info,
        isEnabledByDefault: true,
        description: "Two persons may have the same name, and users can often choose their own.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.GuardTrustsName));

    protected override IMemberReferenceOperation? FindTrusted(Check check, Frame frame, Reading reading) =>
        check.IsOrder || !IsBeyondSender(check.Other, frame, reading) ? null : MembersIn(check.Value, frame, reading)
            .Select(static one => one.Use)
            .FirstOrDefault(static use => use.Member.Name == "Name" && IsOfRuntime(use.Member.ContainingType, "Person"));
}
