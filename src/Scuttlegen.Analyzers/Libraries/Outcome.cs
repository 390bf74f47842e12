using System.Collections.Immutable;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Libraries;

/// <summary>A chain of calls that ends in an effect.</summary>
/// <param name="Category">The effect. <see cref="EffectCategory.UnverifiedCall"/> stands for all code that cannot be judged.</param>
/// <param name="Name">The first member of the chain.</param>
/// <param name="IsDoubtful">Whether the effect may not run, or may make no difference.</param>
/// <param name="Rest">The members after it.</param>
internal sealed record Chain(EffectCategory Category, string Name, bool IsDoubtful = false, Chain? Rest = null)
{
    public int Length { get; } = 1 + (Rest?.Length ?? 0);

    /// <summary>
    /// In a constructor's outcome: the members that get the values of all effects of this category. <see langword="null"/> if an effect
    /// may decide more than the first value of a member.
    /// </summary>
    public ImmutableHashSet<string>? StoredIn { get; init; }

    /// <summary>The types for which the chain assumes a class of the libraries. The application may pass a class of its own.</summary>
    public ImmutableHashSet<string> OpenTypes { get; init; } = [];

    /// <summary>The documentation id of the last member, if a table has judged it.</summary>
    public string? ApiId { get; init; } = Rest?.ApiId;

    public IEnumerable<string> Names
    {
        get
        {
            for (var step = this; step is not null; step = step.Rest)
                yield return step.Name;
        }
    }

    public Chain Doubted() => IsDoubtful ? this : this with { IsDoubtful = true };

    /// <summary>The same chain, reached from another member. Overloads that call each other are named once.</summary>
    public Chain From(string caller) =>
        caller == Name ? this : new Chain(Category, caller, IsDoubtful, this) { StoredIn = StoredIn, OpenTypes = OpenTypes };

    /// <summary>The better one of two chains of a category, which then stands for both.</summary>
    public Chain Or(Chain other)
    {
        var better = other.IsBetterThan(this) ? other : this;
        if (IsDoubtful == other.IsDoubtful && !OpenTypes.SetEquals(other.OpenTypes))
            better = better with { OpenTypes = OpenTypes.Intersect(other.OpenTypes) };
        return better.StoredIn is null ? better : better with { StoredIn = other.StoredIn is { } more ? StoredIn?.Union(more) : null };
    }

    private bool IsBetterThan(Chain other) =>
        (IsDoubtful, !OpenTypes.IsEmpty, Length).CompareTo((other.IsDoubtful, !other.OpenTypes.IsEmpty, other.Length)) < 0;
}

/// <summary>What running a method of a library comes to.</summary>
/// <param name="Result">
/// The returned value, or the object that a constructor has made. <see langword="null"/> if the method always throws.
/// </param>
/// <param name="Chains">For each category of effects that it has, the best chain.</param>
internal sealed record Outcome(IlValue? Result, ImmutableArray<Chain> Chains)
{
    public static readonly Outcome Nothing = new(IlValue.Unknown, []);

    public static Outcome Of(IlValue result) => new(result, []);

    /// <summary>The outcome of a member that cannot be judged.</summary>
    public static Outcome Undecided(string name, IlValue result) => Of(result).Having(new Chain(EffectCategory.UnverifiedCall, name));

    public Chain? this[EffectCategory category] => Chains.FirstOrDefault(chain => chain.Category == category);

    public bool Carries(EffectCategory category) => (Result?.Carries & category) is > 0;

    /// <summary>Adds an effect that the result is computed from.</summary>
    public Outcome Having(Chain chain) => And(chain) with { Result = Result?.Carrying(chain.Category) };

    public Outcome And(Chain chain) => this[chain.Category] switch
    {
        null => this with { Chains = Chains.Add(chain) },
        var known when known.Or(chain) is var both && !ReferenceEquals(both, known) => this with { Chains = Chains.Replace(known, both) },
        _ => this,
    };

    /// <summary>Adds the effects of other code.</summary>
    public Outcome And(Outcome other) => other.Chains.Aggregate(this, static (outcome, chain) => outcome.And(chain));

    /// <summary>Adds the effects of other code, whose result goes into this one.</summary>
    public Outcome Using(Outcome other) => And(other) with { Result = Result?.Carrying(other.Result?.Carries ?? EffectCategory.Pure) };

    public Outcome Doubted() => Map(static chain => chain.Doubted());

    public Outcome From(string caller) => Map(chain => chain.From(caller));

    /// <summary>Replaces each chain, or leaves it out where <paramref name="change"/> gives <see langword="null"/>.</summary>
    public Outcome Map(Func<Chain, Chain?> change) =>
        Chains.IsEmpty ? this : this with { Chains = [.. Chains.Select(change).OfType<Chain>()] };
}
