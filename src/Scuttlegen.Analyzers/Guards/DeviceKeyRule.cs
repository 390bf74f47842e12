using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Guards;

/// <summary>SCUT0042: a guard identifies a person by a device's key.</summary>
internal sealed class DeviceKeyRule() : GuardRule(Descriptor)
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.GuardComparesDevice,
        "Guard identifies a person by a device's key",
        "{0} identifies the sender by '{1}' ({2}), which is different on each device of a person; "
            + "store and compare 'AccessControl.PersonOf(context).Id'",
        RuleDescriptor.Usage,
        DiagnosticSeverity.Info,
        isEnabledByDefault: true,
        description: "A person with a second device would lose a right, or get around a limit.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.GuardComparesDevice));

    protected override IMemberReferenceOperation? FindTrusted(Check check, Frame frame, Reading reading)
    {
        // Access control finds the person of a key by itself.
        if (check.IsOrder || !IsBeyondSender(check.Other, frame, reading) || IsOfRuntime(check.Other.Type, "AccessControl")
            || MembersIn(check.Other, frame, reading).Any(static one => MeansKey(one.Use.Member)))
            return null;

        return MembersIn(check.Value, frame, reading)
            .FirstOrDefault(one => one.Use.Member.Name == "Source" && reading.RootsOf(one.Use, one.Frame) == Roots.Context).Use;
    }

    private static bool MeansKey(ISymbol member) => member.Name == "RootOwner" || member.Name.Contains("Device");
}
