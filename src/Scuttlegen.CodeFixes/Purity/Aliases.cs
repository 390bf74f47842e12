using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.CodeFixes;

/// <summary>Where a variable's object comes from.</summary>
/// <param name="Home">The place that holds the same object, if that is known.</param>
/// <param name="Shared">Without a home: the types of the objects that the variable may share with others.</param>
/// <param name="IsNew">Whether the object itself was created here, whatever it holds.</param>
internal sealed record Origin(Place? Home, ImmutableArray<ITypeSymbol> Shared, bool IsNew = false)
{
    public static readonly Origin Unshared = new(null, [], IsNew: true);

    public static Origin Unknown(ISymbol variable) => new(null, [Sharing.TypeOf(variable)]);

    public bool MayShare(ITypeSymbol type) => Shared.Any(shared => Sharing.Reaches(shared, type));
}

/// <summary>The origins of a method's variables at one point of its code.</summary>
internal sealed class Aliases(ImmutableDictionary<ISymbol, Origin> origins)
{
    /// <summary>Also stands for code that cannot be reached.</summary>
    public static readonly Aliases None = new(ImmutableDictionary.Create<ISymbol, Origin>(SymbolEqualityComparer.Default));

    public IEnumerable<ISymbol> Variables => origins.Keys.OrderBy(static variable => variable.Locations[0].SourceSpan.Start);

    public Origin this[ISymbol variable] => origins.TryGetValue(variable, out var origin) ? origin : Origin.Unknown(variable);

    public Aliases With(ISymbol variable, Origin origin) => new(origins.SetItem(variable, origin));

    /// <summary>The variable, the variable of its home, and so on.</summary>
    public IEnumerable<ISymbol> ChainOf(ISymbol variable)
    {
        for (var link = variable; link is not null; link = this[link].Home?.Variable)
            yield return link;
    }

    public ISymbol RootOf(ISymbol variable) => ChainOf(variable).Last();

    public string PathOf(ISymbol variable) => string.Concat(ChainOf(variable).Reverse().Select(link => this[link].Home?.Path));

    /// <summary>The facts that hold after either of two branches.</summary>
    public Aliases Or(Aliases other) => other.Variables.Aggregate(this, (all, one) => all.With(one, Either(one, other[one])));

    private Origin Either(ISymbol variable, Origin other)
    {
        if (!origins.TryGetValue(variable, out var own))
            return other;
        if (own.Home?.Text != other.Home?.Text)
            return Origin.Unknown(variable);
        var home = own.Home is { MayBeMissing: true } ? own.Home : other.Home;
        return new Origin(home, [.. own.Shared.Union<ITypeSymbol>(other.Shared, SymbolEqualityComparer.Default)], own.IsNew && other.IsNew);
    }
}
