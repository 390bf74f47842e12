using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>What a member's own source says, before anything it uses is looked at.</summary>
/// <param name="effects">Its own uses of the APIs that <c>Apis.txt</c> condemns, in source order.</param>
/// <param name="calls">The members of this compilation that it may run, in source order.</param>
/// <param name="conditional">Its own uses that are effects only for some of the types that may stand for a type parameter.</param>
/// <param name="keptCodeRead">The members with <see cref="KeptCode"/> that it reads.</param>
/// <param name="keptCode">Such code in its own source, and the members that keep it.</param>
/// <param name="skipped">The parts of its source that never run.</param>
internal sealed class MethodFacts(
    ImmutableArray<Effect> effects, ImmutableArray<Call> calls, ImmutableArray<(TypeCondition If, Effect Effect)> conditional,
    ImmutableArray<ISymbol> keptCodeRead,
    ImmutableArray<(SyntaxNode Code, ISymbol Keeper)> keptCode, HashSet<SyntaxNode> skipped)
{
    public static readonly MethodFacts None = new([], [], [], [], [], []);

    /// <summary>Stands for a member beyond the <see cref="Horizon"/>.</summary>
    public static readonly MethodFacts Unread = new([], [], [], [], [], []);

    /// <summary>Whether an expression or a statement never runs, although its parent does.</summary>
    public bool IsSkipped(SyntaxNode part) => skipped.Count > 0 && skipped.Contains(part);

    /// <summary>The member that keeps the code around the place, where that only runs when it is read.</summary>
    public ISymbol? KeeperOf(SyntaxNode place)
    {
        foreach (var (code, keeper) in keptCode)
        {
            if (code.SyntaxTree == place.SyntaxTree && code.Span.Contains(place.Span))
                return keeper;
        }

        return null;
    }

    /// <summary>The member or type that some entry point must read if the call is to run.</summary>
    public ISymbol? KeeperOf(Call call) => call.Keeper ?? KeeperOf(call.Site);

    /// <summary>The number of operations in its source.</summary>
    public int Size { get; init; }

    public ImmutableArray<ISymbol> KeptCodeRead { get; } = keptCodeRead;

    public ImmutableArray<(TypeCondition If, Effect Effect)> Conditional { get; } = conditional;

    public ImmutableArray<Effect> Effects { get; } = effects;

    public ImmutableArray<Call> Calls { get; } = calls;

    /// <summary>What the calls lead to, each once.</summary>
    public ImmutableArray<Callee> Callees { get; } = [.. calls.Select(static call => call.Callee).Distinct()];
}

/// <summary>A place in source that may run another member of this compilation.</summary>
/// <param name="Callee">A method, accessor or constructor, any of those that fill a slot, or a static field, whose "running" is its initialiser.</param>
/// <param name="Site">The operation's syntax.</param>
/// <param name="Told">Categories that the surrounding expression has already told: <c>Rng.Next(6)</c> draws, and is not reported again for where <c>Rng</c> comes from.</param>
/// <param name="Named">The member as the use names it, with type arguments: the callee, or a slot that it fills; <see langword="null"/> where none is known.</param>
/// <param name="Receiver">The most derived type known of what it is used on.</param>
/// <param name="IsVirtual">Whether an override may run instead of the named member.</param>
/// <param name="IsAssumed">Whether a library only could run it: nothing says that it does.</param>
/// <param name="Keeper">Set to <see cref="object"/> for the <c>ToString</c> of a value that is converted to that type.</param>
internal readonly record struct Call(
    Callee Callee, SyntaxNode Site, EffectCategory Told, ISymbol? Named = null, ITypeSymbol? Receiver = null, bool IsVirtual = false,
    bool IsAssumed = false, ISymbol? Keeper = null)
{
    /// <summary>Whether it runs another member than the one it names, or one of several.</summary>
    public bool IsThroughSlot => Callee.Choice is not null || (Named is IMethodSymbol method && !SymbolEqualityComparer.Default.Equals(Dispatch.Normalize(method), Callee.Symbol));
}
