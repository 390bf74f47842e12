using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using static Scuttlegen.Analyzers.Entries.ForeignLibraries;

namespace Scuttlegen.Analyzers.Entries;

/// <summary>Finds the types that Marten or Orleans rebuilds from events. Safe for use by many threads.</summary>
internal sealed class Aggregates
{
    /// <summary>The generic types and methods that apply events to their first type argument.</summary>
    private static readonly Regex TakesAggregate = new(
        "^(JournaledGrain|(Single|Multi)Stream(Projection|Aggregation)|CustomProjection|Snapshot|LiveStreamAggregation|StartStream"
            + "|IEvent(Stream|Boundary)|Aggregate.+|Fetch.*Writing.*|(Fetch|Project)Latest|Write.*ToAggregate|CompactStreamAsync)$",
        RegexOptions.CultureInvariant);

    /// <summary>The attributes with which Wolverine loads an aggregate for a parameter, or for the methods of a handler.</summary>
    private static readonly Regex LoadsAggregate = new(
        @"(Aggregate(Handler)?|(Read|Write|Boundary|Dcb)Model)(Attribute)?$", RegexOptions.CultureInvariant);

    private static readonly ConditionalWeakTable<SyntaxTree, List<SyntaxNode>> UsesInTrees = new();

    private readonly Bodies _bodies;
    private readonly Lazy<ILookup<ISymbol, string>>? _named;

    /// <param name="compilation">The project.</param>
    /// <param name="hasLibrary">Whether it refers to Marten or Orleans. If not, only another project can name its aggregates.</param>
    public Aggregates(Compilation compilation, bool hasLibrary)
    {
        _bodies = Bodies.For(compilation);
        _named = hasLibrary ? new(() => FindNamed(compilation)) : null;
    }

    /// <summary>Whether a parameter is the event, and not the state or a service of the library.</summary>
    public static bool IsEvent(IParameterSymbol parameter) => parameter.Type is { Name: "IEvent" } || (
        parameter.Type is not { TypeKind: TypeKind.Enum or TypeKind.Delegate or TypeKind.Array }
        && (parameter.Type.SpecialType == SpecialType.System_Object || !IsFramework(parameter.Type))
        && !Subtypes.Bases(parameter.ContainingType).SelectMany(static owner => StatesOf(owner))
            .Contains(parameter.Type, SymbolEqualityComparer.Default));

    /// <summary>Whether the library can call the method with an event: it supplies the other parameters itself.</summary>
    public static bool TakesOneEvent(IMethodSymbol method) => method.Parameters.Any(IsEvent)
        && method.Parameters.Count(static parameter => IsEvent(parameter) && parameter.Type.Name != "IEvent") < 2
        && method.Parameters.All(static parameter => IsEvent(parameter) || IsSupplied(parameter));

    /// <summary>Whether Marten sets the member to the id of the stream.</summary>
    public static bool IsIdentity(ISymbol member) => member is IPropertySymbol or IFieldSymbol
        && (member.Name is "Id" or "id" or "ID" || MarksOf(member).Contains("IdentityAttribute"));

    /// <returns>The library that rebuilds the type; <see langword="null"/> if it is no aggregate.</returns>
    public string? LibraryThatRebuilds(INamedTypeSymbol type) => ByShape(type) ?? _named?.Value[type.OriginalDefinition].FirstOrDefault();

    /// <summary>Whether a factory or constructor creates an event of its aggregate. It then serves a command, not a replay.</summary>
    public bool CreatesEvents(IMethodSymbol factory)
    {
        var types = Subtypes.Bases(factory.ContainingType).ToList();
        var events = types.SelectMany(static type => type.GetMembers()).OfType<IMethodSymbol>()
            .Where(static method => method.Name is "Apply" or "Create" || method.MethodKind == MethodKind.Constructor)
            .Where(static method => TakesOneEvent(method))
            .SelectMany(static method => method.Parameters.Where(IsEvent))
            .Select(static one => one.Type is INamedTypeSymbol { Name: "IEvent", TypeArguments: [var data] } ? data : one.Type)
            .ToList();
        var seen = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        return Creates(factory);

        bool Creates(IMethodSymbol method) => seen.Add(method) && _bodies.Of(method, CancellationToken.None)
            .SelectMany(static body => body.Descendants())
            .Any(use => ((use as IInvocationOperation)?.TargetMethod ?? (use as IObjectCreationOperation)?.Constructor) is { } called
                && (events.Contains(use.Type, SymbolEqualityComparer.Default)
                    || (types.Contains(called.ContainingType, SymbolEqualityComparer.Default) && Creates(called))));
    }

    private static IEnumerable<ITypeSymbol> StatesOf(INamedTypeSymbol owner) => owner switch
    {
        { SpecialType: SpecialType.System_Object } => [],
        _ when LibraryOf(owner) is Marten or Orleans => owner.TypeArguments.Take(1),
        _ => [owner],
    };

    private static IEnumerable<string?> MarksOf(ISymbol symbol) => symbol.GetAttributes().Select(static mark => mark.AttributeClass?.Name);

    private static bool IsFramework(ITypeSymbol type) =>
        LibraryOf(type) is "System" or "Microsoft" || (LibraryOf(type) == Marten && type.TypeKind == TypeKind.Interface);

    private static bool IsSupplied(IParameterSymbol parameter) =>
        parameter.Type.Name == nameof(CancellationToken) || LibraryOf(parameter.Type) == Marten
        || SymbolEqualityComparer.Default.Equals(parameter.Type, parameter.ContainingType);

    /// <summary>
    /// Marten's generator takes each type with an identity and an <c>Apply</c> for an aggregate, wherever that is registered. A grain's
    /// state needs no identity, but a serializer.
    /// </summary>
    private static string? ByShape(INamedTypeSymbol type)
    {
        var types = Subtypes.Bases(type).ToList();
        var members = types.SelectMany(static one => one.GetMembers()).ToList();
        if (!members.Exists(member => member is IMethodSymbol { Name: "Apply" or "Evolve" or "EvolveAsync" } method && Folds(method)))
            return null;

        var marks = types.SelectMany(MarksOf).ToList();
        if (marks.Contains("GenerateSerializerAttribute"))
            return Orleans;
        var isMarked = marks.Exists(static mark => mark is "AggregateIdentityAttribute" or "BoundaryAggregateAttribute");
        return isMarked || members.Exists(IsIdentity) ? Marten : null;

        bool Folds(IMethodSymbol method) => TakesOneEvent(method)
            && (method.ReturnsVoid || method.ReturnType.Name is "Task" or "ValueTask"
                || types.Contains(method.ReturnType, SymbolEqualityComparer.Default));
    }

    private static IEnumerable<TypeSyntax?> ParametersOf(SyntaxNode marked) =>
        marked.DescendantNodesAndSelf().OfType<ParameterSyntax>().Select(static parameter => parameter.Type);

    private static List<SyntaxNode> UsesIn(SyntaxTree tree) =>
    [
        .. tree.GetRoot().DescendantNodes().Where(static node => node is GenericNameSyntax
            || (node is AttributeSyntax mark && LoadsAggregate.IsMatch(mark.Name.ToString()))),
    ];

    /// <summary>The types that the project passes to a library, also through generic code of its own, and their bases.</summary>
    private ILookup<ISymbol, string> FindNamed(Compilation compilation)
    {
        var uses = compilation.SyntaxTrees.SelectMany(static tree => UsesInTrees.GetValue(tree, UsesIn)).ToList();
        var generics = uses.OfType<GenericNameSyntax>().ToLookup(static name => name.Identifier.ValueText);
        var pending = new Queue<(ITypeSymbol? Type, string Library)>(
            from use in generics.Where(static same => TakesAggregate.IsMatch(same.Key)).SelectMany(static same => same)
                .Concat<SyntaxNode>(uses.OfType<AttributeSyntax>())
            let user = _bodies.ModelOf(use.SyntaxTree).GetSymbolInfo(use).Symbol
            where user is not null && LibraryOf(user) is Marten or Orleans
            from passed in use is GenericNameSyntax name ? name.TypeArgumentList.Arguments.Take(1) : ParametersOf(use.Parent!.Parent!)
            select (TypeOf(passed), LibraryOf(user)));
        var found = new List<(ISymbol Type, string Library)>();
        var seen = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        while (pending.Count > 0)
        {
            var (type, library) = pending.Dequeue();
            if (type is null || !seen.Add(type))
                continue;
            if (type is not ITypeParameterSymbol parameter)
                found.AddRange(Subtypes.Bases(type).Select(one => ((ISymbol)one.OriginalDefinition, library)));
            else
                ArgumentsFor(parameter).ToList().ForEach(argument => pending.Enqueue((argument, library)));
        }

        return found.ToLookup(
            static use => use.Type, static use => use.Library, (IEqualityComparer<ISymbol>)SymbolEqualityComparer.Default);

        // A method goes by its name, and a class also by its interfaces, because callers usually know only those.
        IEnumerable<ITypeSymbol?> ArgumentsFor(ITypeParameterSymbol parameter) => generics[parameter.ContainingSymbol.Name]
            .Where(use => use.Arity > parameter.Ordinal)
            .Select(use => TypeOf(use.TypeArgumentList.Arguments[parameter.Ordinal]))
            .Concat(
                from contract in parameter.DeclaringType?.AllInterfaces ?? []
                let ordinal = contract.TypeArguments.IndexOf(parameter, 0, SymbolEqualityComparer.Default)
                where ordinal >= 0 && !IsFramework(contract)
                select contract.OriginalDefinition.TypeParameters[ordinal]);
    }

    private ITypeSymbol? TypeOf(TypeSyntax? type) => type is NullableTypeSyntax nullable ? TypeOf(nullable.ElementType)
        : type is null ? null : _bodies.ModelOf(type.SyntaxTree).GetTypeInfo(type).Type;
}
