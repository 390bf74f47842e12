using Microsoft.CodeAnalysis;

namespace Scuttlegen.CodeFixes;

/// <summary>A variable, or a member or element below it: <c>state.Players[i].Hand</c>.</summary>
/// <param name="Variable">The local or parameter where the path begins. For <c>this</c>, the method.</param>
/// <param name="Text">An expression that reads the place, and that may be evaluated several times.</param>
/// <param name="Type">The type of the value.</param>
internal sealed record Place(ISymbol Variable, string Text, ITypeSymbol Type)
{
    public const string AnyElement = "[]";

    public Place? Parent { get; private init; }

    public ISymbol? Member { get; private init; }

    public string? Key { get; private init; }

    /// <summary>Whether the element comes from a search that may find nothing.</summary>
    public bool MayBeMissing { get; init; }

    /// <summary>Whether the key comes from a search of a dictionary's values. It means nothing if the search fails.</summary>
    public bool IsFoundByValue { get; init; }

    /// <summary>If the element is the first that matches: the predicate, and the number of new lines when it was evaluated.</summary>
    public (string Predicate, int Lines)? Match { get; init; }

    /// <summary>Whether the code says with <c>!</c> that the value is not null.</summary>
    public bool IsForgiven { get; init; }

    /// <summary>The text for the first use of the value in a statement.</summary>
    public string Operand => IsForgiven ? Text + "!" : Text;

    /// <summary>The steps from the variable, without keys: <c>Players/[]/Hand/</c>.</summary>
    public string Path => Parent is null ? "" : $"{Parent.Path}{Member?.Name ?? AnyElement}/";

    public string Count => Type is IArrayTypeSymbol or { Name: "ImmutableArray" } ? $"{Text}.Length" : $"{Text}.Count";

    public Place Dot(ISymbol member) =>
        new(Variable, $"{Text}.{CopyScope.NameOf(member)}", Sharing.TypeOf(member)) { Parent = this, Member = member };

    public Place At(string key) => new(Variable, $"{Text}[{key}]", CollectionTypes.ArgumentsOf(Type).Last()) { Parent = this, Key = key };
}
