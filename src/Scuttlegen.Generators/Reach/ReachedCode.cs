using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Reach;

/// <summary>
/// Collects all code of a compilation that a store can run, and hashes it. White space, comments, the order of files and code that is not
/// reached change nothing.
/// </summary>
/// <param name="kept">Pieces of an earlier compilation that are the same in this one. Only the others are read.</param>
internal sealed class ReachedCode(Compilation compilation, Dictionary<string, CodePiece> kept, CancellationToken cancellationToken)
{
    private readonly CodeSymbols _symbols = new(compilation);

    /// <summary>The pieces that the stores so far have reached, by their keys.</summary>
    public Dictionary<string, CodePiece> Pieces { get; } = new(kept.Count, StringComparer.Ordinal);

    public StoreRules RulesOf(StoreBinding binding)
    {
        var found = new HashSet<string>(StringComparer.Ordinal);
        var steps = new Queue<Step>(CodeRoot.Of(binding).Select(root => new Step(root.Key, root, From: null)).Where(s => found.Add(s.Key)));
        var parts = new List<string>();
        var hasUnseen = false;
        while (steps.Count > 0)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var step = steps.Dequeue();
            if (!Pieces.TryGetValue(step.Key, out var piece))
                Pieces.Add(step.Key, piece = kept.TryGetValue(step.Key, out var same) ? same : Read(step));
            parts.AddRange(piece.Parts);
            hasUnseen |= piece.HasUnseen;
            foreach (var key in piece.Reached)
            {
                if (found.Add(key)) steps.Enqueue(new Step(key, Root: null, step));
            }
        }

        var arithmetic = compilation.Options is CSharpCompilationOptions { CheckOverflow: true } ? "checked" : "unchecked";
        parts.Sort(StringComparer.Ordinal);
        var distinct = parts.Where((part, i) => i == 0 || part != parts[i - 1]);
        var hash = StableHash.Of(distinct.Prepend(arithmetic));
        var peerSpecificUses = found.Sum(key => Pieces[key].PeerSpecificUses);
        return new StoreRules(binding.Store.Declaration, binding.Store.Type, binding.Store.TableClass, hash, hasUnseen, peerSpecificUses);
    }

    /// <summary>
    /// Reads a piece from this compilation. A kept piece that leads to it knows only its key. Then the way to it is read again, from the
    /// last piece whose symbol is known: each gives the symbol of the next.
    /// </summary>
    private CodePiece Read(Step wanted)
    {
        var way = new Stack<Step>([wanted]);
        while (way.Peek() is { From: { } from } step && _symbols.Find(step.Key) is null) way.Push(from);
        while (true)
        {
            var step = way.Pop();
            var reader = new PieceReader(_symbols, cancellationToken);
            var piece = step.Root is { } root ? reader.Of(root) : reader.Of(_symbols.Find(step.Key)!);
            if (way.Count == 0) return piece;
        }
    }

    /// <summary>How the search came to a piece: it is a root, or another piece leads to it.</summary>
    private sealed record Step(string Key, CodeRoot? Root, Step? From);
}
