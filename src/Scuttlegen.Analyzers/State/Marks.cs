using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.State;

/// <summary>Attributes of the runtime, known by name only.</summary>
internal static class Marks
{
    public static bool Has(ISymbol symbol, string attribute)
    {
        foreach (var data in symbol.GetAttributes())
        {
            if (Is(data, attribute))
                return true;
        }

        return false;
    }

    /// <summary>Whether a reducer or guard sets <c>Until</c>. It must then stay as it is.</summary>
    public static bool IsForOldLogs(IMethodSymbol method) => method.GetAttributes()
        .Where(static data => Is(data, "ReducerAttribute") || Is(data, "GuardAttribute"))
        .Any(static data => data.NamedArguments.Any(static argument => argument is { Key: "Until", Value.Value: not int.MaxValue }));

    /// <summary>Whether a reducer is for new updates that peers exchange: not for local actions, and not only for old logs.</summary>
    public static bool IsForSharedUpdates(IMethodSymbol reducer) => !IsForOldLogs(reducer)
        && reducer.Parameters is [_, { Type: var action }, ..]
        && (action.IsAbstract || Has(action, "GossipActionAttribute"));

    public static IEnumerable<IMethodSymbol> ReducersIn(Compilation compilation) => StateTypes.TypesIn(compilation.Assembly.GlobalNamespace)
        .Where(type => NameGraph.For(compilation).MayUse(type, "ReducerAttribute"))
        .SelectMany(static type => type.GetMembers().OfType<IMethodSymbol>())
        .Where(static method => method.Parameters.Length > 0 && Has(method, "ReducerAttribute"));

    /// <summary>Whether a type or member comes from one of Scuttlegen's packages.</summary>
    public static bool IsOfToolkit(ISymbol symbol) => symbol.DeclaringSyntaxReferences.IsEmpty
        && symbol.ContainingAssembly?.Name.StartsWith("Scuttlegen.", StringComparison.Ordinal) == true;

    public static bool IsGenerated(ISymbol member) =>
        member.GetAttributes().Any(static data => data.AttributeClass?.Name == "GeneratedCodeAttribute");

    public static bool Is(AttributeData data, string attribute) =>
        data.AttributeClass is { ContainingNamespace: { Name: "Scuttlegen", ContainingNamespace.IsGlobalNamespace: true } } type && type.Name == attribute;
}
