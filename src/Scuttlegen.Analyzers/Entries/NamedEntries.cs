using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Entries;

/// <summary>The entry points that an <c>.editorconfig</c> names. Safe for use by many threads.</summary>
internal sealed class NamedEntries
{
    private static readonly (string Key, EntryKind Kind)[] Settings =
    [
        ("scuttlegen_reducers", EntryKind.ForeignReducer),
        ("scuttlegen_apply_methods", EntryKind.ApplyMethod),
    ];

    private static readonly SymbolDisplayFormat DottedName = new(
        typeQualificationStyle: SymbolDisplayTypeQualificationStyle.NameAndContainingTypesAndNamespaces,
        memberOptions: SymbolDisplayMemberOptions.IncludeContainingType);

    private readonly ConcurrentDictionary<(string Key, string Value), List<Name>> _parsed = new();
    private readonly AnalyzerConfigOptionsProvider _options;

    private NamedEntries(AnalyzerConfigOptionsProvider options) => _options = options;

    /// <returns><see langword="null"/> if no file of the compilation has such a setting.</returns>
    public static NamedEntries? In(Compilation compilation, AnalyzerOptions? options) =>
        options is not null && new NamedEntries(options.AnalyzerConfigOptionsProvider) is var entries
        && compilation.SyntaxTrees.SelectMany(entries.NamesFor).Any() ? entries : null;

    public EntryKind? KindOf(IMethodSymbol method) => NamesOf(method).FirstOrDefault() switch
    {
        // A '*' also selects the helpers beside reducers. One without a result is there to change its argument.
        { Kind: var kind } when method.ReturnsVoid => kind with { Allowed = kind.Allowed | EffectCategory.InputMutation },
        var name => name?.Kind,
    };

    /// <summary>The names that select no method of the compilation, each with its setting.</summary>
    public IEnumerable<(string Key, string Text)> FindUnused(Compilation compilation, CancellationToken cancellation)
    {
        var used = compilation.GetSymbolsWithName(static _ => true, SymbolFilter.Type, cancellation)
            .OfType<INamedTypeSymbol>()
            .SelectMany(static type => type.GetMembers().OfType<IMethodSymbol>())
            .SelectMany(NamesOf);
        return compilation.SyntaxTrees.SelectMany(NamesFor)
            .Select(static name => (name.Key, name.Text))
            .Except(used.Select(static name => (name.Key, name.Text)));
    }

    /// <summary>Type parameters and parameters are dropped, so a name selects all overloads.</summary>
    private static List<Name> Parse(string value, string key, EntryKind kind) =>
    [
        .. from text in Regex.Replace(value, @"<[^>]*>+|\([^)]*\)", "").Split([',', ' '], StringSplitOptions.RemoveEmptyEntries)
           let pattern = Regex.Escape(text).Replace(@"\*", ".*")
           select new Name(key, text, kind, new Regex($@"(^|\.){pattern}$", RegexOptions.CultureInvariant)),
    ];

    private static IEnumerable<string> SpellingsOf(ISymbol role)
    {
        var name = role.ToDisplayString(DottedName);
        yield return name;
        if (role is ITypeSymbol && name.EndsWith(nameof(Attribute), StringComparison.Ordinal))
            yield return name[..^nameof(Attribute).Length];
    }

    private IEnumerable<Name> NamesOf(IMethodSymbol method)
    {
        if (method.IsImplicitlyDeclared || method.Locations is not [{ SourceTree: { } tree }, ..])
            return [];

        var spellings = ForeignEntries.RolesOf(method).SelectMany(SpellingsOf).ToList();
        return NamesFor(tree).Where(name => spellings.Exists(name.Pattern.IsMatch));
    }

    private IEnumerable<Name> NamesFor(SyntaxTree tree)
    {
        IEnumerable<Name> names = [];
        foreach (var (key, kind) in Settings)
        {
            if (_options.GetOptions(tree).TryGetValue(key, out var value))
                names = names.Concat(NamesIn(key, value, kind));
        }

        return names;
    }

    private List<Name> NamesIn(string key, string value, EntryKind kind) => _parsed.GetOrAdd((key, value), _ => Parse(value, key, kind));

    private sealed record Name(string Key, string Text, EntryKind Kind, Regex Pattern);
}
