using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Binding;

namespace Scuttlegen.Generators.Draws;

/// <summary>The draws of one method that share a seed.</summary>
/// <param name="Name">The name in the seed: the <see cref="DrawCall.Path"/> of named draws, or else the method's stable name.</param>
internal sealed record DrawSequence(DeclaredDraws Owner, string Name, IReadOnlyList<DrawCall> Calls)
{
    public bool IsNamed => Calls[0].Path.Length > 0;
}

/// <summary>Reads the draws of a project's reducers and guards on demand. It binds their bodies, so only builds use it.</summary>
internal sealed class ProjectDraws(Compilation compilation, CancellationToken cancellation)
{
    private readonly Dictionary<IMethodSymbol, IReadOnlyList<DrawCall>> _calls = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<SyntaxTree, SemanticModel> _models = [];

    public Findings Findings { get; } = Findings.For(compilation);

    public IEnumerable<DrawSequence> Of(DeclaredDraws owner)
    {
        cancellation.ThrowIfCancellationRequested();
        if (owner.Symbol is not { } method) return [];
        if (!_calls.TryGetValue(method, out var calls)) _calls[method] = calls = DrawReader.Read(method, ModelOf);
        return calls.GroupBy(static call => call.Path, StringComparer.Ordinal)
            .Select(same => new DrawSequence(owner, same.Key.Length == 0 ? owner.Name : same.Key, [.. same]));
    }

    private SemanticModel? ModelOf(SyntaxTree file)
    {
        if (!compilation.ContainsSyntaxTree(file)) return null;
        if (!_models.TryGetValue(file, out var model)) _models[file] = model = compilation.GetSemanticModel(file);
        return model;
    }
}
