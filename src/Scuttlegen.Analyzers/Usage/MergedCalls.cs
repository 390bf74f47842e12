using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>Two reducer calls whose results a test merges like the states of two peers, although they have the same source.</summary>
internal sealed record MergedCalls(ReducerCall Earlier, ReducerCall Later)
{
    public static IEnumerable<MergedCalls> AllIn(IOperation body, List<ReducerCall> calls)
    {
        if (calls.Count < 2)
            return [];

        return
            from merge in body.Descendants().OfType<IInvocationOperation>()
            let parts = PartsOf(merge)
            let merged = calls.FindAll(call => parts.Contains(call.Call))
            from later in merged
            from earlier in merged.Where(later.IsSecondPeerOf)
            select new MergedCalls(earlier, later);
    }

    /// <summary>For <c>a.Merge(b).Merge(c)</c>, the parts include the values of all three. Other calls have no parts.</summary>
    private static HashSet<IOperation> PartsOf(IInvocationOperation call)
    {
        var parts = new HashSet<IOperation>();
        AddParts(call);
        return parts;

        void AddParts(IOperation merge)
        {
            foreach (var value in OperandsOf(merge).Select(operand => Variables.ValueAt(operand, merge)).OfType<IOperation>())
            {
                if (parts.Add(value))
                    AddParts(value);
            }
        }
    }

    private static IEnumerable<IOperation> OperandsOf(IOperation value) => value switch
    {
        IInvocationOperation { TargetMethod.Name: "Merge", Instance: { } one, Arguments: [var other] } => [one, other.Value],

        // As in ann.Votes.Merge(bob.Votes).
        IPropertyReferenceOperation { Instance: { } state } => [state],
        _ => [],
    };
}
