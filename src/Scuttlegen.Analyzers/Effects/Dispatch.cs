using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Flow;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>Which methods of this compilation a call may run: the one it names, and every override or implementation it may meet.</summary>
internal sealed class Dispatch(Compilation compilation, Bodies bodies)
{
    private static readonly ConditionalWeakTable<Compilation, Dispatch> Known = new();

    private readonly Subtypes _subtypes = new(compilation);
    private readonly ConcurrentDictionary<(Sym Slot, TypeTerm Receiver, TypeTerm Declaring, TypeBinding? Types, bool IsBound), Callee?> _known = new();

    public static Dispatch For(Compilation compilation) => Known.GetValue(compilation, static key => new Dispatch(key, Bodies.For(key)));

    /// <summary>What <paramref name="use"/> may run of the methods with source; <see langword="null"/> if it is none of them.</summary>
    /// <param name="method">The method that it names.</param>
    /// <param name="use">The use.</param>
    /// <param name="types">What stands for the type parameters around the use, as far as it is known.</param>
    /// <param name="dependsOnTypes">Which methods are to be told apart by their type arguments; by default none.</param>
    public Callee? CalleeOf(IMethodSymbol method, in MemberUse use, TypeBinding? types = null, Func<IMethodSymbol, bool>? dependsOnTypes = null)
    {
        var slot = Normalize(method);
        var written = ExtensionBlocks.AsDeclared(method.GetConstructedReducedFrom() ?? method);
        var own = bodies.HasSource(slot) || IsDefaultConstructor(slot)
            ? new Callee(
                slot, dependsOnTypes?.Invoke(slot) == true ? TypeBinding.Of(slot, written, ArgumentOf) : null, use.SetAgain, use.Given)
            : default(Callee?);
        if (!use.IsVirtual)
            return own;

        // A slot of a referenced assembly on a value of a referenced type (object.ToString, IDisposable.Dispose) could be
        // anything at all. What of ours gets there was converted on the way, and is accounted for at that conversion.
        var receiver = use.ReceiverType;
        var isOurs = receiver is not null && bodies.IsOurs(receiver);
        // An exception gets to those who catch it without a conversion, perhaps inside another: it may be any of ours.
        // A static slot is used through a type parameter, which any of our types may stand for.
        if (!bodies.HasSource(slot) && !isOurs && !slot.IsStatic && !UnseenText.IsException(slot.ContainingType)
            && !(receiver is ITypeParameterSymbol && slot.ContainingType.TypeKind == TypeKind.Interface))
            return own;
        var declaring = Term(method.ContainingType, ArgumentOf);
        var known = receiver is ITypeParameterSymbol parameter && ArgumentOf(parameter) is { Definition: not null } argument ? argument : isOurs ? Term(receiver!, ArgumentOf) : declaring;
        return AnyOf(slot, known, declaring, dependsOnTypes is null ? null : TypeBinding.Of(slot, written, ArgumentOf), dependsOnTypes) ?? own;

        TypeTerm? ArgumentOf(ITypeParameterSymbol parameter) => types?.ArgumentOf(parameter);
    }

    /// <summary>The methods with source that <paramref name="use"/> may run, one by one.</summary>
    public IEnumerable<IMethodSymbol> TargetsOf(IMethodSymbol method, in MemberUse use) => CalleeOf(method, use) switch
    {
        null => [],
        { Choice: { } choice } => choice.Members.Select(static member => (IMethodSymbol)member.Symbol),
        { Symbol: var only } => [(IMethodSymbol)only],
    };

    /// <summary>The members of ours that code elsewhere can call on a value of type <paramref name="source"/> once it sees it as <paramref name="target"/>.</summary>
    public IEnumerable<Callee> ReachableThrough(ITypeSymbol source, ITypeSymbol target)
    {
        if (!bodies.IsOurs(source) || bodies.IsOurs(target) || target.SpecialType is SpecialType.System_Object or SpecialType.System_ValueType or SpecialType.System_Enum)
            yield break;
        var seenAs = target.TypeKind == TypeKind.Interface ? target.AllInterfaces.Add((INamedTypeSymbol)target) : Subtypes.Bases(target);
        foreach (var type in seenAs)
        {
            foreach (var slot in type.OriginalDefinition.GetMembers().OfType<IMethodSymbol>())
            {
                if (!slot.IsStatic && (slot.IsAbstract || slot.IsVirtual || slot.IsOverride) && AnyOf(slot, Term(source, Nothing), Term(type, Nothing), null, null) is { } callee)
                    yield return callee;
            }
        }
    }

    /// <inheritdoc cref="Subtypes.IsHeldThroughBase"/>
    public bool IsHeldThroughBase(INamedTypeSymbol definition) => _subtypes.IsHeldThroughBase(definition);

    /// <inheritdoc cref="Subtypes.Of"/>
    public IReadOnlyList<INamedTypeSymbol> TypesBelow(INamedTypeSymbol definition) => _subtypes.Of(definition);

    /// <summary>One symbol per method: generic, extension and partial forms fold into their definition.</summary>
    public static IMethodSymbol Normalize(IMethodSymbol method)
    {
        var definition = ExtensionBlocks.AsDeclared(method.ReducedFrom ?? method).OriginalDefinition;
        return definition.PartialImplementationPart ?? definition;
    }

    private bool IsDefaultConstructor(IMethodSymbol method) =>
        method.MethodKind == MethodKind.Constructor && method.IsImplicitlyDeclared && bodies.IsOurs(method.ContainingType);

    private static TypeTerm? Nothing(ITypeParameterSymbol parameter) => null;

    /// <summary>The type, or, where that is too deep, its definition.</summary>
    private static TypeTerm Term(ITypeSymbol type, Func<ITypeParameterSymbol, TypeTerm?> argumentOf) => TypeTerm.Of(type, argumentOf) ?? TypeTerm.Of(type.OriginalDefinition, Nothing)!;

    /// <summary>Whatever fills the slot.</summary>
    /// <param name="slot">A virtual method, or one of an interface.</param>
    /// <param name="receiver">What the value is known to be.</param>
    /// <param name="declaring">The slot's type, with the type arguments under which it is called: a class may implement an interface for several.</param>
    /// <param name="types">What stands for the slot's own type parameters.</param>
    /// <param name="dependsOnTypes">Which methods are to be told apart by their type arguments.</param>
    private Callee? AnyOf(IMethodSymbol slot, TypeTerm receiver, TypeTerm declaring, TypeBinding? types, Func<IMethodSymbol, bool>? dependsOnTypes) => _known.GetOrAdd(
        (new Sym(slot), receiver, declaring, types, dependsOnTypes is not null), key => Find(slot, key.Receiver, key.Declaring, key.Types, dependsOnTypes));

    private Callee? Find(IMethodSymbol slot, TypeTerm receiver, TypeTerm declaring, TypeBinding? types, Func<IMethodSymbol, bool>? dependsOnTypes)
    {
        var found = new HashSet<Callee>();
        if (!slot.IsAbstract && bodies.HasSource(slot))
            found.Add(new Callee(slot, dependsOnTypes?.Invoke(slot) == true ? types : null));
        foreach (var type in _subtypes.Of(receiver.Definition!))
        {
            if (receiver.ArgumentsOf(type) is not { } ofType)
                continue;
            foreach (var method in slot.ContainingType.TypeKind == TypeKind.Interface ? Implementations(type, slot, declaring) : Override(type, slot))
            {
                var definition = Normalize(method);
                if (bodies.HasSource(definition))
                    found.Add(new Callee(definition, dependsOnTypes?.Invoke(definition) == true ? TypeBinding.Of(definition, method, ArgumentOf) : null));
            }

            TypeTerm? ArgumentOf(ITypeParameterSymbol parameter) => parameter.TypeParameterKind == TypeParameterKind.Method ? types?.ArgumentOf(slot.TypeParameters[parameter.Ordinal]) : ofType(parameter);
        }

        var members = found.ToList();
        members.Sort(SourceOrder.Compare);
        return members.Count switch
        {
            0 => null,
            1 => members[0],
            _ => new Callee(new Choice(slot, [.. members])),
        };
    }

    private static IEnumerable<IMethodSymbol> Implementations(INamedTypeSymbol type, IMethodSymbol slot, TypeTerm declaring)
    {
        if (type.TypeKind == TypeKind.Interface)
            yield break;
        foreach (var implemented in type.AllInterfaces)
        {
            if (!SymbolEqualityComparer.Default.Equals(implemented.OriginalDefinition, slot.ContainingType) || !declaring.CanBeWritten(implemented))
                continue;
            foreach (var member in implemented.GetMembers(slot.Name))
            {
                // A class may inherit a member that implements the slot, and override it: Comparer<T>.Compare, for example.
                if (SymbolEqualityComparer.Default.Equals(member.OriginalDefinition, slot)
                    && type.FindImplementationForInterfaceMember(member) is IMethodSymbol method)
                {
                    yield return Override(type, method.OriginalDefinition).FirstOrDefault() ?? method;
                }
            }
        }
    }

    private static IEnumerable<IMethodSymbol> Override(INamedTypeSymbol type, IMethodSymbol slot)
    {
        foreach (var current in type.WithBases())
        {
            foreach (var member in current.GetMembers(slot.Name))
            {
                for (var method = member as IMethodSymbol; method is { IsOverride: true }; method = method.OverriddenMethod)
                {
                    if (SymbolEqualityComparer.Default.Equals(method.OverriddenMethod?.OriginalDefinition, slot))
                        return [(IMethodSymbol)member];
                }
            }
        }

        return [];
    }
}
