using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Guards;

/// <summary>SCUT0043: a guard checks a deadline by the sender's clock.</summary>
internal sealed class DeviceClockRule() : GuardRule(Descriptor)
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.GuardTrustsClock,
        "Guard checks a deadline by the sender's clock",
        "{0} checks a deadline with '{1}' ({2}), which the sender's device sets; "
            + "use 'context.ServerTime', the time of the verdict",
        RuleDescriptor.Usage,
        DiagnosticSeverity.Info,
        isEnabledByDefault: true,
        description: "A device with a slow clock passes the check, however late its update reaches the server.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.GuardTrustsClock));

    private static readonly Regex Present = new("^(Now|UtcNow|At|Time|Timestamp|When|SentAt|.+edAt)$");
    private static readonly Regex Deadline = new("Deadline|Expir|Closes|Closing|Cutoff|Until|EndsAt|OpensAt");

    protected override bool Concerns(AttributeData store) => AuthorityStores.Sets(store, "HasAuthority");

    protected override IMemberReferenceOperation? FindTrusted(Check check, Frame frame, Reading reading)
    {
        if (!check.IsOrder)
            return null;

        var members = MembersIn(check.Value, frame, reading).Concat(MembersIn(check.Other, frame, reading))
            .ToLookup(one => reading.RootsOf(one.Use, one.Frame), static one => one.Use.Member);

        // Comparing the clock with the action alone only validates input.
        var isValidation = members.Contains(Roots.Action) && !members.Contains(Roots.State);
        var hasDeadline = members[Roots.State].Any(static member => Deadline.IsMatch(member.Name));
        return MembersIn(check.Value, frame, reading).FirstOrDefault(one => reading.RootsOf(one.Use, one.Frame) switch
        {
            Roots.Context => one.Use.Member.Name == "Timestamp" && !isValidation,
            Roots.Action => hasDeadline && Present.IsMatch(one.Use.Member.Name),
            _ => false,
        }).Use;
    }
}
