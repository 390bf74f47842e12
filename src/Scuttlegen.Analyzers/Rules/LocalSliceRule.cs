using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT2001: a reducer of a gossiped action reads or writes a local slice, in itself or through what it calls.</summary>
internal sealed class LocalSliceRule() : EffectRule(Descriptor, EffectCategory.LocalSlice, "put what it needs into the action, or remove [LocalSlice]")
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.LocalSliceTouched,
        "Gossiped action touches a local slice",
        "{0} reads or writes the local slice '{1}' ({2}), which differs from peer to peer; {3}",
        RuleDescriptor.Purity,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A slice marked [LocalSlice] is this peer's own. A gossiped action is reduced on every peer: what it reads there would make "
            + "states diverge, and what it writes there would overwrite what other peers hold for themselves.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.LocalSliceTouched));

    // A first state is no action's: it gives all slices a value.
    public override bool Concerns(ISymbol entry) =>
        entry is not (IFieldSymbol or IMethodSymbol { IsStatic: true, AssociatedSymbol: IPropertySymbol })
        && !(entry is IMethodSymbol { Parameters: [_, var action, ..] } && Attributes.Has(action.Type, Attributes.LocalAction));
}
