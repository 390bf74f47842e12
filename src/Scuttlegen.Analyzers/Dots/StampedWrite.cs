using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Dots;

/// <summary>One write to an <c>LWWRegister</c>, to an entry of an <c>LWWMap</c>, or to the value of a tree's node.</summary>
/// <param name="Call">The call that writes.</param>
/// <param name="Frame">The body that has the call.</param>
/// <param name="Key">The key or node; <see langword="null"/> for a register.</param>
/// <param name="Value">The value; <see langword="null"/> for a removal.</param>
/// <param name="Stamp">The stamp that orders the write.</param>
internal sealed record StampedWrite(IInvocationOperation Call, Frame Frame, Term? Key, Term? Value, Term Stamp)
{
    public static bool TakesStamp(IMethodSymbol method) => !ContextForms.Includes(method) && method.Name switch
    {
        "Set" or "Remove" => CrdtTypes.IsLastWriterWins(method.ContainingType),
        "SetValue" => method.ContainingType.Name == "ReplicatedTree" && CrdtTypes.IsInLibrary(method.ContainingType),
        _ => false,
    };

    /// <summary>Reads a call. The operands are its arguments between the CRDT and the stamp.</summary>
    public static StampedWrite Of(IInvocationOperation call, Frame frame, Term[] operands, Term stamp) => operands switch
    {
        [var key] when call.TargetMethod.Name == "Remove" => new(call, frame, key, Value: null, stamp),
        [var key, var value] => new(call, frame, key, value, stamp),
        _ => new(call, frame, Key: null, operands[0], stamp),
    };

    /// <summary>Whether an earlier write to the same place can stay in place of this one.</summary>
    public bool MayLoseTo(StampedWrite earlier)
    {
        // Under one stamp, every value wins against a removal.
        if (earlier.Value is null || !Stamp.IsSameAs(earlier.Stamp))
            return false;
        return Value is null || !Value.IsSameAs(earlier.Value);
    }
}
