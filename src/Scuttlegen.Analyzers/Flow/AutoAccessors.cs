using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Summarizes the accessors of automatic properties.</summary>
internal static class AutoAccessors
{
    public static bool IsAccessor(ISymbol member) =>
        member is IMethodSymbol { AssociatedSymbol: IPropertySymbol owner } && AutoProperties.HasNoBodies(owner);

    /// <summary>The summary of such an accessor; <see langword="null"/> for every other method.</summary>
    public static FlowSummary? SummaryOf(IMethodSymbol accessor)
    {
        if (accessor.AssociatedSymbol is not IPropertySymbol property || !AutoProperties.HasNoBodies(property))
            return null;
        var self = new RootPath(property.ContainingType, RootDepth.Itself, null);
        if (accessor.MethodKind == MethodKind.PropertyGet)
            return new FlowSummary(Shape.Of(new RootPath(self.Root, RootDepth.Member, Slots.KeyOf(property))), [], [], [], [], []);
        var site = property.DeclaringSyntaxReferences[0].GetSyntax();
        var change = new Condition(self, site, new Trace(accessor, new Effect(EffectCategory.InputMutation, property, property, "", site)));
        var value = new RootPath(accessor.Parameters[accessor.Parameters.Length - 1], RootDepth.Itself, null);
        return new FlowSummary(Shape.None, [], [change], [new StoredValue(self, Slots.KeyOf(property), Shape.Of(value))], [], []);
    }
}
