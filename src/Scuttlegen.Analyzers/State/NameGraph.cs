using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.State;

/// <summary>
/// Rules out types by the names in declarations, so that an editor need not bind the whole project after each key. A no is certain. After
/// a yes, symbols must decide. Safe for use by many threads.
/// </summary>
internal sealed class NameGraph
{
    private static readonly ConditionalWeakTable<Compilation, NameGraph> Known = new();

    private readonly IAssemblySymbol _assembly;
    private readonly List<DeclaredNames> _declarations;
    private readonly ConcurrentDictionary<string, HashSet<string>> _byAttribute = new();
    private readonly Lazy<HashSet<string>> _bases;
    private readonly Lazy<HashSet<string>> _reached;

    private NameGraph(Compilation compilation)
    {
        _assembly = compilation.Assembly;
        _declarations = [.. compilation.SyntaxTrees.SelectMany(DeclaredNames.In)];
        _bases = new(() => [.. _declarations.SelectMany(static declaration => declaration.Bases)]);
        _reached = new(Reach);
    }

    public static NameGraph For(Compilation compilation) => Known.GetValue(compilation, static key => new NameGraph(key));

    /// <summary>Whether stores, reducers or generated code may lead to the type, through members, base types and derived types.</summary>
    public bool MayBeReached(ITypeSymbol type) => !IsListed(type) || _reached.Value.Contains(type.Name);

    public bool MayBeInherited(ITypeSymbol type) => !IsListed(type) || _bases.Value.Contains(type.Name);

    /// <summary>Whether the user may have put the attribute on the type or on one of its members.</summary>
    public bool MayUse(ITypeSymbol type, string attribute) => !IsListed(type) || UsersOf(attribute).Contains(type.Name);

    /// <summary>Whether a using directive may give the attribute another name.</summary>
    public bool HasAlias(string attribute) => _declarations.Exists(user => user.IsAlias && user.Mentions.Contains(attribute));

    private bool IsListed(ITypeSymbol type) =>
        type.CanBeReferencedByName && SymbolEqualityComparer.Default.Equals(type.ContainingAssembly, _assembly);

    private HashSet<string> UsersOf(string attribute) =>
        _byAttribute.TryGetValue(attribute, out var users) ? users : _byAttribute.GetOrAdd(attribute, FindUsers);

    private HashSet<string> FindUsers(string attribute)
    {
        var shortName = attribute[..^nameof(Attribute).Length];
        var users = _declarations.FindAll(user => user.Mentions.Contains(attribute) || user.Mentions.Contains(shortName));
        var hasAlias = users.Exists(static user => user.IsAlias);
        return [.. (hasAlias ? _declarations : users).Select(static user => user.Name)];
    }

    private HashSet<string> Reach()
    {
        var byName = _declarations.ToLookup(static declaration => declaration.Name);
        var byBase = _declarations.Where(static declaration => declaration.Bases.Length > 0)
            .SelectMany(static declaration => declaration.Bases, static (declaration, parent) => (declaration, parent))
            .ToLookup(static pair => pair.parent, static pair => pair.declaration);
        HashSet<string> reached = [DeclaredNames.GeneratedCode, .. UsersOf(Attributes.Store), .. UsersOf(Attributes.Reducer)];
        var waiting = new Stack<string>(reached);
        while (waiting.Count > 0)
        {
            var name = waiting.Pop();
            foreach (var declaration in byName[name].Concat(byBase[name]))
            {
                foreach (var mention in declaration.Mentions)
                {
                    if (reached.Add(mention))
                        waiting.Push(mention);
                }
            }
        }

        return reached;
    }
}
