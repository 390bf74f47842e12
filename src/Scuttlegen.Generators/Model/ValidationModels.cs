namespace Scuttlegen.Generators.Model;

/// <summary>An action, or a type in it, that has validation attributes or holds a type that has some.</summary>
/// <param name="Type">The type as written in generated code.</param>
internal sealed record ValidatedType(string Type, EquatableArray<MemberRule> Rules, EquatableArray<ValidatedPart> Parts);

/// <summary>A validation attribute of a member.</summary>
/// <param name="Name">The rule as <c>Type.Member.Rule</c>.</param>
/// <param name="Access">The member's identifier, escaped.</param>
/// <param name="Message">The expression for its error message; <see langword="null"/> if generated code cannot get that.</param>
internal sealed record MemberRule(string Name, string Access, ValidationRule Check, string? Message);

/// <summary>A value inside of <c>item</c>.</summary>
/// <param name="Type">Its type, without a nullable annotation.</param>
/// <param name="Code">The expression for the value, or for the collection of such values.</param>
internal sealed record ValidatedPart(PartKind Kind, string Type, string Code);

internal enum PartKind
{
    /// <summary>A member, or the case of a union.</summary>
    Value,

    Elements,

    /// <summary>A type argument whose values generated code cannot reach, as in the edit of a CRDT.</summary>
    Hidden,
}
