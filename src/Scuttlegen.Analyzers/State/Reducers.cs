using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.State;

/// <summary>The reducers of a project, and the updates that each is for.</summary>
internal static class Reducers
{
    public static IEnumerable<IMethodSymbol> In(Compilation compilation) => StateTypes.TypesIn(compilation.Assembly.GlobalNamespace)
        .Where(type => NameGraph.For(compilation).MayUse(type, Attributes.Reducer))
        .SelectMany(static type => type.GetMembers().OfType<IMethodSymbol>())
        .Where(static method => method.Parameters.Length > 0 && Attributes.Has(method, Attributes.Reducer));

    /// <summary>Whether a reducer or guard sets <c>Until</c>. It must then stay as it is.</summary>
    public static bool IsForOldLogs(IMethodSymbol method) => method.GetAttributes()
        .Where(static data => data.Is(Attributes.Reducer) || data.Is(Attributes.Guard))
        .Any(static data => data.NamedArguments.Any(static argument => argument is { Key: "Until", Value.Value: not int.MaxValue }));

    /// <summary>Whether a reducer is for new updates that peers exchange: not for local actions, and not only for old logs.</summary>
    public static bool IsForSharedUpdates(IMethodSymbol reducer) => !IsForOldLogs(reducer)
        && reducer.Parameters is [_, { Type: var action }, ..]
        && (action.IsAbstract || Attributes.Has(action, Attributes.Action));
}
