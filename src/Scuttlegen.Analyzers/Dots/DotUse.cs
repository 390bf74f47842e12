using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Dots;

/// <summary>The dots that one call of a CRDT's method uses. Calls with equal arguments and map keys have one signature.</summary>
internal sealed record DotUse(IMethodSymbol Method, Term[] Arguments, string Signature)
{
    // The build does not know how long an edit is. A gap of this size counts as room that was left on purpose.
    private const int AssumedLength = 16;

    public string Advice => IsSequence
        ? "an edit uses one dot for each character, item or mark, so give each action one edit and dispatch the actions as a group"
        : "give the changes ascending numbers, as in 'Add(element, context, ++number)' with 'var number = 0;' before a loop, "
            + "or add several elements with 'AddRange(elements, context)'";

    /// <summary>Whether the call adds many elements, with one dot for each.</summary>
    public bool IsRange { get; init; }

    private string Type => Method.ContainingType.Name;

    private bool IsSequence => Type is "ReplicatedText" or "ReplicatedList" or "TextMarks";

    private object First => Arguments[ParameterOf(Method)!.Ordinal].Id;

    private int Length => (Type, Method.Name) switch
    {
        ("ReplicatedText", "Insert" or "Replace") =>
            Arguments[Arguments.Length - 2].Id is string text ? text.Count(static unit => !char.IsLowSurrogate(unit)) : AssumedLength,
        (_, "Apply" or "Reject") => AssumedLength,
        _ => IsRange ? AssumedLength : 1,
    };

    public static bool IsDot(ITypeSymbol? type) => type is { Name: "Dot" } && CrdtTypes.IsInLibrary(type);

    public static IParameterSymbol? ParameterOf(IMethodSymbol method) =>
        !method.IsStatic && CrdtTypes.IsInLibrary(method.ContainingType) && !IsDot(method.ContainingType)
            ? method.Parameters.FirstOrDefault(static parameter => IsDot(parameter.Type))
            : null;

    public bool CollidesWith(DotUse earlier)
    {
        // Making the same change again loses nothing.
        if (!IsSequence && Method.Name == earlier.Method.Name && Signature == earlier.Signature)
            return false;

        // An RWSet has one causal context for adds and one for removals.
        if (Length == 0 || earlier.Length == 0 || (Type == "RWSet" && Method.Name != earlier.Method.Name))
            return false;
        if (First is not long first || earlier.First is not long other)
            return First.Equals(earlier.First);

        // A causal context counts all numbers up to the last one as seen.
        var isBelowEnd = first < other + earlier.Length;
        return IsSequence || Type == "ReplicatedTree" ? isBelowEnd && other < first + Length : isBelowEnd;
    }
}
