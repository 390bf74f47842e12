using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Flow;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>Where the objects of a class come from.</summary>
internal enum Presence
{
    /// <summary>An entry point creates them, or may be given them.</summary>
    Created,

    /// <summary>The project creates them, but only outside its entry points.</summary>
    Elsewhere,

    /// <summary>No code creates them, and no entry point can be given them.</summary>
    Never,
}

/// <summary>
/// Finds the classes and the members with <see cref="KeptCode"/> that any entry point can reach. No other code runs in an entry point.
/// The search binds every entry point, so callers try their other checks first.
/// </summary>
internal sealed class ProgramReach(FlowContext context, Func<Callee, CancellationToken, MethodFacts> factsOf)
{
    private readonly CreatedTypes _createdAnywhere = new(context.Compilation);
    private readonly ConcurrentDictionary<INamedTypeSymbol, Presence> _presence = new(SymbolEqualityComparer.Default);
    private Reached? _reached;

    /// <summary>Whether an entry point gets to the code that the member keeps.</summary>
    public bool Reads(ISymbol keeper, CancellationToken cancellation) => (_reached ??= Find(cancellation)).Used.Contains(keeper);

    /// <summary>Whether an entry point can meet an object on which the member runs.</summary>
    public Presence PresenceOf(ISymbol member, CancellationToken cancellation) =>
        member.IsStatic || member.ContainingType.TypeKind != TypeKind.Class ? Presence.Created
        : _presence.GetOrAdd(member.ContainingType, type =>
            Reads(type, cancellation) || _reached!.Given.Exists(given => context.Reach.MayBe(given, type)) ? Presence.Created
            : _createdAnywhere.MayBeCreated(type) ? Presence.Elsewhere : Presence.Never);

    private Reached Find(CancellationToken cancellation)
    {
        var read = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        var waiting = new Dictionary<ISymbol, List<Callee>>(SymbolEqualityComparer.Default);
        var pending = new Stack<Callee>(context.Entries.All(cancellation));
        var seen = new HashSet<Callee>(pending);
        var given = pending.Select(static entry => entry.Symbol).OfType<IMethodSymbol>()
            .SelectMany(static entry => entry.Parameters.Select(FlowTypes.TypeOf).Append(entry.IsStatic ? null : entry.ContainingType))
            .OfType<ITypeSymbol>()
            .Where(static type => !FlowTypes.IsRuntimeContext(type))
            .ToList();
        while (pending.Count > 0)
        {
            cancellation.ThrowIfCancellationRequested();
            var callee = pending.Pop();
            if (callee.Choice is { } choice)
            {
                foreach (var member in choice.Members)
                    Reach(member);
                continue;
            }

            var variable = (callee.Symbol as IMethodSymbol)?.AssociatedSymbol ?? callee.Symbol;
            if (callee.Symbol is IMethodSymbol { MethodKind: MethodKind.Constructor })
                read.Add(callee.Symbol.ContainingType);
            else if (variable.IsStatic && Statics.IsSettable(variable))
                given.Add(FlowTypes.TypeOf(variable)!);
            var facts = factsOf(callee, cancellation);
            foreach (var keeper in facts.KeptCodeRead)
            {
                if (!read.Add(keeper) || !waiting.TryGetValue(keeper, out var kept))
                    continue;
                foreach (var code in kept)
                    Reach(code);
            }

            foreach (var call in context.Calls.CallsOf(callee, cancellation))
            {
                if (facts.KeeperOf(call) is not { } keeper || read.Contains(keeper))
                    Reach(call.Callee);
                else if (waiting.TryGetValue(keeper, out var kept))
                    kept.Add(call.Callee);
                else
                    waiting.Add(keeper, [call.Callee]);
            }
        }

        return new Reached(read, [.. context.Reach.From(given, isEmpty: false)]);

        void Reach(Callee callee)
        {
            if (seen.Add(callee))
                pending.Push(callee);
        }
    }

    /// <param name="Used">The keepers that are read, and the classes whose constructors run.</param>
    /// <param name="Given">The types that the parameters of entry points, and the statics that can be set, lead to.</param>
    private sealed record Reached(HashSet<ISymbol> Used, List<ITypeSymbol> Given);
}
