using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Reach;

/// <summary>The symbols of one compilation that pieces have reached, and the keys by which pieces refer to each other.</summary>
internal sealed class CodeSymbols(Compilation compilation)
{
    private readonly Dictionary<ISymbol, string?> _keys = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<string, ISymbol> _byKey = new(StringComparer.Ordinal);
    private readonly Dictionary<ISymbol, string[]> _outside = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<SyntaxTree, SemanticModel> _models = [];

    public Compilation Compilation => compilation;

    /// <summary>The symbol with that key, if <see cref="KeyOf"/> was asked for it.</summary>
    public ISymbol? Find(string key) => _byKey.TryGetValue(key, out var symbol) ? symbol : null;

    /// <summary>
    /// The path of names to a symbol of this compilation, each with its position among the members of that name. It is the same in later
    /// compilations while these declarations stay. <see langword="null"/> if no path leads to it, as to an anonymous type.
    /// </summary>
    public string? KeyOf(ISymbol symbol)
    {
        if (_keys.TryGetValue(symbol, out var key)) return key;
        key = PathTo(symbol);
        _keys.Add(symbol, key);
        if (key is not null) _byKey[key] = symbol;
        return key;
    }

    /// <summary>What is hashed of a symbol of another assembly. Which overload is called may change without a change of the text.</summary>
    public string[] Describe(ISymbol symbol)
    {
        if (_outside.TryGetValue(symbol, out var known)) return known;
        var parts = new List<string>();
        if (symbol.GetDocumentationCommentId() is { } id) parts.Add("calls " + id);
        if (symbol.ContainingAssembly is { } assembly && !Namespaces.IsPlatformAssembly(assembly.Name))
            parts.Add(AssemblyCode.Describe(assembly));
        return _outside[symbol] = [.. parts];
    }

    public SemanticModel ModelOf(SyntaxTree tree)
    {
        if (!_models.TryGetValue(tree, out var model)) _models.Add(tree, model = compilation.GetSemanticModel(tree));
        return model;
    }

    private string? PathTo(ISymbol symbol)
    {
        if (symbol is INamespaceSymbol space) return space.IsGlobalNamespace ? "" : $"{KeyOf(space.ContainingNamespace)}/{space.Name}";
        if (symbol.ContainingSymbol is not INamespaceOrTypeSymbol container || KeyOf(container) is not { } path) return null;
        var namesakes = container.GetMembers(symbol.Name);
        var position = namesakes.IndexOf(symbol, 0, namesakes.Length, SymbolEqualityComparer.Default);
        return position < 0 ? null : $"{path}/{symbol.Name}#{position.ToString(CultureInfo.InvariantCulture)}";
    }
}
