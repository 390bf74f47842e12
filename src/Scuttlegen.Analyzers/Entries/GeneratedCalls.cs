using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Entries;

/// <summary>
/// Finds the calls from Scuttlegen's generated code to a member of the user's. Generated code runs on every peer, so each such member is an
/// entry point, whatever the generator calls it for. Only generated members that name the member or its type are bound.
/// </summary>
internal sealed class GeneratedCalls(Compilation compilation, Func<Callee, CancellationToken, MethodFacts> factsOf)
{
    private const string Copy = "with";

    private static readonly ConditionalWeakTable<SyntaxTree, List<Caller>> CallersOfTrees = new();

    private readonly Bodies _bodies = Bodies.For(compilation);

    private readonly Lazy<ILookup<string, Caller>> _callers = new(() => compilation.SyntaxTrees
        .Where(IsGenerated)
        .SelectMany(static tree => CallersOfTrees.GetValue(tree, CallersIn))
        .SelectMany(static caller => caller.Names, static (caller, name) => (caller, name))
        .ToLookup(static pair => pair.name, static pair => pair.caller));

    public static bool IsGenerated(ISymbol member) => member.Locations.All(static place => IsGenerated(place.SourceTree));

    public IEnumerable<Entry> To(IMethodSymbol member, CancellationToken cancellation)
    {
        // Signers and admissions run on one peer, and may ask the world.
        if (!HasCode(member, cancellation) || Attributes.Has(member, Attributes.Signer) || Attributes.Has(member, Attributes.Admission))
            return [];

        return Candidates(member).SelectMany(caller => CallsIn(caller.Syntax, member, cancellation)).Distinct();
    }

    /// <summary>Whether generated code names the type, or another of the same name.</summary>
    public bool Names(ITypeSymbol type) => _callers.Value.Contains(type.Name);

    /// <summary>Whether generated code creates objects of the type or of a subclass. It goes by their names.</summary>
    public bool Creates(ITypeSymbol type) => compilation
        .GetSymbolsWithName(name => _callers.Value.Contains("new " + name), SymbolFilter.Type)
        .SelectMany(static created => Subtypes.Bases(created as ITypeSymbol))
        .Any(one => SymbolEqualityComparer.Default.Equals(one.OriginalDefinition, type));

    /// <summary>The effects in the generated members that name the type, without those of the project's members that they call.</summary>
    public IEnumerable<Effect> EffectsAround(ITypeSymbol type, CancellationToken cancellation) => _callers.Value[type.Name]
        .Select(caller => _bodies.ModelOf(caller.Syntax.SyntaxTree).GetDeclaredSymbol(caller.Syntax, cancellation))
        .OfType<ISymbol>()
        .SelectMany(declared => FactsOf(declared, cancellation).Effects);

    // The compiler names the folder of generated files after the generator's class.
    public static bool IsGenerated(SyntaxTree? tree) => tree?.FilePath.Contains("Scuttlegen.Generators.GossipGenerator") == true;

    private static List<Caller> CallersIn(SyntaxTree tree) =>
    [
        .. tree.GetRoot()
            .DescendantNodes(static node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax)
            .Where(static node => node is BaseMethodDeclarationSyntax or PropertyDeclarationSyntax)
            .Select(static member => new Caller(member, [.. member.DescendantNodesAndSelf(MayCall).Select(NameUsedBy).OfType<string>()])),
    ];

    private static bool MayCall(SyntaxNode node) => node is not AttributeListSyntax;

    private static string? NameUsedBy(SyntaxNode node) => node switch
    {
        SimpleNameSyntax name => name.Identifier.ValueText,
        ObjectCreationExpressionSyntax creation => "new " + NameOf(creation.Type),
        WithExpressionSyntax => Copy,

        // A reader may reach the constructor through an accessor, without a 'new'.
        MethodDeclarationSyntax { ParameterList.Parameters: [{ Type: { } first }, ..] } reader when NameOf(first) == "CborReader" =>
            "new " + NameOf(reader.ReturnType),
        _ => null,
    };

    public static string? NameOf(TypeSyntax type) => type switch
    {
        QualifiedNameSyntax qualified => NameOf(qualified.Right),
        AliasQualifiedNameSyntax aliased => NameOf(aliased.Name),
        _ => (type as SimpleNameSyntax)?.Identifier.ValueText,
    };

    private MethodFacts FactsOf(ISymbol declared, CancellationToken cancellation) =>
        factsOf(new Callee((declared as IPropertySymbol)?.GetMethod ?? declared), cancellation);

    private bool HasCode(IMethodSymbol member, CancellationToken cancellation) => member.MethodKind == MethodKind.Constructor
        ? Bodies.RootsOf(member, cancellation).Any()
            || member.ContainingType.StaticConstructors.Any(_bodies.HasSource)
            || (member.ContainingType.BaseType is { SpecialType: SpecialType.None } && !Bodies.IsCopyConstructor(member))
        : _bodies.HasSource(member) && !member.IsAbstract && !AutoAccessors.IsAccessor(member);

    private IEnumerable<Caller> Candidates(IMethodSymbol member)
    {
        var type = member.ContainingType.Name;
        var name = member.ExplicitInterfaceImplementations is [var slot] ? slot.Name : member.Name;
        return member switch
        {
            { MethodKind: MethodKind.Constructor } => _callers.Value[Bodies.IsCopyConstructor(member) ? Copy : "new " + type],
            { AssociatedSymbol: { } property } => MayBeUsed(property) ? _callers.Value[property.Name] : [],

            // Collections and operators call these without naming them.
            { MethodKind: MethodKind.UserDefinedOperator or MethodKind.Conversion } => _callers.Value[type],
            _ when name is "Equals" or "GetHashCode" or "CompareTo" => _callers.Value[type],
            _ => _callers.Value[type].Where(caller => caller.Names.Contains(name)),
        };
    }

    // Names such as Id and Count occur all over generated code, and in many classes that it never meets.
    private bool MayBeUsed(ISymbol property)
    {
        if (!_callers.Value.Contains(property.Name))
            return false;

        var type = property.ContainingType;
        var names = NameGraph.For(compilation);
        var mayFillSlot = property.IsOverride || type.AllInterfaces.Any(contract => !contract.GetMembers(property.Name).IsEmpty);
        return mayFillSlot || names.MayBeInherited(type) || names.MayBeReached(type);
    }

    private IEnumerable<Entry> CallsIn(SyntaxNode caller, IMethodSymbol member, CancellationToken cancellation)
    {
        var declared = _bodies.ModelOf(caller.SyntaxTree).GetDeclaredSymbol(caller, cancellation);
        var isInitial = declared is IPropertySymbol { Name: "Initial" or "InitialState" };

        // A local slice may begin with a value of its peer's own.
        if (declared is null || (isInitial && !StateTypes.For(compilation).Contains(member.ContainingType)))
            yield break;

        var kind = isInitial ? EntryKind.InitialConstructor : EntryKind.Member;
        var calls = FactsOf(declared, cancellation).Calls;
        var overwritten = calls.Select(static call => UnsafeAccessors.TargetOf(call.Callee.Symbol))
            .OfType<ISymbol>()
            .Where(static target => target is IFieldSymbol { IsStatic: false } or IPropertySymbol);
        foreach (var call in calls)
        {
            foreach (var callee in call.Callee.Choice?.Members ?? [call.Callee])
            {
                if (!SymbolEqualityComparer.Default.Equals(UnsafeAccessors.TargetOf(callee.Symbol), member))
                    continue;
                var setAgain = member.MethodKind == MethodKind.Constructor ? SetAgain.With(callee.SetAgain, overwritten) : null;
                yield return new Entry(new Callee(member, null, setAgain, callee.Given), kind with { Allowed = kind.Allowed | call.Told });
            }
        }
    }

    private sealed record Caller(SyntaxNode Syntax, HashSet<string> Names);
}
