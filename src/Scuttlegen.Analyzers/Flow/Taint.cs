using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Why the order of a sequence is not defined.</summary>
/// <param name="Api">The collection's type or member, for messages.</param>
/// <param name="Site">The place in the analysed member where the order came in.</param>
/// <param name="Rest">Where it came in further down: the trace from a member that was called.</param>
/// <param name="Root">Set where it depends on the caller: the order is that of what this parameter was given.</param>
/// <param name="IsKept">A list, say, was made in that order: the place to name is where it was made, not where the order shows.</param>
/// <param name="IsEmpty">Nothing has been put into the collection yet.</param>
internal sealed record Taint(ISymbol Api, SyntaxNode Site, Trace? Rest, ISymbol? Root, bool IsKept = false, bool IsEmpty = false)
{
    private const int MaxName = 40;

    /// <summary>Set if the order is not that of the <see cref="Root"/> itself, but of this member of it.</summary>
    public ISymbol? Member { get; init; }

    /// <summary>The expression that is the collection.</summary>
    public SyntaxNode? Collection { get; init; }

    /// <summary>Set if the elements were sorted by a key that they may share, so that only the order of those is undefined.</summary>
    public bool HasTies { get; init; }

    /// <summary>The way out; empty for the general advice of the rule.</summary>
    public string Advice => HasTies ? "break ties by a unique key, as in OrderBy(…).ThenBy(…)" : "";

    /// <summary>The collection as a message names it, for example <c>the HashSet 'state.Tags'</c>.</summary>
    public string Name
    {
        get
        {
            var type = MemberNames.Of(Api);
            var expression = Collection is IdentifierNameSyntax or MemberAccessExpressionSyntax or MemberBindingExpressionSyntax
                ? Collection.ToString().TrimStart('.') : null;
            return expression is { Length: <= MaxName } && !expression.Contains('\n')
                // map.Keys says it all.
                ? Api.ContainingType is null ? $"the {type} '{expression}'" : $"'{expression}'"
                : $"{("AEIOU".Contains(type[0]) ? "an" : "a")} {type}";
        }
    }

    /// <summary>
    /// Chooses the reason for a value that may be one of two collections. Prefers a collection that is not empty, and then a reason that
    /// does not depend on the caller.
    /// </summary>
    public static Taint? Join(Taint? one, Taint? other) =>
        one is null || (other is { IsEmpty: false } && (one.IsEmpty || (one.Root is not null && other.Root is null))) ? other : one;

    /// <summary>The way from <paramref name="member"/>, which is called, to where the order came in.</summary>
    public Trace From(ISymbol member) => Rest is null
        ? new Trace(member, new Effect(EffectCategory.UnorderedEnumeration, Api, Api, Advice, Site))
        : new Trace(member, Rest);

    /// <summary>The same for something that is made in that order at <paramref name="site"/>, unless it came in ready-made from elsewhere.</summary>
    public Taint KeptAt(SyntaxNode site) => this with { Site = Root is null && Rest is null && !IsKept ? site : Site, IsKept = true };
}
