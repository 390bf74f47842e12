using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.State;

/// <summary>Finds the code with which Fluxor creates the first value of a state.</summary>
internal static class FluxorFeatures
{
    /// <summary>The feature's <c>GetInitialState</c>, or the factory method or constructor of a <c>[FeatureState]</c>.</summary>
    public static IMethodSymbol? StartOf(INamedTypeSymbol state, Compilation compilation, CancellationToken cancellation)
    {
        if (compilation.GetTypeByMetadataName("Fluxor.Feature`1") is not { } feature)
            return null;

        var written = compilation.GetSymbolsWithName("GetInitialState", SymbolFilter.Member, cancellation)
            .OfType<IMethodSymbol>()
            .Where(method => SymbolEqualityComparer.Default.Equals(method.ReturnType, state))
            .FirstOrDefault(method => Overrides(method, feature));
        return written ?? StartOfFeatureState(state);
    }

    private static bool Overrides(IMethodSymbol method, INamedTypeSymbol feature) => method.OverriddenMethod is { } overridden
        ? Overrides(overridden, feature)
        : SymbolEqualityComparer.Default.Equals(method.ContainingType.OriginalDefinition, feature);

    private static IMethodSymbol? StartOfFeatureState(INamedTypeSymbol state)
    {
        var mark = state.GetAttributes()
            .FirstOrDefault(static data => data.AttributeClass?.ToDisplayString() == "Fluxor.FeatureStateAttribute");
        if (mark is null)
            return null;

        var factory = mark.NamedArguments.FirstOrDefault(static argument => argument.Key == "CreateInitialStateMethodName").Value.Value;
        return state.GetMembers(factory as string ?? WellKnownMemberNames.InstanceConstructorName)
            .OfType<IMethodSymbol>()
            .FirstOrDefault(static method => method.Parameters.IsEmpty);
    }
}
