using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Entries;

/// <summary>One way in which a member runs as an entry point.</summary>
/// <param name="Callee">The member. For a constructor, it also says which of its results are overwritten.</param>
/// <param name="Kind">The kind of the entry point.</param>
internal readonly record struct Entry(Callee Callee, EntryKind Kind)
{
    /// <summary>Whether <see langword="this"/> is the earlier state.</summary>
    public bool MustKeepReceiver => Kind == EntryKind.Merge || (Kind.IsForeign
        && Callee.Symbol is IMethodSymbol method && SymbolEqualityComparer.Default.Equals(method.ReturnType, method.ContainingType));
}

/// <summary>Finds all entry points of the rules on effects, marked or not. Safe for use by many threads.</summary>
internal sealed class EntryFinder(Compilation compilation, AnalyzerOptions? options, Func<Callee, CancellationToken, MethodFacts> factsOf)
{
    private readonly EntryPoints? _marked = EntryPoints.For(compilation);
    private readonly ForeignEntries? _foreign = ForeignEntries.In(compilation, options);
    private readonly GeneratedCalls _generated = new(compilation, factsOf);

    // Our own codecs pool buffers and set the culture on purpose. Test vectors pin their bytes.
    private readonly bool _checksCodecs = compilation.AssemblyName is not ("Scuttlegen.Runtime" or "Scuttlegen.Crdt");

    private List<Entry>? _all;

    /// <summary>Whether the compilation can have an entry point at all.</summary>
    public static bool MayFindAny(Compilation compilation, AnalyzerOptions options) =>
        EntryPoints.For(compilation) is not null || ForeignEntries.In(compilation, options) is not null;

    /// <summary>Whether the method's result is a state.</summary>
    public bool IsReducer(IMethodSymbol method) =>
        _marked?.KindOf(method) == EntryKind.Reducer
        || (method.MethodKind != MethodKind.Constructor && _foreign?.KindOf(method) is not null);

    /// <summary>
    /// The entry points that belong to a declaration. An editor shows only what is reported within a declaration, and initializers are
    /// neither within accessors nor within constructors. So accessors belong to their property, and constructors to their type.
    /// </summary>
    public IEnumerable<Entry> In(ISymbol declared, CancellationToken cancellation) => declared switch
    {
        IFieldSymbol field when _marked?.KindOf(field) is { } kind => [new(new Callee(field), kind)],
        IPropertySymbol property => Of(property.GetMethod, cancellation).Concat(Of(property.SetMethod, cancellation)),
        INamedTypeSymbol type => type.InstanceConstructors.SelectMany(constructor => Of(constructor, cancellation)),
        IMethodSymbol { AssociatedSymbol: not IPropertySymbol, MethodKind: not MethodKind.Constructor } method => Of(method, cancellation),
        _ => [],
    };

    /// <summary>All entry points of the compilation.</summary>
    public IReadOnlyList<Entry> List(CancellationToken cancellation) => _all ??= compilation
        .GetSymbolsWithName(static _ => true, SymbolFilter.TypeAndMember, cancellation)
        .SelectMany(declared => In(declared, cancellation))
        .ToList();

    /// <summary>The members of all entry points.</summary>
    public IEnumerable<Callee> All(CancellationToken cancellation) => List(cancellation).Select(static entry => entry.Callee);

    /// <inheritdoc cref="LibraryTypes.HeldBy"/>
    public IEnumerable<Finding> InLibraryTypes(ISymbol declared, CancellationToken cancellation) =>
        _marked is not null && _checksCodecs && declared is INamedTypeSymbol type && !GeneratedCalls.IsGenerated(type)
            ? new LibraryTypes(_generated, Bodies.For(compilation), cancellation).HeldBy(type)
            : [];

    private IEnumerable<Entry> Of(IMethodSymbol? method, CancellationToken cancellation)
    {
        if (method is null)
            return [];

        var callee = new Callee(Dispatch.Normalize(method));
        var isDefaultConstructor = method is { IsImplicitlyDeclared: true, MethodKind: MethodKind.Constructor };
        if (!isDefaultConstructor && _marked?.KindOf(method) is { } kind)
            return [new(callee, kind)];
        if (_foreign?.KindOf(method) is { } foreign)
            return [new(new Callee(callee.Symbol, setAgain: _foreign.SetAfter(method, cancellation)), foreign)];
        if (_marked is null || !_checksCodecs || GeneratedCalls.IsGenerated(method))
            return [];
        return Codecs.KindOf(method) is { } ofCodec ? [new(callee, ofCodec)] : _generated.To((IMethodSymbol)callee.Symbol, cancellation);
    }
}
