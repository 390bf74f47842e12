using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT4020: roles can refuse an edit in a store without an authority.</summary>
internal sealed class RevokedEditRule() : RefusedEditRule(Descriptor)
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.RevokedEdit,
        "Revoking a role can hide accepted text",
        "{0} applies an edit with '{1}' ({2}), but if '{3}' refuses one edit after a role was revoked, all accepted insertions beside it "
            + "stay hidden; set 'HasAuthority = true' on the store, and open it with 'IsAuthority' on one peer",
        RuleDescriptor.State,
        DiagnosticSeverity.Info,
        isEnabledByDefault: true,
        description: "An insertion waits for its neighbours. Only an authority keeps the place of an edit that a role refuses.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.RevokedEdit));

    protected override string? FindRefuser(Frame frame, AttributeData store, Reading reading) => AuthorityStores.StatesOf(store)
        .FirstOrDefault(static slice => slice is { Name: "AccessControl", ContainingNamespace.Name: "Scuttlegen" })?.Name;
}
