using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Rules;

/// <summary>Rules on the elements, keys and values of CRDTs.</summary>
internal static partial class Descriptors
{
    public static readonly DiagnosticDescriptor UnsupportedValue = Error(
        RuleIds.UnsupportedValue, Wire,
        "CRDT cannot hold values of this type",
        "Updates that put '{0}' into this CRDT will fail: {1}",
        "CRDTs compare and store values by their bytes. The build generates no codec that would lose data, or differ between projects.");

    /// <summary>The reason of <see cref="UnsupportedValue"/>, if a part of the type has no layout.</summary>
    public static readonly DiagnosticDescriptor UnsupportedValuePart = Error(
        RuleIds.UnsupportedValue, Wire, "CRDT cannot hold values of this type", "'{0}' ({1}) cannot be serialized, because {2}; {3}", "");

    public static readonly DiagnosticDescriptor MutableValue = Error(
        RuleIds.MutableValue, Wire,
        "Value of a CRDT is mutable",
        "A '{0}' in this CRDT can change on one peer alone: {1}",
        "A CRDT keeps the object that it is given. A change of that object reaches no other peer.");

    public static readonly DiagnosticDescriptor InvalidMapValue = Error(
        RuleIds.InvalidMapValue, State,
        "ORMap cannot hold or remove this type of value",
        "An ORMap cannot {0}; {1}",
        "An ORMap holds CRDTs. Removing a key takes back what its author has seen, which only some CRDTs can do.");
}
