using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Dots;

/// <summary>One write to an <c>LWWRegister</c>, to an entry of an <c>LWWMap</c>, or to the value of a tree's node.</summary>
/// <param name="Key">The key or node; <see langword="null"/> for a register.</param>
/// <param name="Value">The value; <see langword="null"/> for a removal.</param>
/// <param name="Stamp">The stamp that orders the write.</param>
internal sealed record StampedWrite(Term? Key, Term? Value, Term Stamp)
{
    public static bool TakesStamp(IMethodSymbol method) => method.Name switch
    {
        "Set" or "Remove" => CrdtTypes.IsLastWriterWins(method.ContainingType),
        "SetValue" => method.ContainingType.Name == "ReplicatedTree" && CrdtTypes.IsInLibrary(method.ContainingType),
        _ => false,
    };

    public static bool TakesContext(IMethodSymbol method) =>
        method.ContainingType.Name == "ContextWriteExtensions" && CrdtTypes.IsInLibrary(method.ContainingType);

    /// <summary>Reads a call. The operands are its arguments between the CRDT and the stamp.</summary>
    public static StampedWrite Of(IMethodSymbol method, Term[] operands, Term stamp) => (method.Name, operands) switch
    {
        ("Remove", _) => new(operands[0], Value: null, stamp),
        (_, [var key, var value]) => new(key, value, stamp),
        _ => new(Key: null, operands[0], stamp),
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
