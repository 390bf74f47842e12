using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Outlines;

/// <summary>A marked type or method that the generator leaves out because of an error.</summary>
/// <param name="Reason">The error, as the analyzer would report it.</param>
/// <param name="Types">The type and its supertypes, or the types in the method's signature and then its class.</param>
internal sealed record Omission(string Reason, EquatableArray<string> Types)
{
    /// <summary>The actions that other code may try to dispatch.</summary>
    public EquatableArray<ActionName> Actions { get; init; }

    /// <summary>The outline of the type; <see langword="null"/> if no outline would compile.</summary>
    public Outline? Outline { get; init; }
}

internal sealed record ActionName(string Type, bool IsPublic);

/// <summary>The omissions of one compilation.</summary>
/// <param name="Actions">Those of actions, presence and reasons.</param>
internal sealed record OmissionSet(
    EquatableArray<Omission> Methods,
    EquatableArray<Omission> Actions,
    EquatableArray<Omission> Stores,
    EquatableArray<Omission> CrdtStates);

/// <summary>The members of a refused type. They all throw, and exist so that the code that uses the type still compiles.</summary>
internal abstract record Outline(DeclarationModel Declaration, string Type)
{
    public string Reason { get; init; } = "";

    /// <summary>The names of generated members that the user's own members have taken.</summary>
    public EquatableArray<string> TakenNames { get; init; }
}

internal sealed record ActionOutline(DeclarationModel Declaration, string Type, string Kind, bool IsReason) : Outline(Declaration, Type);

internal sealed record CrdtOutline(DeclarationModel Declaration, string Type, EquatableArray<CrdtMemberModel> Members)
    : Outline(Declaration, Type);

internal sealed record StoreOutline(
    DeclarationModel Declaration,
    string Type,
    EquatableArray<string> NameParts,
    RegistrationKind Registration,
    string State,
    bool IsStatePublic) : Outline(Declaration, Type)
{
    /// <summary>Whether the class can derive from <c>Store</c>. If not, as when it is static, a nested class stands in for it.</summary>
    public bool CanDerive { get; init; }

    /// <summary>The invalid methods of those of its states that other projects declare.</summary>
    public EquatableArray<Omission> LibraryErrors { get; init; }
}

/// <summary>A store that is generated, although an error has left out some of its methods.</summary>
/// <param name="Missing">The actions that it would dispatch without the error.</param>
internal sealed record IncompleteStore(StoreModel Store, string Reason, EquatableArray<ActionName> Missing);

/// <summary>The stores of one compilation that have errors.</summary>
internal sealed record StoreFaults(EquatableArray<StoreOutline> Outlines, EquatableArray<IncompleteStore> Incomplete);
