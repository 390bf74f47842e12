using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>Proves that a reducer takes no draw, dot or stamp from its context. Passing the context on counts as taking one.</summary>
internal static class ContextUses
{
    // Two updates of one peer may well have the same values here.
    private static readonly HashSet<string> Harmless = ["get_Timestamp", "get_ServerTime", "get_Source", "get_Version", "get_FollowsCut"];

    public static bool AreHarmless(ReducerCall call, OperationBlockAnalysisContext analysis)
    {
        var method = Dispatch.Normalize(call.Call.TargetMethod);
        if (!method.IsStatic || method.Parameters.FirstOrDefault(static one => one.Type.Name == "ReplayContext") is not { } context)
            return false;

        var (bodies, cancellation) = (Bodies.For(analysis.Compilation), analysis.CancellationToken);
        if (!bodies.HasSource(method))
            return EffectEngine.For(analysis.Compilation, analysis.Options).Libraries.OnlyCalls(context, Harmless, cancellation);
        return bodies.Of(method, cancellation).FirstOrDefault() is { } body
            && Body.Around(body).UsesOf(context).All(static use =>
                use.Parent is IPropertyReferenceOperation { Property.GetMethod.Name: var name } && Harmless.Contains(name));
    }
}
