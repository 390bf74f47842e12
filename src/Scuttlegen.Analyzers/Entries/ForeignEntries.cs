using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Entries;

/// <summary>The entry points of Fluxor, Marten and Orleans, and those that an <c>.editorconfig</c> names.</summary>
internal sealed class ForeignEntries
{
    /// <summary>The generic types and methods that apply events to their first type argument.</summary>
    private static readonly Regex TakesAggregate = new(
        "^(JournaledGrain|(Single|Multi)StreamProjection|Snapshot|LiveStreamAggregation|Aggregate.+Async|Fetch.*Writing.*"
            + "|(Fetch|Project)Latest|Write.*ToAggregate)$",
        RegexOptions.CultureInvariant);

    private static readonly ConditionalWeakTable<SyntaxTree, List<GenericNameSyntax>> UsesInTrees = new();

    private readonly NamedEntries? _named;
    private readonly bool _knowsLibraries;
    private readonly Lazy<ILookup<ISymbol, string>> _librariesOfAggregates;

    private ForeignEntries(Compilation compilation, NamedEntries? named, bool knowsLibraries)
    {
        _named = named;
        _knowsLibraries = knowsLibraries;
        _librariesOfAggregates = new(() => FindAggregates(compilation));
    }

    /// <returns><see langword="null"/> if the compilation can have none.</returns>
    public static ForeignEntries? In(Compilation compilation, AnalyzerOptions? options)
    {
        var settings = options?.AnalyzerConfigOptionsProvider;

        // A project with only the runtime's package has not asked for findings in the code of other libraries.
        var isWanted = settings?.GlobalOptions.TryGetValue("build_property.ScuttlegenChecksOtherLibraries", out var value) == true
            ? string.Equals(value, "true", StringComparison.OrdinalIgnoreCase)
            : EntryPoints.For(compilation) is null;
        var knowsLibraries = isWanted && compilation.GlobalNamespace.GetNamespaceMembers()
            .Any(static space => space.Name is "Fluxor" or "Marten" or "JasperFx" or "Orleans");
        var named = NamedEntries.In(compilation, options);
        return knowsLibraries || named is not null ? new ForeignEntries(compilation, named, knowsLibraries) : null;
    }

    public EntryKind? KindOf(IMethodSymbol method)
    {
        if (method.IsImplicitlyDeclared || method.IsAbstract
            || method.MethodKind is not (MethodKind.Ordinary or MethodKind.ExplicitInterfaceImplementation or MethodKind.Constructor))
            return null;

        var kind = _named?.KindOf(method) ?? (_knowsLibraries ? ByConvention(method) : null);

        // A library that takes a task as the result waits for it.
        return kind is not null && method.ReturnType.Name is "Task" or "ValueTask"
            ? kind with { Allowed = kind.Allowed | EffectCategory.Concurrency }
            : kind;
    }

    /// <summary>The method, the methods that it overrides or implements, and the classes of its attributes.</summary>
    public static IEnumerable<ISymbol> RolesOf(IMethodSymbol method)
    {
        for (var slot = method; slot is not null; slot = slot.OverriddenMethod)
            yield return slot;

        var type = method.ContainingType;
        var implemented = type.AllInterfaces.SelectMany(contract => contract.GetMembers(method.Name))
            .Where(slot => SymbolEqualityComparer.Default.Equals(type.FindImplementationForInterfaceMember(slot), method));
        var attributes = method.GetAttributes().Select(static data => data.AttributeClass).OfType<ISymbol>();
        foreach (var role in implemented.Concat(method.ExplicitInterfaceImplementations).Concat(attributes))
            yield return role;
    }

    /// <summary>The outermost namespace. Marten keeps a part of its types in <c>JasperFx</c>.</summary>
    public static string LibraryOf(ISymbol symbol) => symbol.ContainingNamespace is { IsGlobalNamespace: false } outer
        ? LibraryOf(outer)
        : symbol.Name == "JasperFx" ? "Marten" : symbol.Name;

    private static ILookup<ISymbol, string> FindAggregates(Compilation compilation)
    {
        var found =
            from tree in compilation.SyntaxTrees
            from use in UsesInTrees.GetValue(tree, UsesIn)
            let model = Bodies.For(compilation).ModelOf(tree)
            let user = model.GetSymbolInfo(use).Symbol
            where user is not null
            from type in Subtypes.Bases(model.GetTypeInfo(use.TypeArgumentList.Arguments[0]).Type)
            select (Type: (ISymbol)type.OriginalDefinition, Library: LibraryOf(user));
        return found.ToLookup(
            static use => use.Type, static use => use.Library, (IEqualityComparer<ISymbol>)SymbolEqualityComparer.Default);

        static List<GenericNameSyntax> UsesIn(SyntaxTree tree) =>
            [.. tree.GetRoot().DescendantNodes().OfType<GenericNameSyntax>().Where(name => TakesAggregate.IsMatch(name.Identifier.Text))];
    }

    private EntryKind? ByConvention(IMethodSymbol method)
    {
        foreach (var role in RolesOf(method))
        {
            if (role.Name is "ReducerMethodAttribute" or "Reduce" && LibraryOf(role) == "Fluxor")
                return EntryKind.ForeignReducer;
            if (role.Name == "TransitionState" && LibraryOf(role) == "Orleans")
                return EntryKind.ApplyMethod;
        }

        var type = method.ContainingType;
        var isApplied = method.Name switch
        {
            "Apply" => IsProjection() || IsAggregateOf("Marten") || IsAggregateOf("Orleans"),
            "ShouldDelete" or "Evolve" or "EvolveAsync" or "DetermineAction" or "DetermineActionAsync" =>
                IsProjection() || IsAggregateOf("Marten"),

            // A factory that takes plain values serves commands, and may well make a new id.
            "Create" => IsProjection() || (TakesOnlyEvents() && IsAggregateOf("Marten")),
            WellKnownMemberNames.InstanceConstructorName => method.Parameters.Length == 1 && TakesOnlyEvents() && IsAggregateOf("Marten"),
            _ => false,
        };
        return isApplied ? EntryKind.ApplyMethod : null;

        bool IsProjection() =>
            Subtypes.Bases(type).Any(static parent => parent.Name.Contains("Projection") && LibraryOf(parent) == "Marten");

        bool IsAggregateOf(string library) => _librariesOfAggregates.Value[type.OriginalDefinition].Contains(library);

        bool TakesOnlyEvents() => !method.Parameters.IsEmpty && method.Parameters.All(static one => LibraryOf(one.Type) != "System");
    }
}
