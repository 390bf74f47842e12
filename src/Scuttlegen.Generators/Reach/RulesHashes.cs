using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Reuse;

namespace Scuttlegen.Generators.Reach;

/// <summary>
/// The rules of all stores, as far as possible from the pieces of the compilation before. As in <see cref="Extractions{TSymbol, TModel}"/>,
/// comparing two compilations decides what is reused, so drivers that share an instance may run in any order.
/// </summary>
internal sealed class RulesHashes
{
    private State? _last;

    public ImmutableArray<StoreRules> Of(BoundStores stores, Compilation compilation, CancellationToken cancellationToken)
    {
        var next = Update(Volatile.Read(ref _last), stores, compilation, cancellationToken);
        Volatile.Write(ref _last, next);
        return next.Rules;
    }

    private static State Update(State? last, BoundStores stores, Compilation compilation, CancellationToken cancellationToken)
    {
        var facts = CompilationFacts.Of(compilation, cancellationToken);
        var kept = new Dictionary<string, CodePiece>(StringComparer.Ordinal);
        if (last is not null)
        {
            var changes = facts.Since(last.Facts);
            if (last.Pieces.Values.All(piece => piece.Survives(changes)) && last.Stores.Equals(stores))
                return last with { Facts = facts, Stores = stores };
            kept = new Dictionary<string, CodePiece>(last.Pieces, StringComparer.Ordinal);
            foreach (var piece in last.Pieces.Where(piece => !piece.Value.Survives(changes))) kept.Remove(piece.Key);
        }

        var code = new ReachedCode(compilation, kept, cancellationToken);
        return new State(facts, stores, [.. stores.Bindings.Select(code.RulesOf)], code.Pieces);
    }

    private sealed record State(
        CompilationFacts Facts, BoundStores Stores, ImmutableArray<StoreRules> Rules, Dictionary<string, CodePiece> Pieces);
}
