using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT4020: roles can refuse an edit in a store without an authority.</summary>
internal sealed class RevokedEditRule() : RefusedEditRule(Descriptor)
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.RevokedEdit,
        "Revoking a role can hide accepted text",
        "{0} applies an edit with '{1}' ({2}), but revoking a writer would hide all that others have inserted beside that writer's edits; "
            + "set KeepsPlacesSince = 1 in [GossipStore] if the store is new; if it has stored updates, set Version = {3}, "
            + "KeepsPlacesSince = {3}",
        RuleDescriptor.State,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "An insertion waits for its neighbours. With KeepsPlacesSince, an edit that a role refuses keeps its place.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.RevokedEdit));

    protected override void Report(IInvocationOperation call, Frame frame, AttributeData store, Reading reading)
    {
        var version = store.NamedArguments.FirstOrDefault(static given => given.Key == "Version").Value.Value as int? ?? 1;
        var next = (version + 1).ToString(CultureInfo.InvariantCulture);
        var mark = store.ApplicationSyntaxReference!.GetSyntax();
        reading.Report(Descriptor.DefaultSeverity, call, mark, frame, MemberNames.Of(call.TargetMethod), next);
    }

    protected override string? FindRefuser(Frame frame, AttributeData store, Reading reading) => AuthorityStores.StatesOf(store)
        .FirstOrDefault(static slice => slice is { Name: "AccessControl", ContainingNamespace.Name: "Scuttlegen" })?.Name;
}
